/** Checks the options of `attach`, and completes them from the environment. Errors never quote a value, which may be secret. */
import { Either, Predicate, Schema } from "effect"
import { readFileSync } from "node:fs"
import { decodeText } from "../../core/data/text/TextFile.ts"
import { tidy } from "../../core/data/text/Typed.ts"
import { further } from "../../core/network/admission/Allowances.ts"
import { playProblem } from "../../core/room/Playable.ts"
import type { AnyGame } from "../../games/Game.ts"
import { definedProblem, isDefined, isGame } from "../../games/Given.ts"
import * as Proxies from "../../layers/http/Proxies.ts"
import { outsideOf } from "../../layers/network/sockets/RequestChecks.ts"
import { hooksProblem } from "../../layers/node/StartChecks.ts"
import * as StorageAddress from "../../layers/server/storage/StorageAddress.ts"
import { Name } from "../../protocol/Ids.ts"
import * as Invitation from "../../protocol/Invitation.ts"
import { shardedRoomsMax } from "../../protocol/Limits.ts"
import { SignIns } from "../../protocol/Stores.ts"
import { defineServer, type ServerHooks } from "../../services/backend/ServerHooks.ts"
import { usual } from "../../services/clients/AddressLimits.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import type { AttachOptions } from "./AttachOptions.ts"
import { inOwnTerms } from "./Messages.ts"

export interface Settings extends Omit<AttachOptions, "hooks" | "invitation" | "storage"> {
  readonly hooks: ServerHooks | undefined
  readonly path: string
  readonly cluster: string
  readonly storage: StorageAddress.Storage
  readonly invitation: Invitation.Invitation | undefined
  /** The public URL, including `path`. */
  readonly origin: string | undefined
  readonly originAliases: ReadonlyArray<string>
}

type Test = (value: unknown) => boolean
type Check = readonly [expected: string, test: Test]

const textThat = (test: (text: string) => unknown): Test => (value) => typeof value === "string" && Boolean(test(value))
const listOf = (test: Test): Test => (value) => Array.isArray(value) && value.every(test)
const between = (min: number, max: number): Test => Schema.is(Schema.Int.pipe(Schema.between(min, max)))
const integer = (min: number, max: number): Check => [`an integer from ${min} to ${max}`, between(min, max)]
const anyText: Check = ["a text that is not empty", textThat(Boolean)]
const shortName: Check = ["1 to 48 printable characters", Schema.is(Name)]
const quotas = Object.keys({ ...usual, ...further })

const checks: Readonly<Record<keyof AttachOptions, Check>> = {
  game: ["the result of game()", (value) => isGame(value) || isDefined(value)],
  hooks: [
    "a plain object of hooks, such as onAuth",
    (value) => Predicate.isRecord(value) && value.constructor === Object
  ],
  path: ["a path such as /game", textThat((text) => /^(?:\/[\w@~-][\w@~.-]*)+\/?$/.test(text))],
  storage: [
    "embedded or postgres://USER:PASSWORD@HOST:PORT/DATABASE",
    textThat(StorageAddress.parse)
  ],
  dataDir: anyText,
  cluster: shortName,
  name: shortName,
  key: ["32 hexadecimal digits, as from \"openssl rand -hex 16\"", textThat((text) => /^[0-9a-f]{32}$/i.test(text))],
  origin: ["a URL such as https://game.example, or several", (value) => [value].flat().every(textThat(outsideOf))],
  allowOrigins: ["an array of origins", listOf(Predicate.isString)],
  proxies: ["an array of addresses or ranges, such as 10.0.0.0/8", listOf(textThat(Proxies.rangeOf))],
  proxyHops: integer(1, Proxies.hopsMax),
  proxyHeader: ["the name of a header with one address, such as X-Real-IP", textThat(Proxies.isHeaderName)],
  operatorToken: anyText,
  backendToken: anyText,
  ip: anyText,
  linkPort: integer(1, 65_535),
  advertise: anyText,
  invitation: ["an invitation (h1-…)", textThat((text) => Either.isRight(Invitation.parse(text)))],
  perAddress: [
    `an object with numbers from 1 to 10000 for any of ${quotas.join(", ")}`,
    (value) =>
      Predicate.isRecord(value) &&
      Object.entries(value).every(([name, count]) => quotas.includes(name) && between(1, 10_000)(count))
  ],
  roomsMax: integer(1, shardedRoomsMax),
  screensMax: integer(1, 65_536),
  journalSync: ["\"100ms\", \"actions\" or \"ack\"", Schema.is(Schema.Literal("100ms", "actions", "ack"))],
  newGame: ["the game's name", textThat(Boolean)],
  without: ["a list of \"guests\", \"onAuth\" or both", Schema.is(SignIns)],
  undoVersion: ["a version of the game", Number.isSafeInteger],
  stopDelayMs: integer(0, 600_000),
  log: ["a function", Predicate.isFunction]
}

