/** Names the mistakes in a definition that its types cannot rule out. */
import { Predicate } from "effect"
import { actionBytesCeiling, check, fitsExactly } from "../../core/data/ClientValues.ts"
import { isContainer } from "../../core/data/StateHash.ts"
import { asStored } from "../../core/data/StoredForm.ts"
import { ratingBoard } from "../../core/host/players/Settling.ts"
import { spanMaxMs } from "../../core/room/RoomTime.ts"
import { optionLimits, playersMax, RoomOptions } from "../../protocol/Match.ts"
import { turnTimer } from "../../protocol/RuleEnvelope.ts"
import { schemaProblem } from "../../protocol/SchemaProblem.ts"
import { schemaMistake } from "../StandardSchemas.ts"
import type { Form, PredictionOptions, TurnOptions } from "./Form.ts"
import { marksOf, type Run } from "./Marks.ts"
import { effectSchema, hasLobby, hasTimers, lenientSchema, pausesWhenAway, planOf } from "./Plan.ts"
import { conversionNames, replayMistakes, replayOptionNames } from "./Replays.ts"
import { likely } from "./Spelling.ts"

type Kind = "rule" | "schema" | "other"

const members: Readonly<Record<keyof Form, Kind>> = {
  AccountData: "schema",
  Answer: "schema",
  Command: "schema",
  Effect: "schema",
  Event: "schema",
  Input: "schema",
  Options: "schema",
  PlayerOptions: "schema",
  PrivateView: "schema",
  Saved: "schema",
  State: "schema",
  Summary: "schema",
  View: "schema",
  absence: "other",
  absenceMs: "other",
  actionBytesMax: "other",
  ahead: "rule",
  away: "rule",
  back: "rule",
  bot: "rule",
  defaults: "other",
  formerRules: "other",
  internetDefaults: "other",
  invariant: "rule",
  join: "rule",
  lateJoin: "other",
  leaderboards: "other",
  leave: "rule",
  lifetime: "other",
  lobby: "other",
  lobbyView: "rule",
  mergeSaved: "rule",
  migrations: "other",
  moves: "other",
  name: "other",
  onAnswer: "rule",
  onCommand: "rule",
  onErase: "rule",
  onSignIn: "rule",
  onTurnEnd: "rule",
  onWake: "rule",
  ordering: "other",
  pauseAllowanceMs: "other",
  pauseWhenAway: "other",
  playerDefaults: "other",
  players: "other",
  predict: "rule",
  predictMoves: "other",
  predictPrivate: "rule",
  prediction: "other",
  prepare: "rule",
  privateView: "rule",
  queue: "other",
  rateLimit: "other",
  replays: "other",
  rewind: "other",
  roundWinner: "rule",
  savedDefaults: "other",
  savedMigrations: "other",
  scores: "rule",
  settle: "rule",
  setup: "rule",
  shownTimers: "other",
  startsAfreshAt: "other",
  step: "rule",
  summary: "rule",
  tickRate: "other",
  timers: "other",
  turns: "other",
  undoVersion: "other",
  version: "other",
  view: "rule"
}

/** Members of `define` and of other libraries, with what takes their place. */
const replacements: Readonly<Record<string, string>> = {
  Action: "moves",
  endIf: "ctx.end",
  initial: "setup",
  match: "players",
  maxPlayers: "players",
  minPlayers: "players",
  onAction: "moves",
  onDeadline: "timers",
  onLobbyAction: "lobby",
  onSpectatorAction: "moveForEveryone",
  outcome: "ctx.end",
  playerView: "privateView",
  predictAction: "predictMoves",
  seats: "players",
  turn: "turns",
  update: "step"
}

