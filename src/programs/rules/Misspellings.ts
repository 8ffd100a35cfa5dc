/** Finds members of a game that `define` ignores, although they look like one that it knows. */
import { distance } from "fastest-levenshtein"
import type { AnyGame } from "../../games/Game.ts"

/** The members that a game may lack, so that nothing else would report a misspelling. */
const optional: ReadonlyArray<keyof AnyGame> = [
  "AccountData",
  "Action",
  "actionBytesMax",
  "ahead",
  "Answer",
  "away",
  "back",
  "bot",
  "Effect",
  "Event",
  "lifetime",
  "match",
  "migrations",
  "onAction",
  "onAnswer",
  "onDeadline",
  "onLobbyAction",
  "onSpectatorAction",
  "onWake",
  "predict",
  "predictAction",
  "prediction",
  "prepare",
  "PrivateView",
  "privateView",
  "View"
]

const isClose = (given: string, known: string): boolean =>
  distance(given.toLowerCase(), known.toLowerCase()) <= Math.floor(known.length / 5)

/** One sentence for each. A game may carry members of its own, so these are warnings. */
export const misspellings = (game: AnyGame): ReadonlyArray<string> =>
  Object.keys(game).filter((given) => given !== "view" && !optional.includes(given as keyof AnyGame)).flatMap(
    (given) => {
      const known = optional.find((name) => game[name] === undefined && isClose(given, name))
      return known === undefined ? [] : [`"${given}" is ignored. Did you mean "${known}"?`]
    }
  )
