/** Makes the calls of `protocol/RoomCalls`. */
import { Effect } from "effect"
import { encodeBody } from "../../../protocol/Frame.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import { RoomAnswer, type RoomCall } from "../../../protocol/RoomCalls.ts"
import { Calls } from "../../network/links/Calls.ts"

const readAnswer = bodyReader(RoomAnswer)

export const later: RoomAnswer = { _tag: "later" }
const unreadable: RoomAnswer = {
  _tag: "refused",
  detail: "A runner's answer cannot be decoded."
}

/** No answer in time counts as `later`. */
export type CallRunner = (to: PeerId, call: RoomCall) => Effect.Effect<RoomAnswer>

export const make: Effect.Effect<CallRunner, never, Calls> = Effect.map(Calls, (calls) => (to, call) =>
  Effect.map(
    calls.ask(to, "rooms", encodeBody(call, "msgpack")),
    (body) => body === null ? later : readAnswer(body) ?? unreadable
  ))