/** The first member requires the second. */
const requirements: ReadonlyArray<readonly [keyof Form, keyof Form]> = [
  ["Options", "defaults"],
  ["defaults", "Options"],
  ["internetDefaults", "Options"],
  ["PlayerOptions", "playerDefaults"],
  ["playerDefaults", "PlayerOptions"],
  ["privateView", "view"],
  ["PrivateView", "privateView"],
  ["View", "view"],
  ["Input", "step"],
  ["rewind", "step"],
  ["summary", "Summary"],
  ["Summary", "summary"],
  ["Command", "onCommand"],
  ["onCommand", "Command"],
  ["onAnswer", "Effect"],
  ["Answer", "onAnswer"],
  ["predictPrivate", "privateView"],
  ["Saved", "savedDefaults"],
  ["savedDefaults", "Saved"],
  ["savedMigrations", "Saved"],
  ["settle", "Saved"],
  ["mergeSaved", "Saved"],
  ["leaderboards", "Saved"]
]

const ofMatches: ReadonlyArray<keyof Form> = [
  "lobby",
  "lobbyView",
  "lateJoin",
  "queue",
  "absence",
  "pauseWhenAway",
  "pauseAllowanceMs",
  "internetDefaults"
]

const ofTicks: ReadonlyArray<keyof Form> = [
  "timers",
  "lifetime",
  "onWake",
  "Options",
  "PlayerOptions",
  "predictPrivate",
  "replays",
  "rewind",
  "Saved"
]

function* unknownIn(path: string, given: unknown, known: ReadonlyArray<string>): Iterable<string> {
  if (given === undefined) return
  if (!Predicate.isRecord(given)) return yield `${path} must be an object`
  for (const name of Object.keys(given)) {
    if (!known.includes(name)) yield `${path} has no member "${name}".${likely(name, known)}`
  }
}

function* inMembers(form: Form): Iterable<string> {
  for (const [name, member] of Object.entries(form)) {
    if (!Object.hasOwn(members, name)) {
      const advice = Object.hasOwn(replacements, name)
        ? ` Use "${replacements[name]}".`
        : likely(name, Object.keys(members))
      yield `it has the unknown member "${name}".${advice}`
    }
    if (member === undefined) continue
    const kind = members[name as keyof Form]
    if (kind === "rule" && typeof member !== "function") yield `${name} must be a function`
    if (kind === "schema") yield* schemaMistakes(name, member)
  }
  if (form.State === undefined || form.setup === undefined) yield "State and setup are required"
  for (const [name, needed] of requirements) {
    if (form[name] !== undefined && form[needed] === undefined) yield `${name} requires ${needed}`
  }
}

const schemaMistakes = (path: string, schema: unknown): ReadonlyArray<string> => {
  const mistake = schemaMistake(path, effectSchema(schema))
  return mistake === null ? [] : [mistake]
}

function* inRules(path: string, rules: unknown = {}): Iterable<string> {
  if (!Predicate.isRecord(rules)) return yield `${path} must be an object of functions`
  for (const [name, rule] of Object.entries(rules)) {
    if (typeof rule !== "function") return yield `${path}.${name} must be a function`
    const { isWithoutDraft, keepsDate, run, takes } = marksOf(rule as Run)
    if (takes !== undefined) yield* schemaMistakes(`the argument of ${path}.${name}`, takes.Arg)
    else if (run.length > 2) {
      yield `${path}.${name} takes an argument, so it needs a schema: ${
        path.endsWith("timers") ? "timer" : "move"
      }(schema, rule)`
    }
    if (isWithoutDraft && path.startsWith("lobby.")) yield `${path}.${name} cannot use withoutDraft`
    if (keepsDate && !path.endsWith("timers")) yield `${path}.${name} uses keepsDate, which is only for timers`
    if (name === turnTimer) yield `the name of ${path}.${name} is reserved`
  }
}

