/** The entries of an index in order of their time to wake. Only those of the next hour are kept sorted. */
import { duePerPage, type DueQuery, type DueRoom } from "../../protocol/Registry.ts"
import { byTime, type Timed } from "./Listings.ts"
import { SortedList } from "./SortedList.ts"

const soonMs = 3_600_000

export class DueRooms {
  private readonly soon = new SortedList<Timed, DueRoom>(byTime)
  /** `soon` has the entries that wake before this time. */
  private nearMs = 0
  /** No other entry wakes before this time. */
  private laterMs = Infinity

  constructor(private readonly all: () => ReadonlyArray<DueRoom>) {}

  add(entry: DueRoom): void {
    if (entry.wakeAtMs < this.nearMs) this.soon.add(entry)
    else this.laterMs = Math.min(this.laterMs, entry.wakeAtMs)
  }

  delete(entry: DueRoom): void {
    this.soon.delete(entry)
  }

  /** False only if no room is due. */
  mayHave(untilMs: number): boolean {
    return (this.soon.items[0]?.wakeAtMs ?? this.laterMs) <= untilMs
  }

  page({ after, untilMs }: Omit<DueQuery, "group">): ReadonlyArray<DueRoom> {
    if (untilMs >= this.laterMs) this.extend(untilMs + soonMs)
    const page: Array<DueRoom> = []
    for (const { room, wakeAtMs } of this.soon.after(after)) {
      if (wakeAtMs > untilMs || page.push({ wakeAtMs, room }) === duePerPage) break
    }
    return page
  }

  private extend(nearMs: number): void {
    const added: Array<DueRoom> = []
    this.laterMs = Infinity
    for (const entry of this.all()) {
      if (entry.wakeAtMs >= nearMs) this.add(entry)
      else if (entry.wakeAtMs >= this.nearMs) added.push(entry)
    }
    this.nearMs = nearMs
    for (const entry of added.sort(byTime)) this.soon.add(entry)
  }
}
