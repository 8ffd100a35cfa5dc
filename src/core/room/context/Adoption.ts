/** Prepares a room for the migrations of a game with a context. Its earlier versions may have had none. */
import type { RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import { emptyEnvelope, type Envelope } from "../../../protocol/RuleEnvelope.ts"
import { stateKey } from "../../../protocol/StateKey.ts"
import { derive, forTest } from "../../data/SecretRandom.ts"
import { digest } from "../SeatTokens.ts"
import { isEnvelope } from "./OwnState.ts"
import { timersIn } from "./RoomFacts.ts"

/** Every node must get the same secret for a room that was opened without one, so it comes from what only nodes know. */
export const secretFor = ({ nonces, outbox, seats, seed }: RoomState): NonNullable<RoomState["secret"]> =>
  digest(JSON.stringify([seed, outbox?.salt, nonces, seats.map(({ current, tokenHash }) => [tokenHash, current])]))
    .slice(0, 32)

/** No match uses this stream, so the old version's draws reveal nothing about the new ones. */
const generatorOf = ({ secret, seed, seq }: RoomState): Envelope["random"] =>
  secret === undefined ? forTest(seed ^ seq) : derive(secret, ~seq >>> 0)

/**
 * The room's game as an envelope. The deadline of a game without a context becomes a timer named `deadline`. The generator is
 * replaced, because clients have seen it if the old version had `prediction`, and will see it if the new one has.
 */
export const enveloped = (room: RoomState): Envelope => {
  const { game, match, seats, time } = room
  if (isEnvelope(game)) {
    const { facts: _, ...kept } = game
    return { ...kept, random: generatorOf(room), timers: timersIn(room) }
  }
  const atMs = time?.deadlineMs ?? null
  return {
    ...emptyEnvelope(generatorOf(room), null),
    [stateKey]: match?.round === 0 ? null : game,
    seats: match === null
      ? seats.map(({ seat }) => seat).sort((a, b) => a - b)
      : match.stage === "starting"
      ? []
      : match.players,
    timers: atMs === null ? [] : [{ name: "deadline", key: null, atMs }]
  }
}
