/** The operator's routes of a Node process that also make sense in a tab. */
import { Effect, Schema } from "effect"
import type { Answer, Order } from "../client/tab/Messages.ts"
import { PartyLinks } from "../layers/tab/PartyLinks.ts"
import { TabRecordings } from "../layers/tab/TabRecordings.ts"
import { RoomId } from "../protocol/Ids.ts"
import { Measure } from "../protocol/Moderation.ts"
import { ClusterMembers } from "../services/ClusterMembers.ts"
import { Election } from "../services/Election.ts"
import { GameClient } from "../services/GameClient.ts"
import { Replica } from "../services/Replica.ts"

type Needs = ClusterMembers | Election | GameClient | PartyLinks | Replica | TabRecordings

const readModeration = Schema.decode(Schema.parseJson(Schema.Struct({ room: RoomId, measure: Measure })))

const readRecordingRequest = Schema.decode(
  Schema.parseJson(Schema.Struct({ room: RoomId, key: Schema.optional(Schema.String) }))
)

const recordings = Effect.fnUntraced(function*(body: string, wanted: "file" | "list") {
  const { key, room } = yield* Effect.mapError(readRecordingRequest(body), () => ({ detail: "Invalid room or key." }))
  const { file, list } = yield* TabRecordings
  if (wanted === "list") return list(room)
  const found = file(room, key)
  return typeof found === "string" ? yield* Effect.fail({ detail: found }) : found.file
})

/** Removes a node and frees its seats. They stay reserved if another node moderates their rooms. */
const removePlayer = Effect.fnUntraced(function*(id: string) {
  const [client, members, replica] = yield* Effect.all([GameClient, ClusterMembers, Replica])
  yield* members.remove(id)
  for (const { room, seats } of yield* replica.rooms) {
    for (const { seat } of seats.filter(({ node }) => node === id)) {
      yield* Effect.ignore(client.moderate(room, { _tag: "remove", seat }))
    }
  }
})

const route = ({ body, path }: Order): Effect.Effect<unknown, { readonly detail: string }, Needs> => {
  const [name, query] = path.split("?")
  switch (name) {
    case "api/recover":
      return Effect.filterOrFail(
        Effect.flatMap(Election, ({ recover }) => recover),
        (isUnderWay) => isUnderWay,
        () => ({ detail: "The game is not waiting for any tab." })
      )
    case "api/moderate":
      return Effect.flatMap(
        Effect.mapError(readModeration(body), () => ({ detail: "Invalid moderation request." })),
        ({ measure, room }) => Effect.flatMap(GameClient, ({ moderate }) => moderate(room, measure))
      )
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
      return Effect.flatMap(PartyLinks, ({ move }) => move(body))
    case "api/recordings":
      return recordings(body, "list")
    case "api/recording":
      return recordings(body, "file")
    default:
      return Effect.fail({ detail: "A node in a tab cannot do that." })
  }
}

export const carryOut = (order: Order): Effect.Effect<Answer, never, Needs> =>
  Effect.match(route(order), {
    onSuccess: (result) => ({ isDone: true, text: JSON.stringify(result ?? null) }),
    onFailure: ({ detail }) => ({ isDone: false, text: detail })
  })
