/** Finds members of a game that `define` ignores, and the ones that they may stand for. */
import { distance } from "fastest-levenshtein"
import { isSame } from "../core/data/Same.ts"
import type { AnyGame, MatchRules } from "./Contract.ts"
import { defaults } from "./Defaults.ts"
import { lettersOf } from "./form/Spelling.ts"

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
  "invariant",
  "lifetime",
  "match",
  "migrations",
  "onAction",
  "onAnswer",
  "onCommand",
  "onDeadline",
  "onErase",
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

const isClose = (given: string, name: string): boolean =>
  distance(given.toLowerCase(), name.toLowerCase()) <= Math.floor(name.length / 5)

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
    const likely = paths.find((path) => {
      const name = path.split(".").at(-1)!
      return isClose(given, name) && (name === given || Reflect.get(object, name) === undefined)
    })
    return likely === undefined ? [] : [`"${prefix}${given}" is ignored. Did you mean "${likely}"?`]
  })

/** Members that look like one for which the default is in use. */
const replacedByDefaults = (game: AnyGame): ReadonlyArray<string> =>
  Object.entries(defaults).filter(([name, value]) => isSame(Reflect.get(game, name), value))
    .flatMap(([name]) =>
      Object.keys(game)
        .filter((given) => given !== name && given !== "View")
        .filter((given) => isClose(given, name) || lettersOf(given) === lettersOf(name))
        .map((given) => `"${given}" is ignored. Did you mean "${name}"?`)
    )

const known: ReadonlySet<string> = new Set([
  ...optional,
  ...Object.keys(defaults),
  ...["context", "hasSecrets", "initial", "State", "summary", "Summary"] satisfies ReadonlyArray<keyof AnyGame>
])

/** Members of `game` and of other libraries. */
const counterparts: Readonly<Record<string, keyof AnyGame>> = {
  moves: "onAction",
  players: "seats",
  playerView: "privateView",
  setup: "initial",
  timers: "onDeadline"
}

const unknownMembers = (game: AnyGame): ReadonlyArray<string> => {
  const close = [...ignored(game, "", [...optional, ...nested]), ...replacedByDefaults(game)]
  const others = Object.keys(game).filter((name) =>
    !known.has(name) && !close.some((one) => one.startsWith(`"${name}"`))
  )
  const adviceOn = (name: string): string =>
    Object.hasOwn(counterparts, name) ? ` Did you mean "${counterparts[name]}"?` : ""
  return [...close, ...others.map((name) => `"${name}" is ignored.${adviceOn(name)}`)]
}

/** One sentence for each. A released game may carry members of its own, so these are warnings. `game` refuses them itself. */
export const misspellings = (game: AnyGame): ReadonlyArray<string> =>
  game.context !== undefined ? [] : [
    ...unknownMembers(game),
    ...ignored(game.match ?? {}, "match.", nested),
    ...game.predict as unknown === true ? [`"predict" must be a function. Did you mean "prediction"?`] : [],
    ...typeof game.summary === "function" && game.Summary === undefined
      ? [`"summary" is ignored without a "Summary" schema.`]
      : [],
    ...game.match !== undefined && typeof game.match.absence !== "function"
      ? [`"match.absence" must be a function, such as () => "forfeit".`]
      : []
  ]
