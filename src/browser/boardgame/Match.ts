/** One match of a boardgame.io game: the checks of its server, and the state that its reducer leaves, within size limits. */
import type { LogEntry, State, Undo } from "boardgame.io"
import { Schema } from "effect"
import { engine, type ProcessedGame } from "./Engine.ts"
import { jsonOf, load, newest, sizeOf, store, throughJson } from "./Text.ts"

const logBytesMax = 256 * 1_024
const initialBytesMax = 256 * 1_024
const undoBytesMax = 1_024 * 1_024
/** A view can skip states, so the states of the last moments are kept for the clients that have not seen them. */
const recent = { withinMs: 5_000, countMax: 32, bytesMax: 256 * 1_024 }
/** For the state, the recent states and the undo history together. With the limits above, a room stays below the 3 MiB at which a host warns. */
const statesBytesMax = 2_304 * 1_024

const Entry = Schema.Struct({
  /** As a spectator sees it. */
  text: Schema.String,
  /** A redacted move, as its own player sees it. */
  own: Schema.optional(Schema.Struct({ playerID: Schema.String, text: Schema.String }))
})
type Entry = typeof Entry.Type

/** The state that a move left at `atMs`. `logEnd` is the length of the whole log at that time. */
const Step = Schema.Struct({ state: Schema.String, stateID: Schema.Int, logEnd: Schema.Int, atMs: Schema.Number })

export const Match = Schema.Struct({
  /** `G`, `ctx`, `plugins` and `_stateID`. */
  state: Schema.String,
  /** Null if it is too large to keep, or is of an earlier version of the game. */
  initial: Schema.NullOr(Schema.String),
  undo: Schema.Array(Schema.String),
  redo: Schema.Array(Schema.String),
  log: Schema.Array(Entry),
  /** How many entries have been dropped from the start of the log. */
  logStart: Schema.Int,
  /** When a move left `state`. */
  movedAtMs: Schema.optional(Schema.Number),
  /** The states that shortly preceded it, oldest first. */
  recent: Schema.optional(Schema.Array(Step))
})
export type Match = typeof Match.Type

/** What a player asks for. `stateID` is that of the state which the player has seen. */
export type Request =
  & { readonly stateID: number }
  & (
    | { readonly type: "MAKE_MOVE" | "GAME_EVENT"; readonly name: string; readonly args: ReadonlyArray<unknown> }
    | { readonly type: "UNDO" | "REDO" }
  )

/** A plugin without `flush` leaves its API in the state. The reducer makes a new one for each action. */
const dataOf = (plugins: State["plugins"]): State["plugins"] =>
  Object.fromEntries(Object.entries(plugins).map(([name, { data }]) => [name, { data }]))

const stateText = ({ _stateID, ctx, G, plugins }: State): string =>
  store({ G, ctx, plugins: dataOf(plugins), _stateID })

const undoText = (entry: Undo | string): string =>
  typeof entry === "string" ? entry : store({ ...entry, plugins: dataOf(entry.plugins) })

/** The state and its `deltalog` as boardgame.io's server would send them to this player. */
const filtered = (game: ProcessedGame, state: State, playerID: string | null) =>
  engine.getFilterPlayerView(game)(playerID, { type: "update", args: ["", state] }).args[1] as State

const entryOf = (entry: LogEntry): Entry => {
  if (entry.redact !== true) return { text: jsonOf(entry) }
  const { action, redact: _, ...rest } = entry
  return {
    text: jsonOf({ action: { ...action, payload: { ...action.payload, args: null } }, ...rest }),
    own: { playerID: String(action.payload.playerID), text: jsonOf(entry) }
  }
}

/** Drops the oldest entries of the log, and the steps of the undo history that are furthest from the present. */
const withinLimits = (match: Match): Match => {
  const bytesMax = Math.min(undoBytesMax, statesBytesMax - match.state.length)
  const undo = newest(match.undo, bytesMax, ({ length }) => length)
  let redoBytes = sizeOf(undo)
  const redo = match.redo.filter(({ length }) => {
    redoBytes += length
    return redoBytes <= bytesMax
  })
  const log = newest(match.log, logBytesMax, ({ own, text }) => text.length + (own?.text.length ?? 0))
  return { ...match, undo, redo, log, logStart: match.logStart + match.log.length - log.length }
}

/** Returns the match, or the complaint of the game's `validateSetupData`. */
export const create = (game: ProcessedGame, numPlayers: number, given: unknown, seed: string): Match | string => {
  const setupData = given === undefined ? undefined : throughJson(given)
  const problem = game.validateSetupData?.(setupData, numPlayers)
  if (problem !== undefined) return String(problem)
  const first = engine.InitializeGame({ game: { ...game, seed: game.seed ?? seed }, numPlayers, setupData })
  const state = stateText(first)
  const initial = state.length > initialBytesMax ? null : state
  return withinLimits({ state, initial, undo: first._undo.map(undoText), redo: [], log: [], logStart: 0 })
}

