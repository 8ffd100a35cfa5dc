/** Records a run: its messages, notes and frames, and each node's log for replays. */
import { Effect } from "effect"
import * as Replay from "../../../core/diagnosis/replay/Replay.ts"
import { textOf } from "../../../core/diagnosis/trace/Repeats.ts"
import type { AppliedEntry } from "../../../core/replication/replica/CheckedStates.ts"
import { after } from "../../../core/room/Recorded.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import * as Narration from "../../../layers/peer/engine/Narration.ts"
import type { Event } from "../../../protocol/Event.ts"
import { mainRoom, type PeerId } from "../../../protocol/Ids.ts"
import type { Entry } from "../../../protocol/Trace.ts"
import { GameClient } from "../../../services/clients/GameClient.ts"
import { type JournalService, noJournal } from "../../../services/storage/Journal.ts"
import { Gather } from "../../games/gather/Gather.ts"
import type { Frame, NodeState, Update } from "../Messages.ts"
import { type GameName, lanes } from "../Scenario.ts"
import * as Packets from "./Packets.ts"
import { citiesOf } from "./Raftian.ts"
import { squaresOf } from "./Screens.ts"

interface Log {
  readonly from: RoomState
  readonly events: Array<Event>
}

function* applied({ events, from }: Log): Generator<AppliedEntry> {
  let state = from
  for (const event of events) {
    const before = state
    state = after(Gather, before, event)
    yield { before, event, state }
  }
}

/** Enough for the messages that pile up behind a cut before the link is given up. */
const arrivedMax = 1_024

const unread = { kind: "log", label: "", detail: "" } as const

/** An entry's index in the whole run. It can change until the simulated clock advances. */
interface Place {
  number: number
}

/**
 * A node's fibers report simultaneous events in any order. This ranks them as a reader expects: what the node noticed,
 * then that it has no host, then its reaction.
 */
const rankOf = ({ about, ignored, kind, role }: Entry): number =>
  kind !== "state" ? 2 : about !== undefined ? 0 : role === "electing" || ignored !== undefined ? 1 : 2

/** A message on a link. It is decoded only when necessary. */
interface Sent {
  readonly place: Place
  readonly read: () => Packets.Read
}

export class Recorder {
  /** While it is set, it is called with the text of each new entry. */
  watch: ((lane: number, text: string) => void) | null = null
  readonly names = new Map<string, string>()
  /** The last note that set each lane's role, ignoring "stopped". */
  readonly roles = new Map<number, Entry>()
  private readonly entries: Array<Place & { readonly entry: Entry }> = []
  private readonly ends: Array<readonly [Place, endMs: number, lost: string | null]> = []
  private readonly frames: Array<Frame> = []
  private readonly states: Array<NodeState> = []
  private readonly steps: Array<number> = []
  private readonly ignored: Array<readonly [Place, why: string]> = []
  /** The latest messages that arrived, by sender and recipient. A node may yet report that it ignores them. */
  private readonly arrived = new Map<string, Array<Sent>>()
  /** The messages that are in flight on links, with the lanes at both ends. */
  private readonly inFlight = new Map<Place, ReadonlyArray<number>>()
  private count = 0
  private readonly logs = new Map<number, Log>()
  private readonly read = Packets.reader(this.names)

  /** Entries up to `knownMs` are counted but not reported. */
  constructor(
    private readonly nowMs: () => number,
    private readonly knownMs: number,
    private readonly isCut: (from: number, to: number) => boolean
  ) {}

  get isNew(): boolean {
    return this.nowMs() > this.knownMs
  }

  /** With `isCause`, the note is listed before the messages that its node has just sent. */
  note(note: Omit<Entry, "atMs">, isCause = false): Place {
    const { entries } = this
    const entry = { atMs: this.nowMs(), ...note }
    if (entry.role !== undefined && entry.role !== "stopped") this.roles.set(entry.lane, entry)
    const at = this.indexFor(entry, isCause ? 1 : rankOf(entry))
    const placed = { entry, number: this.count++ - (entries.length - at) }
    for (let later = at; later < entries.length; later++) entries[later]!.number++
    entries.splice(at, 0, placed)
    this.watch?.(entry.lane, textOf(entry))
    return placed
  }