function* inOptions(
  schema: "Options" | "PlayerOptions",
  path: string,
  form: Form,
  defaults: unknown
): Iterable<string> {
  if (form[schema] === undefined) return
  if (!fitsExactly(RoomOptions, defaults)) {
    yield `${path} must be ${optionLimits}`
  }
  const checked = check(
    schema === "Options" ? "set of options" : "player's choice",
    defaults,
    effectSchema(form[schema])
  )
  if (typeof checked === "string") yield `${path} is invalid. ${checked}`
}

function* inFirstLobby(State: unknown, setup: unknown): Iterable<string> {
  if (typeof setup !== "function") return yield "lobby.setup must be a function"
  const first = asStored(setup())
  if (!isContainer(first)) yield "lobby.setup must return an object or an array"
  const problem = schemaProblem(lenientSchema(State)!, first, true)
  if (problem !== null) yield `the result of lobby.setup does not match lobby.State: ${problem}`
}

function* inLobby(form: Form): Iterable<string> {
  const { absence, bot, lobby, moves = {}, players } = form
  if (typeof players !== "function") yield* unknownIn("players", players, ["min", "max"])
  for (const name of ofMatches) if (form[name] !== undefined && !hasLobby(form)) yield `${name} requires players.min`
  if (typeof absence !== "function" && ![undefined, "bot", "forfeit"].includes(absence)) {
    yield `absence must be "bot", "forfeit" or a function of the options`
  }
  if (absence === "bot" && bot === undefined) yield `absence: "bot" requires bot`
  yield* unknownIn("lobby", lobby, ["State", "setup", "moves", "timers"])
  if ((lobby?.State === undefined) !== (lobby?.setup === undefined)) {
    yield "lobby.State and lobby.setup must be given together"
  }
  if (lobby?.State !== undefined) yield* schemaMistakes("lobby.State", lobby.State)
  if (lobby?.setup !== undefined) yield* inFirstLobby(lobby.State, lobby.setup)
  yield* inRules("lobby.moves", lobby?.moves)
  for (const name of Object.keys(lobby?.moves ?? {})) {
    if (Object.hasOwn(moves, name)) yield `moves and lobby.moves both have "${name}"`
  }
  yield* inRules("lobby.timers", lobby?.timers)
  for (const name of Object.keys(lobby?.timers ?? {})) {
    if (Object.hasOwn(form.timers ?? {}, name)) yield `timers and lobby.timers both have "${name}"`
  }
}

const isCountUpTo = (value: number, most: number): boolean => Number.isInteger(value) && value >= 1 && value <= most

function* inNumbers(form: Form): Iterable<string> {
  const { actionBytesMax = 1, defaults = {}, internetDefaults, name = "game", pauseAllowanceMs, version = 1 } = form
  const { playersFor, tickRate } = planOf(form)
  if (!/^[a-z0-9-]{1,48}$/.test(name)) yield "name must be 1 to 48 characters from a-z, 0-9 and -"
  if (!isCountUpTo(version, Number.MAX_SAFE_INTEGER)) yield `version is ${version}, but must be a positive integer`
  if (!isCountUpTo(tickRate, 240)) yield `tickRate is ${tickRate}, but must be an integer from 1 to 240`
  const { max, min } = playersFor(defaults)
  if (!isCountUpTo(min, max) || !Number.isInteger(max)) {
    yield `players is ${min} to ${max}, but must be integers with 1 <= min <= max`
  }
  if (typeof form.players === "function" && max > playersMax) {
    yield `players.max is ${max}, but the limit is ${playersMax}`
  }
  if (!isCountUpTo(actionBytesMax, actionBytesCeiling)) {
    yield `actionBytesMax is ${actionBytesMax}, but must be an integer from 1 to ${actionBytesCeiling}`
  }
  if (internetDefaults !== undefined) {
    yield* inOptions("Options", "internetDefaults", form, { ...defaults, ...internetDefaults })
  }
  if (pauseAllowanceMs === undefined) return
  if (!pausesWhenAway(form) || !hasTimers(planOf(form))) {
    yield "pauseAllowanceMs requires timers or turns, and a match that pauses"
  }
  if (!isCountUpTo(pauseAllowanceMs, spanMaxMs)) {
    yield `pauseAllowanceMs is ${pauseAllowanceMs}, but must be whole milliseconds from 1 to a year`
  }
}

