/** Checks the parts of a game's contract that types cannot express. */
import { Either, ParseResult, Predicate, Schema, SchemaAST } from "effect"
import { actionBytesCeiling } from "../core/data/ClientValues.ts"
import { kindOf, type NotPlain, statePath } from "../core/data/Plain.ts"
import type { SecretRandom } from "../core/data/SecretRandom.ts"
import { isContainer, own } from "../core/data/StateHash.ts"
import { commandsOf, normalised, stateOf } from "../core/room/Commands.ts"
import * as Pauses from "../core/room/Pauses.ts"
import { keepsTime, spanMaxMs } from "../core/room/RoomTime.ts"
import { hasSecrets } from "../core/room/Secrets.ts"
import type { AnyGame, PredictionOptions } from "./Contract.ts"
import { defaults } from "./Defaults.ts"
import { schemaMistake } from "./StandardSchemas.ts"

// -------------------------------------------------------------------- schemas that require more than plain data

// Finds fields that a `State` schema requires to be something other than plain data. No node could ever accept a
// snapshot of such a game. Fields that can be absent, empty or plain are left to the checks of the running state.

const within = (key: string | number, ast: SchemaAST.AST, sample: unknown): NotPlain | null => {
  const found = find(ast, isContainer(sample) ? own(sample, String(key)) : undefined)
  return found && { ...found, path: [key, ...found.path] }
}

/** A declaration is an opaque predicate, so it is asked whether it accepts the sample without its class. */
const declared = (ast: SchemaAST.Declaration, sample: unknown): string | null =>
  isContainer(sample) && !Schema.is(Schema.make(ast))({ ...sample }) ? kindOf(sample) : null

const find = (ast: SchemaAST.AST, sample: unknown): NotPlain | null => {
  const here = (what: string | null): NotPlain | null => what === null ? null : { path: [], what }
  switch (ast._tag) {
    case "BigIntKeyword":
      return here("a bigint")
    case "SymbolKeyword":
    case "UniqueSymbol":
      return here("a symbol")
    case "UndefinedKeyword":
      return here("undefined")
    case "Literal":
      return here(kindOf(ast.literal))
    case "Declaration":
      return here(declared(ast, sample))
    case "Refinement":
      return find(ast.from, sample)
    case "Union": {
      const members = ast.types.map((member) => find(member, sample))
      return members.includes(null) ? null : members[0]!
    }
    case "TupleType":
      return ast.elements.map(({ isOptional, type }, at) => isOptional ? null : within(at, type, sample))
        .find(Boolean) ?? null
    case "TypeLiteral":
      return ast.propertySignatures.map(({ isOptional, name, type }) =>
        isOptional || typeof name === "symbol" ? null : within(name, type, sample)
      ).find(Boolean) ?? null
    default:
      return null
  }
}

/** Describes the first such field, or returns null. `sample` is a state that matches the schema. */
const notPlainField = (State: Schema.Schema.AnyNoContext, sample: unknown): string | null => {
  const found = find(SchemaAST.typeAST(State.ast), sample)
  return found && `the State schema requires ${statePath(found.path)} to be ${found.what}, which cannot be sent to `
      + "other nodes. Use only null, booleans, numbers, strings, Uint8Arrays, arrays and records"
}

// -------------------------------------------------------------------- the contract

const isCountUpTo = (value: number, most: number): boolean => Number.isInteger(value) && value >= 1 && value <= most

/** Formats the first issue of a schema error. */
const firstIssue = (error: ParseResult.ParseIssue): string => {
  const [first] = ParseResult.ArrayFormatter.formatIssueSync(error)
  return first === undefined ? "" : `: ${[first.path.join("."), first.message].filter(String).join(" ").slice(0, 200)}`
}

/** Runs a rule and describes the problem if it throws or its result does not match the schema. */
const checkRule = (
  rule: "initial" | "view",
  schema: "State" | "View",
  take: () => Either.Either<unknown, ParseResult.ParseIssue>
) => {
  try {
    const found = take()
    return Either.isRight(found)
      ? null
      : `the result of ${rule} does not match the ${schema} schema${firstIssue(found.left)}`
  } catch (thrown) {
    const [, at] = /\n\s+(at .*)/.exec(thrown instanceof Error ? thrown.stack ?? "" : "") ?? []
    return `${rule} threw ${thrown}${at === undefined ? "" : `, ${at}`}`
  }
}

const exactly = (schema: Schema.Schema.AnyNoContext) => (value: unknown) =>
  ParseResult.validateEither(schema)(value, { onExcessProperty: "error" })

