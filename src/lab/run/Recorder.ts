/** Records a run: its messages, notes and frames, and each node's log for replays. */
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
import type { Frame, Update } from "../Messages.ts"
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

/** An entry's index in the whole run. It can change until the simulated clock advances. */
interface Place {
  number: number
}

/**
 * A node's fibers report simultaneous events in any order. This ranks them as a reader expects: what the node noticed,
 * then that it has no host, then its reaction.
 */
const rankOf = ({ about, kind, role }: Entry): number =>
  kind !== "state" ? 2 : about !== undefined ? 0 : role === "electing" ? 1 : 2

export class Recorder {
  readonly names = new Map<string, string>()
  /** The last note that set each lane's role, ignoring "stopped". */
  readonly roles = new Map<number, Entry>()
  private readonly entries: Array<Place & { readonly entry: Entry }> = []
  private readonly ends: Array<readonly [Place, endMs: number, isLost: boolean]> = []
  private readonly frames: Array<Frame> = []
  private count = 0
  private readonly logs = new Map<number, Log>()
  private readonly read = Packets.reader(this.names)

  /** Entries up to `knownMs` are counted but not reported. */
  constructor(private readonly nowMs: () => number, private readonly knownMs: number) {}

  private get isNew(): boolean {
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

  /**
   * Where to insert an entry: at the end, or before its node's simultaneous entries of a later rank. It never moves
   * before a fault or an earlier role change.
   */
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
    if (this.isNew) this.frames.push({ atMs: this.nowMs(), ...frame })
  }

  readonly sent = (kind: string, from: PeerId, to: PeerId, bytes: Uint8Array) => {
    const words = this.isNew ? this.read(kind, from, to, bytes) : unread
    const place = this.note({ lane: this.laneOf(from), to: this.laneOf(to), ...words })
    return (isLost: boolean): void => {
      if (this.isNew) this.ends.push([place, this.nowMs(), isLost])
    }
  }

  /** The layer and background task that connect a lane's node to this recorder. */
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
              ({ view }) => this.isNew && this.show({ lane, clock: view.clock, squares: squaresOf(view) })
            )
        )
      )
    }
  }

  take(): Update {
    return {
      untilMs: this.nowMs(),
      entries: this.entries.splice(0).map(({ entry }) => entry).filter(({ atMs }) => atMs > this.knownMs),
      ends: this.ends.splice(0).map(([{ number }, endMs, isLost]) => [number, endMs, isLost]),
      frames: this.frames.splice(0)
    }
  }

  /** A replay of the longest contiguous log that any node has applied, or null if there is none yet. */
  replay(): Uint8Array | null {
    const [log] = [...this.logs.values()].sort((a, b) => b.events.length - a.events.length)
    return log?.events.length ? Replay.encode(Gather, Replay.of(Gather, folded(log))) : null
  }

  private laneOf(peer: PeerId): number {
    return lanes.indexOf(this.names.get(peer)!)
  }
}
