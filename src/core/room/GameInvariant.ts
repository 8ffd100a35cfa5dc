/** Checks what a game says must always hold of its state. */
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import { isOn } from "./Match.ts"
import { phaseOf } from "./Phase.ts"
import type { AnyRules } from "./Rules.ts"

/** Throws if the invariant does not hold. Between matches there is no game for it to describe. */
export const checkInvariant = (rules: Pick<AnyRules, "invariant">, state: RoomState): void => {
  const { game, match, seats } = state
  if (rules.invariant === undefined || !phaseOf(state).isOpen || (match !== null && !isOn(match))) return
  const playing = seats.map(({ seat }) => seat).filter((seat) => match?.players.includes(seat) ?? true)
  const verdict = rules.invariant(game, playing)
  if (verdict === false) throw new Error("The invariant does not hold.")
  if (typeof verdict === "string") throw new Error(verdict)
}
