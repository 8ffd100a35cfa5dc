/** The operator's routes of a Node process that also make sense in a tab. */
import { Context, Effect, Schema } from "effect"
import type { Answer, Order } from "../client/tab/Messages.ts"
import { PartyLinks } from "../layers/tab/PartyLinks.ts"
import { PartyMoves } from "../layers/tab/PartyMoves.ts"
import { RoomOrders } from "../layers/tab/RoomOrders.ts"
import { TabRole } from "../layers/tab/TabRole.ts"
import { PeerId, RoomId } from "../protocol/Ids.ts"
import { Measure } from "../protocol/Moderation.ts"
import { RecordingRequest, type RoomOrder } from "../protocol/RoomOrders.ts"
import { ClusterMembers } from "../services/ClusterMembers.ts"
import { Election } from "../services/Election.ts"
import { Moderator } from "../services/Moderator.ts"

type Needs = ClusterMembers | PartyLinks | PartyMoves | RoomOrders | TabRole

const Moderation = Schema.parseJson(Schema.Struct({ room: RoomId, measure: Measure }))

const read = <A>(schema: Schema.Schema<A, string>, body: string, detail: string) =>
  Effect.mapError(Schema.decode(schema)(body), () => ({ detail }))

const inRooms = (order: RoomOrder) => Effect.flatMap(RoomOrders, (orders) => orders.carryOut(order))

const recordings = Effect.fnUntraced(function*(body: string, _tag: "recording" | "recordings") {
  return yield* inRooms({ _tag, ...yield* read(Schema.parseJson(RecordingRequest), body, "Invalid room or key.") })
})

const moderate = Effect.fnUntraced(function*(body: string) {
  const request = yield* read(Moderation, body, "Invalid moderation request.")
  return yield* inRooms({ _tag: "moderate", moderator: yield* Moderator, ...request })
})

/** Removes a tab and frees its player's seats. Without a replica the removal still holds, and the seats expire later. */
const removePlayer = Effect.fnUntraced(function*(body: string) {
  const member = yield* read(PeerId, body, "Invalid member.")
  const seats = (yield* PartyLinks).seatsOf(member)
  yield* (yield* ClusterMembers).remove(member)
  yield* Effect.ignore(inRooms({ _tag: "vacate", moderator: yield* Moderator, member, ...seats && { seats } }))
})

/** A game that can wait for a majority has no light clients. */
const recover = Effect.gen(function*() {
  const engine = (yield* TabRole).engine()
  const isUnderWay = engine !== null && (yield* Context.get(engine, Election).recover)
  return isUnderWay || (yield* Effect.fail({ detail: "The game is not waiting for any tab." }))
})

const route = ({ body, path }: Order): Effect.Effect<unknown, { readonly detail: string }, Needs> => {
  const [name, query] = path.split("?")
  switch (name) {
    case "api/recover":
      return recover
    case "api/moderate":
      return moderate(body)
    case "api/members":
      return Effect.flatMap(ClusterMembers, ({ list }) => list)
    case "api/members/lock":
      return Effect.flatMap(ClusterMembers, ({ lock }) => lock)
    case "api/members/unlock":
      return Effect.flatMap(ClusterMembers, ({ unlock }) => unlock)
    case "api/members/remove":
      return Effect.flatMap(ClusterMembers, ({ remove }) => remove(new URLSearchParams(query).get("member") ?? ""))
    case "api/party/remove":
      return removePlayer(body)
    case "api/party/move":
      return Effect.flatMap(PartyMoves, ({ move }) => move(body))
    case "api/recordings":
      return recordings(body, "recordings")
    case "api/recording":
      return recordings(body, "recording")
    default:
      return Effect.fail({ detail: "A node in a tab cannot do that." })
  }
}

export const carryOut = (order: Order): Effect.Effect<Answer, never, Needs> =>
  Effect.match(route(order), {
    onSuccess: (result) => ({ isDone: true, text: JSON.stringify(result ?? null) }),
    onFailure: ({ detail }) => ({ isDone: false, text: detail })
  })
