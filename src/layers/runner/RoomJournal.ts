/** A room in the cluster's journal: a snapshot, and the events that follow it. */
import { Schema } from "effect"
import { Unreadable } from "../../core/codec/Bits.ts"
import { logsCodec } from "../../core/codec/Logs.ts"
import { after } from "../../core/journal/Recorded.ts"
import type { RoomState } from "../../core/Room.ts"
import type { AnyGame } from "../../games/Game.ts"
import { type Event, RoomSnapshot } from "../../protocol/Event.ts"
import { encodeBody } from "../../protocol/Frame.ts"
import type { Epoch } from "../../protocol/Ids.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import type { JournalRow } from "../../protocol/Registry.ts"

/** Events from one snapshot to the next, at most. */
const snapshotEvery = 600

const readSnapshot = bodyReader(RoomSnapshot)

/** As far as the rows follow one another; null where they have no snapshot. */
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

/** What the journal lacks of a room, under one epoch. */
export class RoomJournal {
  /** The last event that is known to be there. */
  kept = 0
  /** Null: the next row is a snapshot. */
  private unwritten: Array<Event> | null = null

  constructor(private readonly game: AnyGame, private readonly shard: number, private readonly epoch: Epoch) {}

  push(event: Event): void {
    // Rooms that were opened together take turns.
    if ((event.seq + 10 * this.shard) % snapshotEvery === 0) this.unwritten = null
    this.unwritten?.push(event)
  }

  /** The row that leads to the room's newest state. `written` must follow. */
  take(state: RoomState): JournalRow {
    const { epoch, game, shard, unwritten: events } = this
    const { room, seq } = state
    this.unwritten = []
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
