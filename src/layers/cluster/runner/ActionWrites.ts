/** Writes the rooms whose actions or backend calls wait for the journal. Those that arrive during one write share the next. */
import { Effect } from "effect"
import { repeatedly } from "../../../services/node/Supervisor.ts"
import type { HostedRoom } from "./HostedRoom.ts"
import type { Shards } from "./Shards.ts"

const retryAfterMs = 20

const longestWaitingFirst = (rooms: ReadonlyArray<HostedRoom>): ReadonlyArray<HostedRoom> =>
  rooms.toSorted((a, b) => a.writtenAtMs - b.writtenAtMs || 0)

export class ActionWrites {
  private waiting = new Set<HostedRoom>()
  private readonly work = Effect.unsafeMakeLatch(false)
  private includesAll = false

  /** `isNeeded` says whether the actions of a shard wait for the journal now. */
  constructor(readonly isNeeded: (shard: HostedRoom["shard"]) => boolean) {}

  /** Takes the place of the periodic write, because only one write may run at a time. */
  readonly includeAll: Effect.Effect<void> = Effect.sync(() => {
    this.includesAll = true
    this.work.unsafeOpen()
  })

  add(room: HostedRoom): void {
    this.waiting.add(room)
    this.work.unsafeOpen()
  }

  /** `write` may fail or leave rooms out. They are tried again for as long as they are hosted. */
  run(
    shards: Pick<Shards, "awake" | "rooms">,
    write: (rooms: ReadonlyArray<HostedRoom>) => Effect.Effect<boolean>
  ): Effect.Effect<never> {
    return repeatedly(this.work.whenOpen(Effect.suspend(() => {
      const rooms = [...this.waiting].filter((room) => shards.rooms.get(room.id) === room && room.isWriteUrgent)
      this.waiting.clear()
      const all = this.includesAll ? [...new Set([...rooms, ...longestWaitingFirst(shards.awake())])] : rooms
      const isIdle = rooms.length === 0 && !this.includesAll
      this.includesAll = false
      if (isIdle) {
        this.work.unsafeClose()
        return Effect.void
      }
      const before = rooms.map(({ journal }) => journal.kept)
      // The rooms that this write leaves out must come first in the next.
      return Effect.flatMap(write(all), (isCutOff) => {
        this.includesAll ||= isCutOff && all !== rooms
        const left = rooms.filter(({ journal }, at) => journal.kept === before[at])
        this.waiting = new Set([...left, ...this.waiting])
        return left.length > 0 && left.length === rooms.length ? Effect.sleep(retryAfterMs) : Effect.void
      })
    })))
  }
}
