/** All that is told of a run: messages, notes, screens, and each node's log for a replay. */
import { Effect, Layer } from "effect"
import { after } from "../../core/journal/Recorded.ts"
import * as Replay from "../../core/replay/Replay.ts"
import type { Folded } from "../../core/replica/Compared.ts"
import type { RoomState } from "../../core/Room.ts"
import { Gather } from "../../games/Gather.ts"
import * as Narration from "../../layers/engine/Narration.ts"
import type { Event } from "../../protocol/Event.ts"
import { mainRoom, type PeerId } from "../../protocol/Ids.ts"
import type { Entry } from "../../protocol/Trace.ts"
import { GameClient } from "../../services/GameClient.ts"
import { Journal, noJournal } from "../../services/Journal.ts"
import type { Frame, News } from "../News.ts"
import { lanes } from "../Scenario.ts"
import * as Packets from "./Packets.ts"
import { squaresOf } from "./Screens.ts"

interface Log {
  readonly from: RoomState
  readonly events: Array<Event>
}

function* folded({ events, from }: Log): Generator<Folded> {
  let state = from
  for (const event of events) yield { before: state, event, state: state = after(Gather, state, event) }
}

const unread = { kind: "log", label: "", detail: "" } as const

/** An entry's place among all, which is final when its moment is over. */
interface Place {
  number: number
}

/** A node's fibers tell of one moment in any order. People read it so: what it has noticed, that it has no host, what it does about it. */
const rankOf = ({ about, kind, role }: Entry): number =>
  kind !== "state" ? 2 : about !== undefined ? 0 : role === "electing" ? 1 : 2

export class Recorder {
  readonly names = new Map<string, string>()
  /** Of each lane: the last note that told its role, a stop apart. */
  readonly roles = new Map<number, Entry>()
  private readonly entries: Array<Place & { readonly entry: Entry }> = []
  private readonly ends: Array<readonly [Place, endMs: number, isLost: boolean]> = []
  private readonly frames: Array<Frame> = []
  private count = 0
  private readonly logs = new Map<number, Log>()
  private readonly read = Packets.reader(this.names)

  /** Of all that happens up to `knownMs` it tells nothing, and only counts the entries. */
  constructor(private readonly nowMs: () => number, private readonly knownMs: number) {}

  private get isNews(): boolean {
    return this.nowMs() > this.knownMs
  }

  note(note: Omit<Entry, "atMs">): Place {
    const { entries } = this
    const entry = { atMs: this.nowMs(), ...note }
    if (entry.role !== undefined && entry.role !== "stopped") this.roles.set(entry.lane, entry)
    const at = this.indexFor(entry)
    const placed = { entry, number: this.count++ - (entries.length - at) }
    for (let later = at; later < entries.length; later++) entries[later]!.number++
    entries.splice(at, 0, placed)
    return placed
  }

  /** The end; or before what its node has told too early. Never before a fault, or before a role that it has had. */
  private indexFor(entry: Entry): number {
    const [{ entries }, rank] = [this, rankOf(entry)]
    let index = entries.length
    if (rank === 2) return index
    for (let at = index - 1; entries[at]?.entry.atMs === entry.atMs; at--) {
      const other = entries[at]!.entry
      if (other.kind === "fault") break
      if (other.lane !== entry.lane) continue
      if (rankOf(other) <= rank || (other.role !== undefined && entry.role !== undefined)) break
      index = at
    }
    return index
  }

  show(frame: Omit<Frame, "atMs">): void {
    if (this.isNews) this.frames.push({ atMs: this.nowMs(), ...frame })
  }

  readonly sent = (kind: string, from: PeerId, to: PeerId, bytes: Uint8Array) => {
    const words = this.isNews ? this.read(kind, from, to, bytes) : unread
    const place = this.note({ lane: this.laneOf(from), to: this.laneOf(to), ...words })
    return (isLost: boolean): void => {
      if (this.isNews) this.ends.push([place, this.nowMs(), isLost])
    }
  }

  /** What the node of a lane gets for this. */
  readonly extras = (lane: number) => {
    const append = (state: RoomState, event: Event | null): void => {
      const log = this.logs.get(lane)
      if (event !== null && log !== undefined && event.seq === log.from.seq + log.events.length + 1) {
        log.events.push(event)
      } else this.logs.set(lane, { from: state, events: [] })
    }
    return {
      journal: Layer.succeed(Journal, { ...noJournal, append }),
      beside: Effect.zipRight(
        Narration.tell(
          (peer) => this.names.get(peer) ?? "?",
          ({ about, host, ...note }) =>
            this.note({
              ...note,
              lane,
              ...(host && { host: this.laneOf(host) }),
              ...(about && { about: this.laneOf(about) })
            })
        ),
        Effect.flatMap(
          GameClient,
          ({ follow }) =>
            follow(
              mainRoom,
              ({ view }) => this.isNews && this.show({ lane, clock: view.clock, squares: squaresOf(view) })
            )
        )
      )
    }
  }

  take(): News {
    return {
      untilMs: this.nowMs(),
      entries: this.entries.splice(0).map(({ entry }) => entry).filter(({ atMs }) => atMs > this.knownMs),
      ends: this.ends.splice(0).map(([{ number }, endMs, isLost]) => [number, endMs, isLost]),
      frames: this.frames.splice(0)
    }
  }

  /** The longest log that any node has folded in one piece; null before there is one. */
  replay(): Uint8Array | null {
    const [log] = [...this.logs.values()].sort((a, b) => b.events.length - a.events.length)
    return log?.events.length ? Replay.encode(Gather, Replay.of(Gather, folded(log))) : null
  }

  private laneOf(peer: PeerId): number {
    return lanes.indexOf(this.names.get(peer)!)
  }
}
