/**
 * Turns a room's states into the frames of its replays. A recorder lives as long as one host runs the room. The next one begins
 * with a new chunk, which also cuts off whatever the failover has undone.
 */
import { type Announced, announcementAt } from "../../../protocol/Announced.ts"
import type { RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import type { RoomId, SeatId, Seq } from "../../../protocol/Ids.ts"
import type { ReplayEnding } from "../../../protocol/MatchReplay.ts"
import { Copier } from "../../data/Copier.ts"
import { asStored } from "../../data/StoredForm.ts"
import { Failed } from "../../host/faults/TimeLimit.ts"
import type { ViewCache } from "../../host/faults/ViewCache.ts"
import { hashOfAccount } from "../../room/Bans.ts"
import { phaseOf } from "../../room/Phase.ts"
import { endIn } from "../../room/results/MatchEnds.ts"
import { viewAround } from "../../room/RoomViews.ts"
import type { AnyRules } from "../../room/Rules.ts"
import { digest } from "../../room/SeatTokens.ts"
import { hasJoined } from "../../room/Secrets.ts"
import { turnIn, waitsFor } from "../../room/Turns.ts"
import { cellOf, type OwnValue, type RecordedEvent, type SharedValue } from "./ReplayFrames.ts"
import { passOf, recordedRound, replayIdOf } from "./ReplayIds.ts"

/** A frame as it is stored, with the cells of all seats. */
export type StoredFrame = readonly [
  seq: Seq,
  tick: number,
  shared: Uint8Array | null,
  own: Readonly<Record<string, Uint8Array>>
]

/** Consecutive frames of one chunk, which are stored as one row. */
export interface Piece {
  readonly seq: number
  readonly tick: number
  readonly lastTick: number
  /** The `seq` of the frame that it builds on, or null if it begins a chunk. */
  readonly after: number | null
  readonly bytes: Uint8Array
}

/** `account` and `pass` are hashes. */
export interface ReplayPlayer {
  readonly seat: SeatId
  readonly name: string
  readonly account: string | null
  readonly pass: string | null
}

/** What a storage has to add to one replay. */
export interface ReplayWrite {
  readonly id: string
  readonly room: RoomId
  readonly epoch: number
  /** Set if its first piece replaces the frames from that point on. */
  readonly cuts: boolean
  /** Set if the match was over before this recorder saw it. A replay that has ended or expired must then stay as it is. */
  readonly isLate: boolean
  /** The space that the replay has taken since that was last reported. It is reported with each new chunk, and at the end. */
  readonly addedBytes: number | null
  readonly pieces: ReadonlyArray<Piece>
  readonly players: ReadonlyArray<ReplayPlayer>
  readonly ending: ReplayEnding | null
}

export interface RecordedRules extends AnyRules {
  readonly replays: { readonly perSecond: number }
}

type Views = Pick<ViewCache, "own" | "shared">

/** A chunk ends when its differences take twice the space of its first frame, within these bounds. */
const chunkBytesMin = 16 * 1024
const chunkBytesMax = 256 * 1024
/** What a database needs for a row besides its bytes. */
export const rowOverheadBytes = 100
/** While the journal cannot be written, a match keeps this much. Beyond that, its replay has a gap. */
const waitingBytesMax = 8 * 1024 * 1024

/** One reader's views and events. */
class Track {
  private readonly copier: Copier
  private given: unknown
  private value: unknown = null
  private lastEvent = 0

  /** Events from before the log entry `sinceSeq` belong to no match, or to another. */
  constructor(rules: AnyRules, private readonly sinceSeq: number) {
    this.copier = new Copier(!rules.has.withoutDraft)
  }

  cell(given: object | null, announced: Announced | undefined, isKey: boolean): Uint8Array | null {
    const base = isKey ? null : this.value
    this.given = asStored(given, this.given)
    this.value = given && this.copier.copy(this.given as object)
    const events: Array<RecordedEvent> = []
    for (let number = Math.max(this.lastEvent + 1, announced?.first ?? 1); number <= (announced?.last ?? 0); number++) {
      const { after, event, seq, tick } = announcementAt(announced!, number)!
      if (seq >= this.sinceSeq) events.push([seq, tick, after === undefined ? number : after + 0.5, event])
      this.lastEvent = number
    }
    return cellOf(base, this.value, events)
  }
}

interface Waiting {
  readonly frame: StoredFrame
  readonly after: number | null
  readonly bytes: number
}

class MatchRecorder {
  /** The log entry that has ended the match. */
  private end: { readonly seq: number; readonly ending: ReplayEnding } | null = null
  isDone = false
  private readonly shared: Track
  private readonly own = new Map<string, Track>()
  private readonly players = new Map<SeatId, string>()
  private readonly stride: number
  private readonly sinceSeq: number
  private readonly isLate: boolean
  private waiting: Array<Waiting> = []
  private waitingBytes = 0
  private newPlayers: Array<ReplayPlayer> = []
  private unreportedBytes = 0
  private hasWritten = false
  /** The last state that was offered, the last one that was examined, and the last frame's `seq`. */
  private previous: RoomState
  private examined: RoomState | null = null
  private lastSeq: number | null = null
  /** How many more bytes a watcher may get in the current chunk. */
  private spareBytes = 0

  constructor(
    private readonly rules: RecordedRules,
    private readonly views: Views,
    readonly id: string,
    first: RoomState
  ) {
    this.previous = first
    this.stride = rules.has.step ? Math.max(1, Math.round(rules.tickRate / rules.replays.perSecond)) : 1
    this.sinceSeq = first.match === null ? 0 : first.began?.play ?? first.seq
    this.shared = new Track(rules, this.sinceSeq)
    this.isLate = this.isOver(first)
  }

  record(state: RoomState): void {
    if (this.end !== null) return
    const isOver = this.isOver(state)
    if (isOver || this.isDue(state)) this.addFrame(state)
    this.previous = state
    if (isOver) this.finish(state.seq)
  }

  /** Ends the replay with the last state that it was offered. */
  finish(seq: number): void {
    const { previous, rules: { outcome, tickRate }, stride } = this
    this.end ??= { seq, ending: { tickRate, stride, result: endIn(outcome, previous) } }
  }

  /** What has been recorded up to this log entry, or null. */
  take(seq: number, epoch: number): ReplayWrite | null {
    const due = this.waiting.filter(({ frame }) => frame[0] <= seq)
    const ending = this.end !== null && this.end.seq <= seq ? this.end.ending : null
    if (due.length === 0 && ending === null) return null
    this.waiting = this.waiting.slice(due.length)
    const runs: Array<Array<Waiting>> = []
    for (const one of due) {
      if (one.after === null || runs.length === 0) runs.push([])
      runs.at(-1)!.push(one)
      this.waitingBytes -= one.bytes
    }
    const pieces = runs.map(pieceOf)
    for (const { bytes } of pieces) this.unreportedBytes += bytes.length + rowOverheadBytes
    const reports = ending !== null || pieces.some(({ after }) => after === null)
    const { hasWritten, id, isLate, newPlayers: players, previous: { room }, unreportedBytes } = this
    if (reports) this.unreportedBytes = 0
    this.newPlayers = []
    this.hasWritten = true
    this.isDone = ending !== null
    const addedBytes = reports ? unreportedBytes : null
    return { id, room, epoch, cuts: !hasWritten, isLate, addedBytes, pieces, players, ending }
  }

  private isOver(state: RoomState): boolean {
    return !phaseOf(state).isOpen || endIn(this.rules.outcome, state) !== null
  }

  /** Only plain ticks are skipped. */
  private isDue(state: RoomState): boolean {
    const { examined, previous } = this
    return examined === null || state.clock === previous.clock || state.clock - examined.clock >= this.stride ||
      state.match !== examined.match || state.events !== examined.events || state.seatEvents !== examined.seatEvents
  }

  private addFrame(state: RoomState): void {
    const { examined, rules, views } = this
    if (state.seq === examined?.seq) return
    if (this.waitingBytes > waitingBytesMax) {
      this.spareBytes = 0
      return
    }
    // The failure is reported like that of a live view.
    const game = views.shared(state)
    if (game instanceof Failed) return
    this.examined = state
    this.notePlayers(state)
    const isKey = this.spareBytes <= 0
    const shared = this.shared.cell(sharedValueOf(rules, state, game), state.events, isKey)
    const own = this.ownCells(state, isKey)
    const sizes = Object.values(own).map(({ length }) => length)
    if (shared === null && sizes.length === 0) return
    const watchedBytes = (shared?.length ?? 0) + Math.max(0, ...sizes) + rowOverheadBytes
    this.spareBytes = isKey
      ? Math.min(Math.max(2 * watchedBytes, chunkBytesMin), chunkBytesMax)
      : this.spareBytes - watchedBytes
    const bytes = sizes.reduce((sum, size) => sum + size, shared?.length ?? 0)
    this.waiting.push({ frame: [state.seq, state.clock, shared, own], after: isKey ? null : this.lastSeq, bytes })
    this.waitingBytes += bytes
    this.lastSeq = state.seq
  }

  private ownCells(state: RoomState, isKey: boolean): Record<string, Uint8Array> {
    const { own: tracks, rules } = this
    const cells: Record<string, Uint8Array> = {}
    if (rules.privateView === undefined && state.seatEvents === undefined) return cells
    const turn = turnIn(rules, state)
    const playing = state.seats.map(({ seat }) => seat).filter((seat) => hasJoined(state, seat))
    for (const seat of playing) if (!tracks.has(`${seat}`)) tracks.set(`${seat}`, new Track(rules, this.sinceSeq))
    for (const [key, track] of tracks) {
      const seat = Number(key) as SeatId
      const value: OwnValue = playing.includes(seat)
        ? { privateView: this.views.own(state, seat), ...turn?.isHidden && waitsFor(turn, seat) && { hasTurn: true } }
        : null
      const cell = track.cell(value, state.seatEvents?.[seat], isKey)
      if (cell !== null) cells[key] = cell
      if (value === null) tracks.delete(key)
    }
    return cells
  }

  private notePlayers(state: RoomState): void {
    for (const record of state.seats) {
      const { account, profile: { name }, seat } = record
      const identity = `${name}\n${account?.id}`
      if (this.players.get(seat) === identity || !hasJoined(state, seat)) continue
      this.players.set(seat, identity)
      const pass = passOf(state, this.id, record)
      this.newPlayers = [
        ...this.newPlayers.filter((one) => one.seat !== seat),
        { seat, name, account: account ? hashOfAccount(account.id) : null, pass: pass && digest(pass) }
      ]
    }
  }
}

const pieceOf = (run: ReadonlyArray<Waiting>): Piece => {
  const frames = run.map(({ frame }) => frame)
  const [seq, tick] = frames[0]!
  return { seq, tick, lastTick: frames.at(-1)![1], after: run[0]!.after, bytes: encodeBody(frames, "msgpack") }
}

const sharedValueOf = (rules: AnyRules, state: RoomState, view: unknown): SharedValue => {
  const { context, game, match, options, seats } = viewAround(rules, state, view)
  return {
    game,
    seats: Object.fromEntries(Object.entries(seats).map(([seat, { away, profile }]) => [seat, { profile, away }])),
    match,
    ...context && { context },
    ...options && { options }
  }
}

export class ReplayRecorder {
  private current: { readonly round: number; readonly clock: number; readonly match: MatchRecorder } | null = null
  /** The matches that have something left to store, oldest first. */
  private unstored: ReadonlyArray<MatchRecorder> = []

  /** A storage ignores the writes of a lower `epoch` once it has had this one's. */
  constructor(private readonly rules: RecordedRules, private readonly views: Views, private readonly epoch: number) {}

  /** Call it with each new state of the room. */
  record(state: RoomState): void {
    if (!phaseOf(state).isOwned || state.paused !== undefined) return
    const round = recordedRound(state)
    const { current } = this
    if (current !== null && current.round !== round) current.match.finish(state.seq)
    // The inspector has rewound the room if its clock goes back.
    const match = current?.round === round && current.clock <= state.clock ? current.match : this.begin(state, round)
    this.current = match && { round: round!, clock: state.clock, match }
    match?.record(state)
  }

  /** What to store once the room's log is safe up to this entry. */
  take(seq: number): ReadonlyArray<ReplayWrite> {
    const writes = this.unstored.flatMap((match) => match.take(seq, this.epoch) ?? [])
    this.unstored = this.unstored.filter(({ isDone }) => !isDone)
    return writes
  }

  private begin(state: RoomState, round: number | null): MatchRecorder | null {
    const id = round === null ? null : replayIdOf(state, round)
    if (id === null) return null
    const match = new MatchRecorder(this.rules, this.views, id, state)
    this.unstored = [...this.unstored.filter((one) => one.id !== id), match]
    return match
  }
}
