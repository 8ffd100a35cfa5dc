/** Checks that a value which a user passes as a game is one. */
import { isObject } from "../protocol/Records.ts"
import type { AnyGame } from "./Game.ts"

/** Marks the result of `define`. A registered symbol, because a game's bundle may contain its own copy of this module. */
export const definedKey: unique symbol = Symbol.for("hostless/Defined")

export const isGame = (value: unknown): value is AnyGame =>
  isObject(value) && typeof Reflect.get(value, "run") === "function" && "definition" in value

/** Whether these are rules of 0.6.0 or earlier, which can only read what they have stored. */
export const isDefined = (value: unknown): value is { readonly name: string } => isObject(value) && definedKey in value

export const definedProblem = ({ name }: { readonly name: string }): string =>
  `The game "${name}" is written with define(), which hostless 0.7.0 no longer runs. Rewrite it with game(), as `
  + `node_modules/hostless/docs/define.md shows. Its stored matches then continue.`

/** Why `caller` cannot use this value as its game, or null. */
export const gameProblem = (caller: string, value: unknown): string | null =>
  isGame(value) ? null : isDefined(value) ? definedProblem(value) : `${caller} needs a game, which game() returns.`

/** @throws TypeError if these are rules from `define`. */
export const refuseDefined = (game: AnyGame): void => {
  if (isDefined(game)) throw new TypeError(definedProblem(game))
}
