/** Finds the rules that can apply what a game has logged while it was written with `define`. */
import { isEnvelope } from "../core/room/context/OwnState.ts"
import type { RecordedGame } from "../core/room/Recorded.ts"
import type { AnyGame } from "../games/Game.ts"
import { isDefined } from "../games/Given.ts"
import type { RoomSnapshot as RoomState } from "../protocol/Event.ts"
import { isReader, migratedBy, readerOf } from "./DefinedRules.ts"

export { isDefined, isReader, migratedBy, readerOf }

const formersOf = (game: object): ReadonlyArray<AnyGame> =>
  (game as Partial<AnyGame>).definition?.formerRules?.map(readerOf) ?? []

/** The rules from `define` of this version: the game itself, or one of its `formerRules`. Null if it has none. */
export const formerRulesOf = (game: RecordedGame, version: number): AnyGame | null =>
  (isReader(game) ? [game as AnyGame] : formersOf(game)).find((one) => one.version === version) ?? null

/** The games, each after its `formerRules`. */
export const withFormerRules = (games: ReadonlyArray<AnyGame>): ReadonlyArray<AnyGame> =>
  games.flatMap((game) => [...formersOf(game), game])

/** The rules that can apply the events after this stored state. Null if those are from `define`, and the game lacks them. */
export const writerOf = (game: RecordedGame, state: RoomState, version = state.rules?.version): RecordedGame | null =>
  isEnvelope(state.game) ? game : formerRulesOf(game, version ?? game.version)

/** What an operator can do about events that no rules can apply. It is a sentence without its full stop. */
export const formerRulesAdvice = (version: number): string =>
  `Add the rules of version ${version}, as they were written with define(), to the game's formerRules`