/** Checks the initial state and view strictly, because fields missing from a schema would be lost in replication. */
const checkInitial = (game: AnyGame): string | null => {
  const { initial, match, State, View, view } = game
  // A literal keeps the cipher out of the bundles of games that never draw from it.
  const secret: SecretRandom | null = hasSecrets(game) ? { key: "0".repeat(32), drawn: 0 } : null
  const first = () => normalised(secret === null ? initial(0, match?.defaults) : initial(0, match?.defaults, secret))
  const problem = checkRule("initial", "State", () => exactly(State)(stateOf(first())))
    ?? (commandsOf(first()).length > 0 ? "initial cannot return a command" : null)
    ?? notPlainField(State, first())
    ?? (View && checkRule("view", "View", () => exactly(View)(view(first()))))
    ?? null
  const isRevealed = problem === null && secret !== null && JSON.stringify([view(first())]).includes(secret.key)
  return isRevealed ? "view returns the secret generator, from which players could compute every hidden draw" : problem
}

const checkSecrets = (game: AnyGame): string | null => {
  if ((game.PrivateView === undefined) !== (game.privateView === undefined)) {
    return "PrivateView and privateView must be given together"
  }
  if (game.predictPrivate !== undefined) {
    if (typeof game.predictPrivate !== "function") return "predictPrivate must be a function"
    if (game.privateView === undefined) return "predictPrivate requires privateView"
    if (game.ordering === "committed") return `predictPrivate runs ahead of a clock, so it needs ordering: "tick"`
  }
  if (hasSecrets(game) && game.view === defaults.view) {
    return "a game with secrets needs its own view, because the default shows the whole state to every client"
  }
  return hasSecrets(game) && game.View === undefined
    ? "a game with secrets needs a View schema, which lists what every client may see"
    : null
}

const checkFeatures = (game: AnyGame): string | null => {
  const { Action, actionBytesMax = 1, Answer, Effect, match, onAnswer, onLobbyAction } = game
  if (onLobbyAction !== undefined && (Action === undefined || match === undefined)) {
    return "onLobbyAction requires Action and match"
  }
  if (game.Event !== undefined && !Schema.isSchema(game.Event)) return "Event must be a schema"
  if (game.predictAction !== undefined && Action === undefined) return "predictAction requires Action"
  if (game.predictAction !== undefined && game.prediction) {
    return "with prediction, clients run onAction itself, so remove predictAction"
  }
  if (Schema.isSchema(game.Command) !== (game.onCommand !== undefined)) {
    return "a Command schema and onCommand must be given together"
  }
  if (game.Summary !== undefined && game.summary === undefined) return "Summary requires summary"
  if (onAnswer !== undefined && Effect === undefined) return "onAnswer requires Effect"
  if (Answer !== undefined && onAnswer === undefined) return "Answer requires onAnswer"
  return isCountUpTo(actionBytesMax, actionBytesCeiling)
    ? null
    : `actionBytesMax is ${actionBytesMax}, but must be an integer from 1 to ${actionBytesCeiling}`
}

const checkTime = (game: AnyGame): string | null => {
  const { lifetime, match, ordering } = game
  if (keepsTime(game) && ordering === "committed") return `lifetime, onDeadline and onWake need ordering: "tick"`
  const allowanceMs = match?.pauseAllowanceMs
  if (allowanceMs !== undefined && !Pauses.areCounted(game)) {
    return "match.pauseAllowanceMs requires onDeadline, and a match that pauses"
  }
  if (allowanceMs !== undefined && !isCountUpTo(allowanceMs, spanMaxMs)) {
    return `match.pauseAllowanceMs is ${allowanceMs}, but must be whole milliseconds from 1 to a year`
  }
  if (lifetime === undefined) return null
  const { roomMs, seatMs = roomMs, ...rest } = lifetime
  const [unknown] = Object.keys(rest)
  if (unknown !== undefined) return `lifetime has roomMs and seatMs, but no ${unknown}`
  if (!isCountUpTo(roomMs, spanMaxMs) || roomMs < 1_000) {
    return `lifetime.roomMs is ${roomMs}, but must be whole milliseconds from a second to a year`
  }
  if (!isCountUpTo(seatMs, roomMs) || seatMs < 1_000) {
    return `lifetime.seatMs is ${seatMs}, but must be whole milliseconds from a second to roomMs`
  }
  return match !== undefined && match.pauseWhenAway !== false
    ? "lifetime requires match.pauseWhenAway: false, or nobody could move while another player is away"
    : null
}

