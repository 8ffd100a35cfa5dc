/** Gives a room that changes its rules a new generator. */
import type { RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import type { RoomSecret } from "../../../protocol/Ids.ts"
import type { Envelope } from "../../../protocol/RuleEnvelope.ts"
import { hasSecrets } from "../../../protocol/View.ts"
import { derive, forTest } from "../../data/SecretRandom.ts"
import type { AnyRules } from "../Rules.ts"

type Rules = Pick<AnyRules, "hasSecrets" | "PrivateView">

/** No match uses this stream, so the old version's draws reveal nothing about the new ones. */
export const generatorFor = ({ secret, seed, seq }: RoomState): Envelope["random"] =>
  secret === undefined ? forTest(seed ^ seq) : derive(secret, ~seq >>> 0)

/**
 * Whether the rules promise unpredictable draws, but players can work out the room's generator. It has either come from
 * the public seed, or been sent to them by rules with `prediction`, which leave their `facts` in the envelope.
 */
export const needsSecret = (rules: Rules, { game, secret }: RoomState): boolean =>
  hasSecrets(rules) && (secret === undefined || (game as Envelope).facts !== undefined)

/** The room with a new secret and generator, if it needs them. Other nodes can get them only from the log. */
export const withSecret = (rules: Rules, old: RoomState, newSecret: () => RoomSecret): RoomState => {
  if (!needsSecret(rules, old)) return old
  const room = { ...old, secret: newSecret() }
  const { facts: _, ...envelope } = old.game as Envelope
  return { ...room, game: { ...envelope, random: generatorFor(room) } }
}