function* inMigrations({ migrations = {}, startsAfreshAt, undoVersion, version = 1 }: Form): Iterable<string> {
  if (startsAfreshAt !== undefined && !isCountUpTo(startsAfreshAt, version)) {
    yield `startsAfreshAt is ${startsAfreshAt}, but must be this version or an earlier one`
  }
  if (undoVersion !== undefined && !(Number.isSafeInteger(undoVersion) && undoVersion > version)) {
    yield `undoVersion is ${undoVersion}, but must be a later version than this one. Remove it after the undo`
  }
  for (const [from, step] of Object.entries(migrations)) {
    if (!isCountUpTo(Number(from), version - 1)) {
      yield `migrations has the key ${from}, but each key is the version that it migrates from, so version must be above it, and is ${version}`
    }
    if (typeof step === "function") continue
    yield* unknownIn(`migrations[${from}]`, step, [
      "state",
      "lobby",
      "options",
      "playerOptions",
      "effect",
      "accountData"
    ])
    if (typeof step?.state !== "function") yield `migrations[${from}] must be a function, or an object with state`
  }
  for (const next of Object.keys(migrations).map((from) => Number(from) + 1)) {
    if (next < version && migrations[next] === undefined) {
      yield `migrations has none from version ${next}. If State is unchanged, return the state`
    }
  }
}

function* inPrediction(form: Form): Iterable<string> {
  const { prediction = false } = form
  if (prediction === false) return
  if (prediction !== true && !Predicate.isRecord(prediction)) yield "prediction must be true, false or an object"
  const options: PredictionOptions = prediction === true ? {} : prediction
  yield* unknownIn("prediction", options, ["inputDelayTicks", "publicActions"])
  const { inputDelayTicks = 0, publicActions = false } = options
  if (typeof publicActions !== "boolean") yield "prediction.publicActions must be true or false"
  const most = Math.ceil(planOf(form).tickRate / 2)
  if (inputDelayTicks !== 0 && !isCountUpTo(inputDelayTicks, most)) {
    yield `prediction.inputDelayTicks is ${inputDelayTicks}, but must be an integer from 0 to ${most} (half a second)`
  }
  if (form.predictMoves !== undefined) yield "with prediction, clients run the moves themselves, so remove predictMoves"
  if (form.privateView !== undefined) {
    yield "prediction sends the whole state to every client, which would reveal its private views and secret generator"
  }
  if ((form.predict ?? form.ahead) !== undefined) {
    yield "with prediction, clients run step itself, so remove predict and ahead"
  }
}

function* inRewind({ prediction, rewind }: Form): Iterable<string> {
  if (rewind === undefined) return
  yield* unknownIn("rewind", rewind, ["ms", "of", "snapBeyond"])
  const { ms, of, snapBeyond = 1 } = rewind
  if (!isCountUpTo(ms, 1_000)) yield `rewind.ms is ${ms}, but must be whole milliseconds from 1 to 1000`
  if (typeof of !== "function") yield "rewind.of must be a function"
  if (!(snapBeyond > 0)) yield `rewind.snapBeyond is ${snapBeyond}, but must be a positive number`
  if (prediction) {
    yield "with prediction, pages draw the other players in the present, so there is nothing to rewind. Remove rewind, or use predict instead of prediction"
  }
}

function* inReplays({ replays }: Form): Iterable<string> {
  if (replays === undefined) return
  yield* unknownIn("replays", replays, replayOptionNames)
  yield* unknownIn("replays.convert", replays.convert, conversionNames)
  yield* replayMistakes(replays)
}

