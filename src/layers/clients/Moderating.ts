/** Sends a moderator's actions to the host, repeating each until the room's state shows it. */
import { Duration, Effect } from "effect"
import * as Boundary from "../../core/host/sequencer/Boundary.ts"
import * as Moderation from "../../core/room/Moderation.ts"
import type { TokenHash } from "../../protocol/Ids.ts"
import { type Client, ModerationError } from "../../services/clients/GameClient.ts"
import type { GameServer } from "../../services/GameServer.ts"
import type { Replica } from "../../services/host/Replica.ts"

/** How long to keep trying, in case there is no host or it is unreachable. */
const withinMs = 5_000

/** `moderator` is the hash of this node's moderator token. `repeatMs` is the cluster's base retry interval. */
export const make = (
  replica: Pick<Replica["Type"], "state">,
  server: Pick<GameServer["Type"], "submit">,
  moderator: TokenHash | null,
  repeatMs: number
): Client["moderate"] =>
  Effect.fnUntraced(
    function*(room, given) {
      const measure = given._tag === "rename" ? { ...given, name: Boundary.playerName(given.name) } : given
      let state = yield* replica.state(room)
      if (state === null) return yield* new ModerationError({ detail: "This room no longer exists." })
      if (moderator === null || state.moderation?.moderator !== moderator) {
        return yield* new ModerationError({
          detail: "Only the person who started this game can do that, on their own machine."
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
      onTimeout: () =>
        new ModerationError({ detail: "There is no host at the moment, or the player has left. Try again." })
    })
  )