  /**
   * Where to insert an entry: at the end, or before its node's simultaneous entries of a later rank. It never moves
   * before a fault or an earlier role change.
   */
  private indexFor(entry: Entry, rank: number): number {
    const { entries } = this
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
    let words: Packets.Read | undefined
    const read = () => {
      words ??= this.read(kind, from, to, bytes)
      return words
    }
    const place = this.note({
      lane: this.laneOf(from),
      to: this.laneOf(to),
      ...(this.isNew || this.watch ? read() : unread)
    })
    if (kind === "frame") this.inFlight.set(place, [this.laneOf(from), this.laneOf(to)])
    return (isLost: boolean): void => {
      if (kind === "frame" && !this.inFlight.has(place)) return
      this.end(place, isLost ? this.whyLost(kind, this.laneOf(from), this.laneOf(to)) : null)
      if (isLost || kind !== "frame") return
      const arrived = this.arrived.get(from + to) ?? []
      this.arrived.set(from + to, arrived)
      if (arrived.push({ place, read }) > 2 * arrivedMax) arrived.splice(0, arrivedMax)
    }
  }

  private end(place: Place, lost: string | null): void {
    this.inFlight.delete(place)
    if (this.isNew) this.ends.push([place, this.nowMs(), lost])
  }

  private whyLost(kind: string, from: number, to: number): string {
    if (this.roles.get(to)?.role === "dead") return `${lanes[to]} is dead`
    return kind === "frame" ? "link closed" : this.isCut(from, to) ? "network cut" : "packet loss"
  }

  /** A crash resets the node's links, which discards what they have not delivered yet. */
  crashed(lane: number): void {
    for (const [place, ends] of this.inFlight) if (ends.includes(lane)) this.end(place, `${lanes[lane]} died`)
  }

  /** Records that a node has ignored a message, which is identified by its text. */
  ignore(from: PeerId, to: PeerId, text: string, why: string): void {
    if (this.isNew) {
      const arrived = this.arrived.get(from + to) ?? []
      const at = arrived.findLastIndex(({ read }) => textOf(read()) === text)
      if (at >= 0) this.ignored.push([arrived.splice(at, 1)[0]!.place, why])
    }
    const detail = `${this.names.get(to)} ignores a message from ${this.names.get(from)}: ${why}.`
    this.note({ lane: this.laneOf(to), kind: "state", label: `ignored: ${why}`, detail, ignored: why })
  }

  state(state: Omit<NodeState, "atMs">): void {
    if (this.isNew) this.states.push({ atMs: this.nowMs(), ...state })
  }

  step(): void {
    if (this.isNew) this.steps.push(this.nowMs())
  }

  /** The journal and the background task that connect a lane's node to this recorder. */
  connect(lane: number, game: GameName) {
    const append = (state: RoomState, event: Event | null): void => {
      const log = this.logs.get(lane)
      if (event !== null && log !== undefined && event.seq === log.from.seq + log.events.length + 1) {
        log.events.push(event)
      } else this.logs.set(lane, { from: state, events: [] })
    }
    return {
      journal: { ...noJournal, append } satisfies JournalService,
      beside: Effect.zipRight(
        Narration.narrate(
          (peer) => this.names.get(peer) ?? "?",
          ({ about, host, ...note }) =>
            // Raftian has no ticks.
            (game === "gather" || note.label !== "first tick") && this.note({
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
              ({ view }) =>
                this.isNew &&
                this.show({ lane, clock: view.clock, squares: game === "raftian" ? citiesOf(view) : squaresOf(view) })
            )
        )
      )
    }
  }

  take(): Update {
    return {
      untilMs: this.nowMs(),
      entries: this.entries.splice(0).map(({ entry }) => entry).filter(({ atMs }) => atMs > this.knownMs),
      ends: this.ends.splice(0).map(([{ number }, endMs, lost]) => [number, endMs, lost]),
      ignored: this.ignored.splice(0).map(([{ number }, why]) => [number, why]),
      frames: this.frames.splice(0),
      states: this.states.splice(0),
      steps: this.steps.splice(0)
    }
  }

  /** A replay of the longest contiguous log that any node has applied, or null if there is none yet. */
  replay(): Uint8Array | null {
    const [log] = [...this.logs.values()].sort((a, b) => b.events.length - a.events.length)
    return log?.events.length ? Replay.encode(Gather, Replay.of(Gather, applied(log))) : null
  }

  laneOf(peer: PeerId): number {
    return lanes.indexOf(this.names.get(peer)!)
  }
}
