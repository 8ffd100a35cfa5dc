/** Lists the rooms of the whole cluster by asking every runner for its own. */
import { Effect, Schema } from "effect"
import { encodeBody } from "../../../protocol/Frame.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { shardedRoomsMax } from "../../../protocol/Limits.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import { type RoomAnswer, RoomCall } from "../../../protocol/RoomCalls.ts"
import type { RoomList } from "../../../protocol/RoomList.ts"
import { RoomSummary } from "../../../protocol/Session.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { Calls } from "../../network/links/Calls.ts"
import { KnownRegistry } from "../placement/KnownRegistry.ts"

const readRooms = bodyReader(Schema.Array(RoomSummary).pipe(Schema.maxItems(shardedRoomsMax)))
const readCall = bodyReader(RoomCall)

/** Serves the other calls to the same callee. */
export type Answering = (call: RoomCall, from: PeerId) => Effect.Effect<RoomAnswer>

/** `own` returns this process's rooms. It is only run on a runner. */
export const make = Effect.fnUntraced(function*(own: Effect.Effect<ReadonlyArray<RoomSummary>>, answer?: Answering) {
  const [calls, known, self] = yield* Effect.all([Calls, KnownRegistry, NodeIdentity])
  calls.serve("rooms", (body, from) => {
    const call = body.length === 0 ? null : readCall(body)
    const found: Effect.Effect<unknown> = call === null || answer === undefined
      ? Effect.map(own, (rooms) => rooms.slice(0, shardedRoomsMax))
      : answer(call, from)
    return Effect.map(found, (value) => encodeBody(value, "msgpack"))
  })
  return Effect.gen(function*(): Effect.fn.Return<RoomList> {
    const { members } = known.now
    const answers = yield* Effect.forEach(
      members,
      ({ peerId }) =>
        peerId === self.peerId
          ? own
          : Effect.map(calls.ask(peerId, "rooms", new Uint8Array()), (body) => body && readRooms(body)),
      { concurrency: "unbounded" }
    )
    return {
      rooms: members
        .flatMap(({ name, peerId }, at) => (answers[at] ?? []).map((room) => ({ ...room, host: peerId, runner: name })))
        .sort((a, b) => a.room < b.room ? -1 : 1),
      unanswered: members.filter((_, at) => answers[at] === null).map(({ name }) => name)
    }
  })
})