const textIn = (variable: string): string | undefined => tidy(process.env[variable] ?? "") || undefined
const listIn = (variable: string): unknown => textIn(variable)?.split(",").map(tidy).filter(Boolean)
const numberIn = (variable: string): unknown => textIn(variable) && Number(textIn(variable))

const secretIn = (variable: string): string | undefined => {
  const file = textIn(`${variable}_FILE`)
  if (file === undefined) return textIn(variable)
  if (textIn(variable) === undefined) return decodeText(readFileSync(file), file).trim()
  throw new TypeError(`Both ${variable} and ${variable}_FILE are set. Remove one of them.`)
}

const variables: { readonly [name in keyof AttachOptions]?: readonly [string, (variable: string) => unknown] } = {
  storage: ["GAME_STORAGE", textIn],
  key: ["GAME_KEY", textIn],
  origin: ["GAME_ORIGIN", listIn],
  proxies: ["GAME_PROXY_IP", listIn],
  proxyHops: ["GAME_PROXY_HOPS", numberIn],
  proxyHeader: ["GAME_PROXY_HEADER", textIn],
  operatorToken: ["GAME_OPERATOR_TOKEN", secretIn],
  backendToken: ["GAME_BACKEND_TOKEN", secretIn],
  ip: ["GAME_IP", textIn],
  advertise: ["GAME_ADVERTISE", textIn],
  invitation: ["GAME_JOIN", secretIn],
  stopDelayMs: ["GAME_STOP_DELAY_MS", numberIn]
}

/** An unknown option is an error, because a misplaced `onAuth` would admit everybody. */
const completed = (given: Readonly<Record<string, unknown>>): AttachOptions => {
  const names = Object.keys(checks) as ReadonlyArray<keyof AttachOptions>
  const unknown = Object.keys(given).find((name) => !Object.hasOwn(checks, name))
  if (unknown !== undefined) {
    const advice = /^on[A-Z]/.test(unknown) ? "Put hooks into the option hooks" : `Its options are ${names.join(", ")}`
    throw new TypeError(`attach has no option ${unknown}. ${advice}.`)
  }
  // A missing import or variable must not switch sign-in off.
  if (Object.hasOwn(given, "hooks") && given["hooks"] == null) {
    throw new TypeError(`The option hooks is ${given["hooks"]}. Omit it to admit everybody.`)
  }
  return Object.fromEntries(names.map((name) => {
    const [expected, test] = checks[name]
    const [variable, read] = variables[name] ?? []
    const value = given[name] ?? read?.(variable!)
    if ((value === undefined && name !== "game") || test(value)) return [name, value]
    throw new TypeError(`The option ${name}${variable === undefined ? "" : ` (or ${variable})`} takes ${expected}.`)
  })) as unknown as AttachOptions
}

const problemOf = ({ dataDir, game, hooks = {}, storage, undoVersion }: Settings): string | null => {
  if (storage === "embedded" && dataDir === undefined) {
    return "Set the option storage (or GAME_STORAGE) to a PostgreSQL address, or dataDir for the embedded storage."
  }
  if (undoVersion !== undefined && undoVersion <= game.version) {
    return `undoVersion takes a newer version than this game's, which is ${game.version}. Remove it after the undo.`
  }
  if ("onAuth" in game) return `onAuth would never run in the rules of ${game.name}. Move it to the option hooks.`
  return hooksProblem(game, hooks)
}

/** @throws TypeError if an option is wrong. */
export const settingsOf = <G extends AnyGame>(given: AttachOptions<G>): Settings => {
  const options = completed({ ...given })
  const path = options.path?.replace(/\/$/, "") ?? "/hostless"
  const [origin, ...originAliases] = [options.origin ?? []].flat().map((text) => {
    const { href, pathname } = outsideOf(text)!
    return pathname.endsWith(`${path}/`) ? href : `${href}${path.slice(1)}/`
  })
  if (isDefined(options.game)) throw new TypeError(definedProblem(options.game))
  const unplayable = playProblem(options.game)
  if (unplayable !== null) throw new TypeError(unplayable)
  const settings: Settings = {
    ...options,
    hooks: options.hooks && defineServer(options.hooks),
    path,
    origin,
    originAliases,
    cluster: options.cluster ?? ClusterConfig.defaults.cluster,
    key: options.key?.toLowerCase(),
    storage: StorageAddress.parse(options.storage ?? "embedded")!,
    invitation: options.invitation === undefined ? undefined : Either.getOrThrow(Invitation.parse(options.invitation))
  }
  const problem = problemOf(settings)
  if (problem !== null) throw new TypeError(inOwnTerms(problem))
  return settings
}
