/** Finds members of a game that `define` ignores, although they look like one that it knows. */
import { distance } from "fastest-levenshtein"
import { isDeepStrictEqual } from "node:util"
import type { AnyGame, MatchRules } from "../../games/Contract.ts"
import { defaults } from "../../games/Defaults.ts"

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
  "Command",
  "Effect",
  "Event",
  "lifetime",
  "match",
  "migrations",
  "onAction",
  "onAnswer",
  "onCommand",
  "onDeadline",
  "onLobbyAction",
  "onSpectatorAction",
  "onSignIn",
  "onWake",
  "predict",
  "predictAction",
  "prediction",
  "predictPrivate",
  "prepare",
  "PrivateView",
  "privateView",
  "startsAfreshAt",
  "undoVersion",
  "View"
]

const isClose = (given: string, known: string): boolean =>
  distance(given.toLowerCase(), known.toLowerCase()) <= Math.floor(known.length / 5)

const optionalInMatch: ReadonlyArray<keyof MatchRules> = [
  "internetDefaults",
  "lateJoin",
  "pauseAllowanceMs",
  "pauseWhenAway"
]

/** Options that belong inside a member of the game. */
const nested: ReadonlyArray<string> = [
  ...optionalInMatch.map((name) => `match.${name}`),
  "prediction.inputDelayTicks",
  "prediction.publicActions"
]

/** `paths` are what the object's members may stand for. Its own are at `prefix`. */
const ignored = (object: object, prefix: string, paths: ReadonlyArray<string>): ReadonlyArray<string> =>
  Object.keys(object).filter((given) => given !== "view" && !paths.includes(prefix + given)).flatMap((given) => {
    const known = paths.find((path) => {
      const name = path.split(".").at(-1)!
      return isClose(given, name) && (name === given || Reflect.get(object, name) === undefined)
    })
    return known === undefined ? [] : [`"${prefix}${given}" is ignored. Did you mean "${known}"?`]
  })

/** Makes `onJoin`, `joins` and `jion` equal to `join`, which is too short for an edit distance. */
const lettersOf = (name: string): string => name.toLowerCase().replace(/^on|s$/g, "").split("").sort().join("")

/** Members that look like one for which the default is in use. */
const replacedByDefaults = (game: AnyGame): ReadonlyArray<string> =>
  Object.entries(defaults).filter(([name, value]) => isDeepStrictEqual(Reflect.get(game, name), value))
    .flatMap(([name]) =>
      Object.keys(game)
        .filter((given) => given !== name && given !== "View")
        .filter((given) => isClose(given, name) || lettersOf(given) === lettersOf(name))
        .map((given) => `"${given}" is ignored. Did you mean "${name}"?`)
    )

/** One sentence for each. A game may carry members of its own, so these are warnings. */
export const misspellings = (game: AnyGame): ReadonlyArray<string> => [
  ...ignored(game, "", [...optional, ...nested]),
  ...replacedByDefaults(game),
  ...ignored(game.match ?? {}, "match.", nested),
  ...game.predict as unknown === true ? [`"predict" must be a function. Did you mean "prediction"?`] : [],
  ...typeof game.summary === "function" && game.Summary === undefined
    ? [`"summary" is ignored without a "Summary" schema.`]
    : [],
  ...game.match !== undefined && typeof game.match.absence !== "function"
    ? [`"match.absence" must be a function, such as () => "forfeit".`]
    : []
]