function* inLifetime(form: Form): Iterable<string> {
  if (form.lifetime === undefined) return
  yield* unknownIn("lifetime", form.lifetime, ["roomMs", "seatMs"])
  const { roomMs, seatMs = roomMs } = form.lifetime
  if (!isCountUpTo(roomMs, spanMaxMs) || roomMs < 1_000) {
    yield `lifetime.roomMs is ${roomMs}, but must be whole milliseconds from a second to a year`
  }
  if (!isCountUpTo(seatMs, roomMs) || seatMs < 1_000) {
    yield `lifetime.seatMs is ${seatMs}, but must be whole milliseconds from a second to roomMs`
  }
  if (form.pauseWhenAway) {
    yield "lifetime requires pauseWhenAway: false, or nobody could move while another player is away"
  }
}

function* inTurns({ moves = {}, onTurnEnd, ordering, turns = false }: Form): Iterable<string> {
  if (turns === false) {
    if (onTurnEnd !== undefined) yield "onTurnEnd requires turns"
    const name = Object.keys(moves).find((one) => marksOf(moves[one]!).isOutOfTurn)
    if (name !== undefined) yield `moves.${name} uses outOfTurn, which requires turns`
  }
  if (typeof turns === "boolean") return
  if (!Predicate.isRecord(turns)) yield "turns must be true, or an object such as { ms: 30_000 }"
  yield* unknownIn("turns", turns, ["ms"])
  const { ms }: TurnOptions = turns
  if (ms === undefined) return
  if (!isCountUpTo(ms, spanMaxMs)) {
    yield `turns.ms is ${ms}, but must be whole milliseconds from 1 to a year`
  }
  if (ordering === "committed") yield `turns.ms needs a clock, so it cannot be used with ordering: "committed"`
}

function* inAbsence(form: Form): Iterable<string> {
  const { absenceMs = {}, lifetime } = form
  yield* unknownIn("absenceMs", absenceMs, ["lobby", "match"])
  if (absenceMs.lobby !== undefined && !hasLobby(form)) yield "absenceMs.lobby requires players.min"
  const [mostMs, most] = lifetime
    ? [lifetime.roomMs, "lifetime.roomMs"]
    : [60 * 60_000, "an hour. For longer, set lifetime"]
  for (const [name, ms] of Object.entries(absenceMs)) {
    if (ms === undefined || (isCountUpTo(ms, mostMs) && ms >= 1_000)) continue
    yield `absenceMs.${name} is ${ms}, but must be whole milliseconds from a second to ${most}`
  }
}

function* inRateLimit({ rateLimit = false }: Form): Iterable<string> {
  if (rateLimit === false) return
  yield* unknownIn("rateLimit", rateLimit, ["perSecond", "burst"])
  const { burst, perSecond } = rateLimit
  if (!(perSecond > 0 && perSecond < Infinity && isCountUpTo(burst, Infinity))) {
    yield "rateLimit must be false, or have a positive perSecond and a burst of at least 1"
  }
}

function* inSaved({ leaderboards = {}, queue, Saved, savedDefaults, savedMigrations = [] }: Form): Iterable<string> {
  if (Saved === undefined) return
  if (!isContainer(savedDefaults)) yield "savedDefaults must be an object or an array"
  const checked = check("saved data", savedDefaults, effectSchema(Saved))
  if (typeof checked === "string") yield `savedDefaults is invalid. ${checked}`
  if (!Array.isArray(savedMigrations) || !savedMigrations.every(Predicate.isFunction)) {
    yield "savedMigrations must be an array of functions"
  }
  if (!Predicate.isRecord(leaderboards)) yield "leaderboards must be an object of functions"
  for (const [name, scoreOf] of Object.entries(leaderboards)) {
    if (typeof scoreOf !== "function") yield `leaderboards.${name} must be a function`
    if (!/^[\w-]{1,64}$/.test(name)) yield `the leaderboard "${name}" needs a name of up to 64 letters, digits, _ and -`
    if (name === ratingBoard && queue?.rated) yield `a rated queue has its own leaderboard "${name}", so rename yours`
  }
}