const checkPrediction = (game: AnyGame): string | null => {
  const { prediction = false, tickRate } = game
  if (prediction === false) return null
  if (prediction !== true && !Predicate.isRecord(prediction)) return "prediction must be true, false or an object"
  const { inputDelayTicks = 0, publicActions = false, ...rest }: PredictionOptions = prediction === true
    ? {}
    : prediction
  const [unknown] = Object.keys(rest)
  if (unknown !== undefined) return `prediction has inputDelayTicks and publicActions, but no ${unknown}`
  if (typeof publicActions !== "boolean") return "prediction.publicActions must be true or false"
  const most = Math.ceil(tickRate / 2)
  if (inputDelayTicks !== 0 && !isCountUpTo(inputDelayTicks, most)) {
    return `prediction.inputDelayTicks is ${inputDelayTicks}, but must be an integer from 0 to ${most} (half a second)`
  }
  if (hasSecrets(game) || game.privateView !== undefined) {
    return "prediction sends the whole state to every client, which would reveal its private views and secret generator"
  }
  if (game.ordering === "committed") return `prediction runs ahead of a clock, so it needs ordering: "tick"`
  return game.predict === undefined && game.ahead === undefined
    ? null
    : "with prediction, clients run step itself, so remove predict and ahead"
}

const checkMigrations = ({ migrations = {}, startsAfreshAt, undoVersion, version }: AnyGame): string | null => {
  if (startsAfreshAt !== undefined && !isCountUpTo(startsAfreshAt, version)) {
    return `startsAfreshAt is ${startsAfreshAt}, but must be this version or an earlier one`
  }
  if (undoVersion !== undefined && !(Number.isSafeInteger(undoVersion) && undoVersion > version)) {
    return `undoVersion is ${undoVersion}, but must be a later version than this one. Remove it after the undo`
  }
  const keys = Object.keys(migrations)
  for (const key of keys) {
    const step = migrations[Number(key)]
    if (!isCountUpTo(Number(key), version - 1)) {
      return `migrations has the key ${key}, but each key is the version that it migrates from, so version must be above it, and is ${version}`
    }
    const isValid = typeof step === "function" || typeof step?.state === "function" &&
        Object.keys(step).every((name) => ["state", "options", "playerOptions", "effect", "accountData"].includes(name))
    if (!isValid) {
      return `migrations[${key}] must be a function, or an object with state and maybe options, effect and accountData`
    }
  }
  const gap = keys.map((key) => Number(key) + 1).find((next) => next < version && migrations[next] === undefined)
  return gap === undefined ? null : `migrations has none from version ${gap}. If State is unchanged, return the state`
}

/** Returns the first problem, or null. */
const problemOf = (game: AnyGame): string | null => {
  const { match, name, ordering, seats: { max, min }, tickRate, version } = game
  if (game.State === undefined || game.initial === undefined) return "State and initial are required"
  const { Action, Input, PrivateView, State, View } = game
  const [foreign] = Object.entries({ State, Input, Action, View, PrivateView, "match.Options": match?.Options })
    .flatMap(([member, schema]) => schema === undefined ? [] : schemaMistake(member, schema) ?? [])
  if (foreign !== undefined) return foreign
  if (!/^[a-z0-9-]{1,48}$/.test(name)) return "name must be 1 to 48 characters from a-z, 0-9 and -"
  if (!isCountUpTo(version, Number.MAX_SAFE_INTEGER)) return `version is ${version}, but must be a positive integer`
  if (!isCountUpTo(tickRate, 240)) return `tickRate is ${tickRate}, but must be an integer from 1 to 240`
  if (!isCountUpTo(min, max) || !Number.isInteger(max)) {
    return `seats are ${min} to ${max}, but must be integers with 1 <= min <= max`
  }
  if ((game.Action === undefined) !== (game.onAction === undefined)) return "Action and onAction must be given together"
  if (game.onSpectatorAction !== undefined && game.Action === undefined) return "onSpectatorAction requires Action"
  const feature = checkPrediction(game) ?? checkFeatures(game) ?? checkTime(game) ?? checkMigrations(game)
  if (feature !== null) return feature
  // The rules cannot be called before `prepare` has finished, so the initial state is checked then.
  const first = checkSecrets(game) ?? (game.prepare === undefined ? checkInitial(game) : null)
  if (first !== null) return first
  if (match === undefined) return null
  if (ordering === "committed") {
    return "matches need a clock, so they cannot be used with the committed ordering"
  }
  if (
    match.internetDefaults && Either.isLeft(exactly(match.Options)({ ...match.defaults, ...match.internetDefaults }))
  ) {
    return "match.internetDefaults do not fit match.Options"
  }
  const players = match.players(match.defaults)
  if (!isCountUpTo(players.min, players.max)) {
    return `a match has ${players.min} to ${players.max} players by default, but needs 1 <= min <= max`
  }
  return players.max > max ? `a match has ${players.max} players by default, but a room has only ${max} seats` : null
}

/** @throws TypeError that names the game's first problem. */
export const check = (game: AnyGame): void => {
  const problem = problemOf(game)
  if (problem !== null) throw new TypeError(`Invalid game "${game.name}": ${problem}.`)
}
