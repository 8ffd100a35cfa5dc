/**
 * The game that the Vite plugin gives a page: its settings and schemas as data, without its rules (see
 * `tools/vite/GameDescription.ts`). It loads the rules only if the page runs them.
 */
import { describedViewCodec, type DescribedViews } from "../../core/client/session/DescribedViews.ts"
import type { ProblemOf } from "../../core/data/NormalForm.ts"
import { type ClientTools, type Loading, withTools } from "../../games/ClientTools.ts"
import type { AnyGame } from "../../games/Game.ts"
import { faultIn, type Node } from "../../protocol/described/Description.ts"

/** How a page gets the parts of a game that are not its members. */
export type Parts =
  /** The page runs no rules, or with `loadRules` only `predictMoves`. */
  | { readonly views: DescribedViews; readonly loadRules?: () => Promise<AnyGame> }
  /** The page needs the rules to read a view. */
  | { readonly views?: undefined; readonly loadRules: () => Promise<AnyGame> }

const problemsBy = ({ ast }: { readonly ast: unknown }): ProblemOf => (value) => {
  const fault = faultIn(ast as Node, value, true)
  return fault === null ? null : `${fault.slice(1) || "the value"} is missing, unexpected or invalid`
}

/** Stands for a function of the game. @internal */
export const absentRule = (name: string) => (): never => {
  throw new TypeError(
    `This page has only a description of the game, without ${name}. Import the game where you call it, or set the Vite `
      + "plugin's option rulesInPage."
  )
}

/** Each of the `members` that is a schema has a description as its `ast`. @internal */
export const describedGame = (members: AnyGame, { loadRules, views }: Parts): AnyGame => {
  const equipped = (smoothing: ClientTools["smoothing"]): AnyGame =>
    withTools(members, {
      // A game without `views` is replaced by its rules before any view is read.
      viewCodec: () => describedViewCodec(views!, members),
      problemsBy,
      smoothing,
      rules: null,
      load
    })
  const load = (isSmoothed: boolean): Loading =>
    views === undefined ? { required: loadRules(), optional: null } : {
      required: isSmoothed ? import("../../core/client/smoothing/SmoothingTools.ts").then(equipped) : null,
      optional: loadRules?.() ?? null
    }
  return equipped(null)
}
