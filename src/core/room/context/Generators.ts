/** Gives a room that changes its rules a new generator. */
import type { RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import type { Envelope } from "../../../protocol/RuleEnvelope.ts"
import { derive, forTest } from "../../data/SecretRandom.ts"
import { digest } from "../SeatTokens.ts"

/** Every node must get the same secret for a room that was opened without one, so it comes from what only nodes know. */
export const secretFor = ({ nonces, outbox, seats, seed }: RoomState): NonNullable<RoomState["secret"]> =>
  digest(JSON.stringify([seed, outbox?.salt, nonces, seats.map(({ current, tokenHash }) => [tokenHash, current])]))
    .slice(0, 32)

/** No match uses this stream, so the old version's draws reveal nothing about the new ones. */
export const generatorFor = ({ secret, seed, seq }: RoomState): Envelope["random"] =>
  secret === undefined ? forTest(seed ^ seq) : derive(secret, ~seq >>> 0)
