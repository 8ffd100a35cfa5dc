/**
 * A room's rows in the cluster journal: a snapshot, and after it rows that each hold a difference or some plain ticks. A write
 * that has any other event is a record (see `RecordStream`), so no move is ever applied again.
 */
import { type RecordWriter, stateAfter } from "../../../core/cluster/RecordStream.ts"
import { tombstoneOf } from "../../../core/cluster/Tombstone.ts"
import { Unreadable } from "../../../core/data/codec/Bits.ts"
import { logsCodec } from "../../../core/data/codec/Logs.ts"
import { eventsWeightMax, weightOfEvent } from "../../../core/data/codec/Weight.ts"
import { attempt, Failed } from "../../../core/host/faults/TimeLimit.ts"
import { isSpent } from "../../../core/host/sequencer/Lifecycle.ts"
import { listingOf } from "../../../core/host/sequencer/Sleep.ts"
import { isErasure } from "../../../core/room/BackendRecord.ts"
import { isLeftBehind } from "../../../core/room/queue/Parties.ts"
import * as Queue from "../../../core/room/queue/Queue.ts"
import { after } from "../../../core/room/Recorded.ts"
import { apply, type RoomState } from "../../../core/room/Room.ts"
import { needsRecord, recordLagMaxMs } from "../../../core/room/StateRecords.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { blocked, load, type Loaded } from "../../../games/Load.ts"
import type { Event } from "../../../protocol/Event.ts"
import { encodeBody, formatMsgpack } from "../../../protocol/Frame.ts"
import type { Epoch, RoomId } from "../../../protocol/Ids.ts"
import type { Listing } from "../../../protocol/Listing.ts"
import { type JournalRow, movedEpoch } from "../../../protocol/Registry.ts"

/** The next snapshot is due when the rows since the last one take more space than it does, and more than this. */
const rowsBytesMin = 16 * 1024
/** What a database needs for a row besides its bytes. */
const rowOverheadBytes = 128
/** Limits the time that it takes to load a large room. */
const rowsMax = 1_000

/** Typed names are lower-cased, which turns this letter into another, so no room's name begins with it. */
const reserved = "\u00d8"
/** A name for rows that are not a room's. */
export const reservedName = (rest: string): RoomId => `${reserved}${rest}` as RoomId
export const isReserved = (name: RoomId): boolean => name.startsWith(reserved)

/** Throws if the event succeeded on its host but fails here. In a log of an earlier release, a failure ends the room. */
const replayed = (game: AnyGame, state: RoomState, event: Event): RoomState => {
  if (event.seq !== state.seq + 1) return state
  const next = state.isTried === true ? apply(game, state, event, state.reign) : after(game, state, event)
  return typeof next === "string" ? { ...state, seq: event.seq } : next
}

/** Packed events never begin with this byte. */
const isDifference = ({ bytes }: JournalRow): boolean => bytes[0] === formatMsgpack

/** The room's last record as it was stored and the rows of events after it, or why there is none. */
type Parsed = readonly [RoomState, ReadonlyArray<JournalRow>] | string

export const parsed = (rows: ReadonlyArray<JournalRow>): Parsed => {
  const at = rows.findLastIndex(({ isSnapshot }) => isSnapshot)
  const snapshot = rows[at]
  if (snapshot === undefined) return "its snapshot is missing"
  // An abandoned write may have arrived after the snapshot that replaces it.
  const rest = rows.slice(at + 1).filter(({ epoch, seq }) => epoch === snapshot.epoch && seq > snapshot.seq)
  const state = stateAfter(null, [snapshot, ...rest.filter(isDifference)].map(({ bytes }) => bytes))
  if (state !== null) return [state, rest.slice(rest.findLastIndex(isDifference) + 1)]
  return stateAfter(null, [snapshot.bytes]) === null
    ? "its snapshot cannot be decoded"
    : `a change after its snapshot at event ${snapshot.seq} is damaged or missing`
}

/** The room's last record as it was stored, or why there is none. */
export const lastRecord = (rows: ReadonlyArray<JournalRow>, found: Parsed = parsed(rows)): RoomState | string =>
  typeof found === "string" ? found : found[0]

/** Rebuilds a room from its last record and the consecutive events after it. The game must have ordered them. */
export const restore = (game: AnyGame, rows: ReadonlyArray<JournalRow>, found: Parsed = parsed(rows)): Loaded => {
  if (rows.length === 0) return { _tag: "absent" }
  if (typeof found === "string") return blocked(found)
  const [state, rest] = found
  const snapshot = load(game, state)
  if (snapshot._tag !== "ready" || rest.length === 0) return snapshot
  const events: Array<Event> = []
  for (const { bytes, seq } of rest) {
    const read = logsCodec(game.Input).unpack(bytes)
    if (read instanceof Unreadable) {
      return blocked(`its events up to ${seq} are damaged or do not match the Input schema`)
    }
    events.push(...read.logs[0]!.events)
  }
  const last = attempt(() => events.reduce((now, event) => replayed(game, now, event), state), "long")
  if (!(last instanceof Failed)) return load(game, last)
  const cause = last.thrown instanceof Error ? `: ${last.thrown.message}` : ""
  return blocked(`these rules fail to replay its events after ${state.seq}${cause}`)
}

/** Whether the room has moved to another version. The rows before the mark are its last ones in this version. */
export const hasMoved = (rows: ReadonlyArray<JournalRow>): boolean => rows.at(-1)?.epoch === movedEpoch

export const listingAt = (wakeAtMs: number | null): Listing => ({
  wakeAtMs,
  deadlineAtMs: null,
  stage: null,
  players: []
})