function* inQueue(form: Form): Iterable<string> {
  const { bot, defaults = {}, queue } = form
  if (queue === undefined) return
  yield* unknownIn("queue", queue, ["teams", "rated", "botsAfterMs", "gap", "gapPerSecond", "ratedPerDay"])
  const { rated = false, ratedPerDay, teams, ...numbers } = queue
  const { max } = planOf(form).playersFor(defaults)
  if (typeof rated !== "boolean") yield "queue.rated must be true or false"
  if (teams !== undefined && (!isCountUpTo(teams, max) || teams < 2 || max % teams !== 0)) {
    yield `queue.teams is ${teams}, but must be at least 2, and divide players.max, which is ${max}`
  }
  for (const [name, value = 0] of Object.entries(numbers)) {
    if (!Number.isFinite(value) || value < 0) yield `queue.${name} is ${value}, but must be a number from 0`
  }
  if (queue.botsAfterMs !== undefined && bot === undefined) yield "queue.botsAfterMs requires bot"
  if (!rated && (queue.gap ?? queue.gapPerSecond) !== undefined) yield "a gap requires queue.rated"
  if (ratedPerDay === undefined) return
  if (!rated) yield "queue.ratedPerDay requires queue.rated"
  if (ratedPerDay !== Infinity && !(Number.isInteger(ratedPerDay) && ratedPerDay >= 1)) {
    yield `queue.ratedPerDay is ${ratedPerDay}, but must be an integer from 1, or Infinity`
  }
}

function* inForm(form: Form): Iterable<string> {
  const { moves = {}, ordering, predictMoves, shownTimers = [], timers = {} } = form
  yield* inMembers(form)
  yield* inRewind(form)
  yield* inRules("moves", moves)
  yield* inRules("timers", timers)
  yield* inLobby(form)
  yield* inOptions("Options", "defaults", form, form.defaults)
  yield* inOptions("PlayerOptions", "playerDefaults", form, form.playerDefaults)
  yield* unknownIn("predictMoves", predictMoves, Object.keys(moves))
  if (!Array.isArray(shownTimers)) yield "shownTimers must be an array of names"
  const names = Object.keys({ ...timers, ...form.lobby?.timers })
  for (const name of shownTimers) {
    if (!names.includes(name)) yield `shownTimers has "${name}", which is no timer.${likely(name, names)}`
  }
  yield* inNumbers(form)
  yield* inMigrations(form)
  yield* inPrediction(form)
  yield* inReplays(form)
  yield* inLifetime(form)
  yield* inTurns(form)
  yield* inAbsence(form)
  yield* inRateLimit(form)
  yield* inQueue(form)
  yield* inSaved(form)
  if (form.formerRules !== undefined && !Array.isArray(form.formerRules)) yield "formerRules must be an array of games"
  if (![undefined, "tick", "committed"].includes(ordering)) yield `ordering must be "tick" or "committed"`
  if (ordering !== "committed") return
  for (const name of ofTicks) if (form[name] !== undefined) yield `${name} cannot be used with ordering: "committed"`
  if (form.prediction) yield `prediction runs ahead of a clock, so it needs ordering: "tick"`
  if (hasLobby(form)) yield `a lobby needs a clock, so players.min cannot be used with ordering: "committed"`
}

export const invalid = ({ name = "game" }: Form, mistake: string, options?: ErrorOptions): TypeError =>
  new TypeError(`Invalid game "${name}": ${mistake}${/[.?]$/.test(mistake) ? "" : "."}`, options)

/** @throws TypeError that names the first mistake. Each check may rely on the ones before it. */
export const checkForm = (form: Form): void => {
  if (!Predicate.isRecord(form)) throw new TypeError("game() needs an object with at least State and setup.")
  for (const mistake of inForm(form)) throw invalid(form, mistake)
}
