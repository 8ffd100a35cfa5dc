/** All that a light client's node knows of its game. It is plain data, so the rules can load later, with the engine. */
import { rulesOf } from "../core/host/RulesId.ts"
import type { RulesId } from "../protocol/RulesId.ts"
import type { AnyGame } from "./Game.ts"

export interface GameIdentity extends Pick<AnyGame, "name" | "ordering"> {
  readonly undoVersion?: number | undefined
  readonly rules: RulesId
}

export const identityOf = (game: AnyGame): GameIdentity => {
  const { name, ordering, undoVersion } = game
  return { name, ordering, undoVersion, rules: rulesOf(game) }
}
