/** `OwnRooms` on a gateway. Any runner can read the storage's listings, but only its owner knows a room without one. */
import { Effect, Random, Schedule } from "effect"
import { pageOfOwnRooms } from "../../protocol/OwnRoomOrder.ts"
import type { OwnRoomsService } from "../../services/clients/OwnRooms.ts"
import { PlacementError } from "../../services/cluster/RoomPlacement.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { KnownRegistry } from "../cluster/KnownRegistry.ts"
import type { Post } from "../cluster/Post.ts"
import { membersOf } from "../cluster/Ring.ts"
import * as RoomCalling from "../cluster/RoomCalling.ts"
import { retry } from "../queues/Retry.ts"

const unanswered = (detail = "The servers cannot list rooms right now. Try again.") =>
  new PlacementError({ reason: "away", detail })

const retryEveryMs = 250
/** Runners may be starting or failing over. This ends before a client's usual timeout, so that it learns the reason. */
const retries = Schedule.upTo(Schedule.spaced(retryEveryMs), 10_000)

export const make = Effect.fnUntraced(function*(group: string, post: Post, awaitsHandover: () => boolean) {
  const [game, known, call] = yield* Effect.all([CurrentGame, KnownRegistry, RoomCalling.make])
  const handover = Effect.repeat(Effect.void, { while: awaitsHandover, schedule: Schedule.spaced(retryEveryMs) })
  return {
    of: Effect.fnUntraced(function*(accountId, after) {
      const all = membersOf(known.now, group).map(({ peerId }) => peerId)
      const asked = game.lifetime === undefined
        ? all
        : [...yield* Random.shuffle(all.filter((runner) => post.health.get(runner) === "up"))].slice(0, 1)
      if (asked.length === 0) return yield* unanswered()
      const answers = yield* Effect.forEach(
        asked,
        (runner) =>
          Effect.flatMap(
            call(runner, { _tag: "own", accountId, ...after && { after } }),
            (answer) =>
              answer._tag === "own"
                ? Effect.succeed(answer.rooms)
                : unanswered(answer._tag === "refused" ? answer.detail : undefined)
          ),
        { concurrency: "unbounded" }
      )
      const byName = new Map(answers.flat().map((one) => [one.room, one]))
      return pageOfOwnRooms(byName.values(), after)
    }, (asking) => Effect.zipRight(handover, retry(asking, retries)))
  } satisfies OwnRoomsService
})
