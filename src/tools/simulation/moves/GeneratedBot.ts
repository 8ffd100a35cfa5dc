/** A player for games that define no bot. */
import { source } from "../../../core/data/Random.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { Values } from "./Values.ts"

const inputsPerSecond = 5
const actionsPerSecond = 2

/** The names of the schemas whose filters no random value passes. */
export const strictSchemasOf = (game: AnyGame): ReadonlyArray<string> => {
  const values = new Values(game)
  const random = source(1)
  return ([["Input", "input"], ["Action", "action"]] as const)
    .filter(([name, kind]) => game[name] && Array.from({ length: 20 }).every(() => values[kind](random) === undefined))
    .map(([name]) => name)
}

/** The same game if it has a bot. Otherwise it gets one that draws its inputs and actions from the schemas. */
export const withBot = (game: AnyGame): AnyGame => {
  if (game.bot !== undefined) return game
  const values = new Values(game)
  return {
    ...game,
    bot: ({ privateView, random, view }) => ({
      input: random() * game.tickRate < inputsPerSecond ? values.input(random, [privateView, view]) ?? null : null,
      action: random() * game.tickRate < actionsPerSecond ? values.action(random, [privateView, view]) : undefined
    })
  }
}
