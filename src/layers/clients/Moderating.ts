/** How the people at a node who are in charge have their way: said to whoever hosts until the log shows it. */
import { Duration, Effect } from "effect"
import * as Moderation from "../../core/Moderation.ts"
import type { TokenHash } from "../../protocol/Ids.ts"
import { type Client, ModerationError } from "../../services/GameClient.ts"
import type { GameServer } from "../../services/GameServer.ts"
import type { Replica } from "../../services/Replica.ts"

/** Nobody hosts, or who hosts does not hear it. */
const withinMs = 5_000

/** `moderator`: by which this node's people are in charge. `repeatMs`: how often a message is said again. */
export const make = (
  replica: Pick<Replica["Type"], "state">,
  server: Pick<GameServer["Type"], "submit">,
  moderator: TokenHash | null,
  repeatMs: number
): Client["moderate"] =>
  Effect.fnUntraced(
    function*(room, measure) {
      let state = yield* replica.state(room)
      if (state === null) return yield* new ModerationError({ detail: "This room is not there any more." })
      if (moderator === null || state.moderation?.moderator !== moderator) {
        return yield* new ModerationError({
          detail: "That is for who began this game to decide, at their own machine."
        })
      }
      while (state !== null && !Moderation.holds(state, measure)) {
        yield* server.submit((reign) => ({ _tag: "moderate", reign, room, moderator, measure }))
        yield* Effect.sleep(Duration.millis(repeatMs / 4))
        state = yield* replica.state(room)
      }
    },
    Effect.timeoutFail({
      duration: Duration.millis(withinMs),
      onTimeout: () => new ModerationError({ detail: "Nobody hosts just now, or the player is gone: try again." })
    })
  )
