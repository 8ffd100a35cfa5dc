/**
 * Keeps the last state of an undone history as a row of the journal. No room can have its name, so it is never loaded,
 * and the storage deletes it like any room that is no longer written.
 */
import { Effect } from "effect"
import type { OwnedShard } from "../../../core/cluster/OwnedShard.ts"
import * as Losses from "../../../core/replication/replica/Losses.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { digest } from "../../../core/room/SeatTokens.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { JournalRow } from "../../../protocol/Registry.ts"
import type { RoomAnswer } from "../../../protocol/RoomCalls.ts"
import { undoneMessage } from "../../hosting/UndonePlay.ts"
import * as Tombstones from "../archive/Tombstones.ts"
import * as Namesakes from "../deploys/Namesakes.ts"
import type { Versions } from "../deploys/Versions.ts"
import { shardOf } from "../placement/Ring.ts"
import type { RunnerContext } from "../RunnerContext.ts"
import { later } from "./RoomCalling.ts"
import { reservedName } from "./RoomJournal.ts"
import type { Shards } from "./Shards.ts"
import type { Storing } from "./Storing.ts"
import type { Keep } from "./UndoneRooms.ts"

const done: RoomAnswer = { _tag: "done" }

/** The name of every copy begins with this. */
export const prefix: RoomId = reservedName("un-")

/** The names of a room's copies begin with `after`, and sort before `before` in every collation. */
export const rangeOf = (room: RoomId): { readonly after: RoomId; readonly before: RoomId } => {
  const stem = prefix + digest(room).slice(0, 19)
  return { after: `${stem}k` as RoomId, before: `${stem}m` as RoomId }
}

const nameOf = ({ reign, room, seed }: RoomState): RoomId =>
  rangeOf(room).after + digest(`${seed} ${reign.epoch}`).slice(0, 8) as RoomId

export const undoneRow = ({ lock: { epoch }, shard }: OwnedShard, state: RoomState): JournalRow => (
  { room: nameOf(state), shard, epoch, seq: state.seq, isSnapshot: true, bytes: encodeBody(state, "msgpack") }
)

export const make = (context: RunnerContext, shards: Shards, storing: Storing, versions: Versions): Keep => {
  const { group } = context
  const keep = Effect.fnUntraced(function*(state: RoomState) {
    const { room, seq } = state
    const name = nameOf(state)
    const rows = yield* storing.journal(group, room)
    const copies = yield* storing.journal(group, name)
    const owned = shards.owned.get(shardOf(group, room))
    if (rows === null || copies === null || owned === undefined) return later
    const present = shards.rooms.get(room)?.state ?? Namesakes.read(context, group, rows)?.state ?? undefined
    if (Losses.outlives(present, state) || copies.some((copy) => copy.seq >= seq)) return done
    const others = yield* versions.others
    if (others === null) return later
    for (const from of [group, ...others]) {
      const deletions = yield* storing.journal(from, Tombstones.recordNameOf(room))
      if (deletions === null) return later
      if (Tombstones.covers(deletions, state)) return done
    }
    if ((yield* storing.append(group, [undoneRow(owned, state)])) !== true) return later
    return yield* Effect.as(Effect.annotateLogs(Effect.logWarning(undoneMessage), { room, row: name }), done)
  })
  return ({ state }) => shards.roomLocks.hold(state.room, keep(state))
}
