/**
 * A room's rows in the cluster journal: a snapshot, which is its state record, and the plain ticks after it. A write that
 * has any other event is a snapshot.
 */
import { Unreadable } from "../../../core/data/codec/Bits.ts"
import { logsCodec } from "../../../core/data/codec/Logs.ts"
import { eventsWeightMax, weightOfEvent } from "../../../core/data/codec/Weight.ts"
import { attempt, Failed } from "../../../core/host/faults/TimeLimit.ts"
import { listingOf } from "../../../core/host/sequencer/Sleep.ts"
import { isErasure } from "../../../core/room/BackendRecord.ts"
import { after } from "../../../core/room/Recorded.ts"
import { apply, type RoomState } from "../../../core/room/Room.ts"
import { needsRecord, recordLagMaxMs } from "../../../core/room/StateRecords.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { blocked, load, type Loaded } from "../../../games/Load.ts"
import { type Event, RoomSnapshot } from "../../../protocol/Event.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import type { Epoch, RoomId } from "../../../protocol/Ids.ts"
import type { Listing } from "../../../protocol/Listing.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import { type JournalRow, movedEpoch } from "../../../protocol/Registry.ts"

/** Maximum number of events between snapshots. */
const snapshotEvery = 600
/** A larger state is not written again for ticks that change only its clock. */
const idleBytesMax = 16 * 1024

const readSnapshot = bodyReader(RoomSnapshot)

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

/** The room's last snapshot as it was stored, or why there is none. */
export const lastRecord = (rows: ReadonlyArray<JournalRow>): RoomState | string => {
  const row = rows.findLast(({ isSnapshot }) => isSnapshot)
  return row === undefined ? "its snapshot is missing" : readSnapshot(row.bytes) ?? "its snapshot cannot be decoded"
}

/** Rebuilds a room from its last snapshot and the consecutive events after it. The game must have ordered them. */
export const restore = (game: AnyGame, rows: ReadonlyArray<JournalRow>): Loaded => {
  if (rows.length === 0) return { _tag: "absent" }
  const [first, ...rest] = rows.slice(rows.findLastIndex(({ isSnapshot }) => isSnapshot))
  const state = lastRecord(rows)
  if (typeof state === "string") return blocked(state)
  const snapshot = load(game, state)
  if (snapshot._tag !== "ready" || rest.length === 0) return snapshot
  const events: Array<Event> = []
  for (const { bytes, epoch, seq } of rest) {
    if (epoch !== first!.epoch) break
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

export const snapshotRow = (game: AnyGame, shard: number, epoch: Epoch, state: RoomState): JournalRow => ({
  room: state.room,
  shard,
  epoch,
  seq: state.seq,
  isSnapshot: true,
  bytes: encodeBody(state, "msgpack"),
  ...listed(game, state)
})

/** Tracks a room's events that are not yet in the journal, for one epoch. */
export class RoomJournal {
  /** Sequence number of the last event known to be stored. */
  kept = 0
  /** Null if the next row must be a snapshot. */
  private unwritten: Array<Event> | null = null
  private weight = 0
  /** The ticks that other rules would drop, and the size of the snapshot before them. */
  private lag = 0
  private recordBytes = 0
  /** The sequence numbers of the last snapshot known to be stored, and of the one that `close` has asked for. */
  private wholeAt = 0
  private wantedAt = 0
  private listing: string | undefined
  /** The last event that has erased an account. */
  private erasedAt = 0

  constructor(private readonly game: AnyGame, private readonly shard: number, private readonly epoch: Epoch) {}

  push(before: RoomState, event: Event, state: RoomState): void {
    const { ordering, tickRate } = this.game
    const isIdle = state.game === before.game && state.seats === before.seats && this.recordBytes > idleBytesMax
    if (this.lag > 0 || !isIdle) this.lag++
    const isLagging = this.lag * 1_000 >= recordLagMaxMs * tickRate
    // A committed game's ticks carry its acknowledged moves.
    if (ordering === "committed" || needsRecord(before, event, state) || isLagging) this.unwritten = null
    // Offset by shard, so that rooms opened together do not all snapshot at once.
    const isDue = (event.seq + 10 * this.shard) % snapshotEvery === 0
    if (isErasure(event)) this.erasedAt = event.seq
    this.weight += weightOfEvent(event)
    if (isDue || this.weight > eventsWeightMax) this.unwritten = null
    this.unwritten?.push(event)
  }

  /** Whether a row has to be written. */
  lacks({ seq }: RoomState): boolean {
    return this.kept !== seq || (this.wantedAt === seq && this.wholeAt !== seq)
  }

  /** Asks for the journal to end with a snapshot, so that other rules lose no tick. Returns whether it does. */
  close({ seq }: RoomState): boolean {
    this.wantedAt = seq
    return this.wholeAt === seq
  }

  /** Returns the row that brings the journal up to `state`. Call `written` afterwards. */
  take(state: RoomState): JournalRow {
    const { epoch, game, shard, unwritten: events } = this
    const { room, seq } = state
    this.unwritten = []
    this.weight = 0
    const before = this.listing
    const now = listed(game, state)
    this.listing = JSON.stringify(now.listing)
    if (events === null || this.wantedAt === seq || state.ended) {
      const row = snapshotRow(game, shard, epoch, state)
      this.lag = 0
      this.recordBytes = row.bytes.length
      return this.erasedAt > this.wholeAt ? { ...row, erases: true } : row
    }
    const bytes = logsCodec(game.Input).pack({ epoch, logs: [{ room, events, after: null, shown: seq, digest: null }] })
    return { room, shard, epoch, seq, isSnapshot: false, bytes, ...(this.listing !== before && now) }
  }

  written({ isSnapshot, seq }: JournalRow, isKept: boolean): void {
    if (!isKept) {
      this.unwritten = null
      return
    }
    this.kept = Math.max(this.kept, seq)
    if (isSnapshot) this.wholeAt = Math.max(this.wholeAt, seq)
  }
}