/** Why boardgame.io's server would not pass this request to the reducer, or null. It would let a disabled event through. */
const objectionTo = ({ flow }: ProcessedGame, state: State, playerID: string, request: Request): string | null => {
  const { _stateID, ctx, G } = state
  if (ctx.gameover !== undefined) return "The game is over."
  if (!flow.isPlayerActive(G, ctx, playerID)) return `Player ${playerID} is not active.`
  let isStale = request.stateID !== _stateID
  if (request.type === "MAKE_MOVE") {
    const move = flow.getMove(ctx, request.name, playerID)
    if (!move) return `The move ${request.name} is not available now.`
    if (typeof move === "object" && move.ignoreStaleStateID) isStale = false
  } else if (request.type === "GAME_EVENT") {
    if (!flow.enabledEventNames.includes(request.name)) return `The game has disabled the event ${request.name}.`
    // The engine would throw, which counts as a fault of the game.
    if (request.name === "setActivePlayers" && (request.args[0] ?? null) === null) {
      return "The event setActivePlayers needs an argument."
    }
  } else if (Object.keys(ctx.activePlayers ?? {}).length > 1) {
    return "Nobody can undo or redo while several players are active."
  }
  if (!isStale) return null
  return `The request was made for state ${request.stateID}, but the game is at state ${_stateID}. ${
    request.stateID > _stateID
      ? "It follows a move that was refused or undone."
      : "For simultaneous moves, set ignoreStaleStateID."
  }`
}

/** A plugin's own message may contain a stack or a secret, so it stays in the node's log. */
const refusalOf = (request: Request, { payload }: { readonly payload?: { readonly plugin?: string } }): string => {
  if (payload?.plugin !== undefined) return `The plugin ${payload.plugin} has declared the action invalid.`
  if ("name" in request) return `The move ${request.name} is invalid.`
  return `There is nothing that this player can ${request.type.toLowerCase()}.`
}

/** Returns the next match, or the reason for refusing the request. */
export const apply = (game: ProcessedGame, match: Match, playerID: string, request: Request): Match | string => {
  const state = load<State>(match.state)
  const objection = objectionTo(game, state, playerID, request)
  if (objection !== null) return objection
  // The reducer reads only the entries next to the present, and moves the others without looking at them.
  const undo = match.undo.map((text, at) => request.type === "UNDO" && at >= match.undo.length - 2 ? load(text) : text)
  const redo = match.redo.map((text, at) => request.type === "REDO" && at === 0 ? load(text) : text)
  const payload = "name" in request
    ? { type: request.name, args: throughJson(request.args), playerID }
    : { type: null, args: null, playerID }
  const next = engine.CreateGameReducer({ game })(
    { ...state, _undo: undo as Array<Undo>, _redo: redo as Array<Undo> },
    { type: request.type, payload } as LogEntry["action"]
  )
  if (next.transients?.error !== undefined) return refusalOf(request, next.transients.error)
  return withinLimits({
    ...match,
    state: stateText(next),
    undo: next._undo.map(undoText),
    redo: next._redo.map(undoText),
    log: [...match.log, ...(next.deltalog ?? []).map(entryOf)]
  })
}

/** Adds the state before a move to the recent ones, and drops those that every connected client must have by now. */
export const withRecent = (before: Match, after: Match, nowMs: number): Match => {
  const { log, logStart, movedAtMs: atMs = 0, state } = before
  const last = { state, stateID: load<State>(state)._stateID, logEnd: logStart + log.length, atMs }
  const fresh = [...before.recent ?? [], last].filter((one) => nowMs - one.atMs < recent.withinMs)
  const bytesLeft = statesBytesMax - sizeOf([after.state, ...after.undo, ...after.redo])
  const kept = newest(fresh.slice(-recent.countMax), Math.min(recent.bytesMax, bytesLeft), (one) => one.state.length)
  return { ...after, movedAtMs: nowMs, recent: kept }
}

/** A stored state after the `playerView` of the game and of its plugins, as JSON. A spectator's `playerID` is null. */
export const seenBy = (game: ProcessedGame, text: string, playerID: string | null): string =>
  JSON.stringify(filtered(game, load(text), playerID))

/** Converts `G`. The earlier states have the old shape, so they are dropped. */
export const migrate = (match: Match, convert: (G: unknown) => unknown): Match => {
  const state = load<State>(match.state)
  const next = { ...state, G: convert(state.G) ?? state.G }
  const undo = match.undo.length === 0 ? [] : [undoText({ G: next.G, ctx: next.ctx, plugins: next.plugins })]
  const { movedAtMs: _movedAtMs, recent: _recent, ...kept } = match
  return withinLimits({ ...kept, state: stateText(next), initial: null, undo, redo: [] })
}