const timeless = (game: AnyGame, state: RoomState): Listing =>
  state.ended || state.suspended === undefined
    ? listingAt(null)
    : { ...listingOf(game, state), wakeAtMs: state.suspended.atMs }

/**
 * The listing to store with a state. A sealed room keeps its last one until it moves. A room that keeps no time is listed
 * only while it is suspended, so that its suspension can end. A stranded room is always due, so that
 * new rules try it at once.
 */
const listed = (game: AnyGame, state: RoomState): Pick<JournalRow, "listing"> =>
  state.sealed !== undefined
    ? {}
    : state.stranded !== undefined && !state.ended
    ? { listing: { ...listingOf(game, state), wakeAtMs: state.stranded.atMs, deadlineAtMs: null, status: "suspended" } }
    : { listing: state.time ? listingOf(game, state) : timeless(game, state) }

/** A waiting room that has ended is deleted by its last snapshot. */
const storedOf = (game: AnyGame, state: RoomState): RoomState => {
  const { ended, reign, room, rules, seed, seq } = state
  return ended && rules !== undefined && isLeftBehind(game, state)
    ? tombstoneOf({ reign, room, rules, seed, seq })
    : state
}

export const snapshotRow = (game: AnyGame, shard: number, epoch: Epoch, state: RoomState): JournalRow => ({
  room: state.room,
  shard,
  epoch,
  seq: state.seq,
  isSnapshot: true,
  bytes: encodeBody(storedOf(game, state), "msgpack"),
  ...listed(game, state),
  ...isSpent(state) && { isSpent: true }
})

/** Tracks a room's events that are not yet in the journal, for one epoch. */
export class RoomJournal {
  /** Sequence number of the last event known to be stored. */
  kept = 0
  /** Null if the next row must be a record. */
  private unwritten: Array<Event> | null = null
  private weight = 0
  /** The ticks since the last record, which other rules would drop. */
  private lag = 0
  /** How many more rows and bytes may follow the last snapshot. */
  private spareRows = 0
  private spareBytes = 0
  /** The sequence numbers of the last snapshot known to be stored, and of the one that `close` has asked for. */
  private wholeAt = 0
  private wantedAt = 0
  private listing: string | undefined
  /** The last event that has erased an account. */
  private erasedAt = 0

  constructor(
    private readonly game: AnyGame,
    private readonly shard: number,
    private readonly epoch: Epoch,
    private readonly records: Pick<RecordWriter<"storage">, "difference" | "whole">
  ) {}

  push(before: RoomState, event: Event, state: RoomState): void {
    const { ordering, tickRate } = this.game
    const isLagging = ++this.lag * 1_000 >= recordLagMaxMs * tickRate
    // A committed game's ticks carry its acknowledged moves.
    if (ordering === "committed" || needsRecord(before, event, state) || isLagging) this.unwritten = null
    if (isErasure(event)) this.erasedAt = event.seq
    this.weight += weightOfEvent(event)
    if (this.weight > eventsWeightMax) this.unwritten = null
    this.unwritten?.push(event)
  }

  /** Whether a row has to be written. */
  lacks({ seq }: RoomState): boolean {
    return this.kept !== seq || (this.wantedAt === seq && this.wholeAt !== seq)
  }

  /** Asks for the journal to end with a snapshot, so that other rules lose no tick and the room loads quickly. Returns whether it does. */
  close({ seq }: RoomState): boolean {
    this.wantedAt = seq
    return this.wholeAt === seq
  }

  /** Returns the row that brings the journal up to `state`. Call `written` afterwards. */
  take(whole: RoomState): JournalRow {
    const state = whole.queue === undefined ? whole : { ...whole, queue: Queue.stored(whole.queue) }
    const { epoch, game, shard, unwritten: events } = this
    const { room, seq } = state
    const before = this.listing
    const now = listed(game, state)
    const bytes = this.needsSnapshot(state) ? null : this.changesUpTo(state, events)
    this.listing = JSON.stringify(now.listing)
    this.unwritten = []
    this.weight = 0
    if (events === null || bytes === null) this.lag = 0
    if (bytes === null) return this.snapshot(state)
    this.spareRows--
    this.spareBytes -= bytes.length + rowOverheadBytes
    const spent = isSpent(state) && { isSpent: true } as const
    return { room, shard, epoch, seq, isSnapshot: false, bytes, ...(this.listing !== before && now), ...spent }
  }

  written({ isSnapshot, seq }: JournalRow, isKept: boolean): void {
    if (!isKept) {
      this.spareRows = 0
      return
    }
    this.kept = Math.max(this.kept, seq)
    if (isSnapshot) this.wholeAt = Math.max(this.wholeAt, seq)
  }

  /** Only a snapshot makes the storage drop the rows that hold an erased account. */
  private needsSnapshot({ ended, seq }: RoomState): boolean {
    return this.spareRows <= 0 || this.spareBytes <= 0 || this.wantedAt === seq || ended || this.erasedAt > this.wholeAt
  }

  private changesUpTo(state: RoomState, events: ReadonlyArray<Event> | null): Uint8Array | null {
    if (events === null) return this.records.difference("storage", state)
    const log = { room: state.room, events, after: null, shown: state.seq, digest: null }
    return logsCodec(this.game.Input).pack({ epoch: this.epoch, logs: [log] })
  }

  private snapshot(state: RoomState): JournalRow {
    const row = snapshotRow(this.game, this.shard, this.epoch, this.records.whole("storage", state))
    this.spareRows = rowsMax
    this.spareBytes = Math.max(row.bytes.length, rowsBytesMin)
    return this.erasedAt > this.wholeAt ? { ...row, erases: true } : row
  }
}
