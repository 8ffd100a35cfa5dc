/** A room's rows in the cluster journal: a snapshot and the events after it. */
import { Schema } from "effect"
import { Unreadable } from "../../core/codec/Bits.ts"
import { logsCodec } from "../../core/codec/Logs.ts"
import { eventsWeightMax, weightOfEvent } from "../../core/codec/Weight.ts"
import { after } from "../../core/journal/Recorded.ts"
import type { RoomState } from "../../core/Room.ts"
import type { AnyGame } from "../../games/Game.ts"
import { type Event, RoomSnapshot } from "../../protocol/Event.ts"
import { encodeBody } from "../../protocol/Frame.ts"
import type { Epoch } from "../../protocol/Ids.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import type { JournalRow } from "../../protocol/Registry.ts"

/** Maximum number of events between snapshots. */
const snapshotEvery = 600

const readSnapshot = bodyReader(RoomSnapshot)

/**
 * Rebuilds a room from its last snapshot and the consecutive events after it. Returns null without a valid snapshot.
 */
export const restore = (game: AnyGame, rows: ReadonlyArray<JournalRow>): RoomState | null => {
  const [first, ...rest] = rows.slice(rows.findLastIndex(({ isSnapshot }) => isSnapshot))
  let state = first?.isSnapshot ? readSnapshot(first.bytes) : null
  if (state === null || !Schema.is(game.State)(state.game)) return null
  for (const { bytes, epoch } of rest) {
    const read = logsCodec(game.Input).unpack(bytes)
    if (read instanceof Unreadable || epoch !== first!.epoch) break
    for (const event of read.logs[0]!.events) if (event.seq === state.seq + 1) state = after(game, state, event)
  }
  return state
}

/** Tracks a room's events that are not yet in the journal, for one epoch. */
export class RoomJournal {
  /** Sequence number of the last event known to be stored. */
  kept = 0
  /** Null if the next row must be a snapshot. */
  private unwritten: Array<Event> | null = null
  private weight = 0

  constructor(private readonly game: AnyGame, private readonly shard: number, private readonly epoch: Epoch) {}

  push(event: Event): void {
    // Offset by shard, so that rooms opened together do not all snapshot at once.
    const isDue = (event.seq + 10 * this.shard) % snapshotEvery === 0
    this.weight += weightOfEvent(event)
    if (isDue || this.weight > eventsWeightMax) this.unwritten = null
    this.unwritten?.push(event)
  }

  /** Returns the row that brings the journal up to `state`. Call `written` afterwards. */
  take(state: RoomState): JournalRow {
    const { epoch, game, shard, unwritten: events } = this
    const { room, seq } = state
    this.unwritten = []
    this.weight = 0
    const bytes = events === null
      ? encodeBody(state, "msgpack")
      : logsCodec(game.Input).pack({ epoch, logs: [{ room, events, after: null, shown: seq, digest: null }] })
    return { room, shard, epoch, seq, isSnapshot: events === null, bytes }
  }

  written({ seq }: JournalRow, isKept: boolean): void {
    if (isKept) this.kept = seq
    else this.unwritten = null
  }
}
