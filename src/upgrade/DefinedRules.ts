/**
 * Applies the logs that rules from `define` have written, with the results and the hashes that they had then. A room's `game` is
 * the game's own state here, without an envelope. Nothing is checked, because these rules have been accepted before.
 */
// oxlint-disable typescript/no-explicit-any -- the rules have no types any more
import { Schema } from "effect"
import { asStored } from "../core/data/StoredForm.ts"
import { isFinished } from "../core/room/BackendRecord.ts"
import type { Command } from "../core/room/Commands.ts"
import { isOn } from "../core/room/Match.ts"
import { spanMaxMs } from "../core/room/RoomTime.ts"
import { ruleReturns } from "../core/room/RuleReturns.ts"
import type { RuleCall, Transition } from "../core/room/Rules.ts"
import type { AnyGame } from "../games/Game.ts"
import { adapted, adaptedForLogs, adaptedLeniently } from "../games/StandardSchemas.ts"
import type { RoomSnapshot as RoomState } from "../protocol/Event.ts"
import type { SeatId } from "../protocol/Ids.ts"
import { type DefinedCommand, partsOf, reasonOf, refuse } from "./Define.ts"

type Defined = Readonly<Record<string, any>>

/** A registered symbol, because the loader may be in another bundle than the node. */
const readerKey = Symbol.for("hostless/DefinedRules")

/** Whether `readerOf` has made this game. */
export const isReader = (game: object): boolean => readerKey in game

/** The time counts from the end of the event, which the rule does not know yet. */
const commandOf = (command: DefinedCommand): Command =>
  command._tag !== "deadline" ? command : {
    _tag: "change",
    of: (room) => {
      const { afterMs } = command
      const isValid = afterMs === null || (typeof afterMs === "number" && afterMs >= 0 && afterMs <= spanMaxMs)
      if (room.time === undefined || !isValid) throw new TypeError("setDeadline cannot set this deadline.")
      const deadlineMs = afterMs === null || isFinished(room) ? null : room.time.elapsedMs + afterMs
      return { ...room, time: { ...room.time, deadlineMs } }
    }
  }

const transitionOf = (before: unknown, result: unknown): Transition => {
  if (result === undefined) throw new TypeError("A rule must return the next state.")
  const refusal = reasonOf(result)
  const [state, commands] = refusal === null ? partsOf(result) : [before, []]
  return { state, commands: commands.map(commandOf), refusal, hasReadClock: false }
}

const joined = (rules: Defined, state: unknown, room: RoomState, seat: SeatId, rule = "join"): unknown => {
  const { account, profile } = room.seats.findLast((record) => record.seat === seat)!
  return rules[rule](state, seat, profile, ...account === undefined ? [] : [account])
}

/** A match begins without a deadline, and its players join one by one. */
const begun = (rules: Defined, first: unknown, room: RoomState): Transition => {
  const commands: Array<Command> = room.match === null ? [] : [{ _tag: "alarm", atMs: null }]
  let state = first
  for (const seat of room.match?.players ?? []) {
    const next = transitionOf(state, joined(rules, state, room, seat))
    ruleReturns.count++
    state = asStored(next.state, state)
    commands.push(...next.commands)
  }
  return { state, commands, refusal: null, hasReadClock: false }
}

const moved = (rules: Defined, state: unknown, room: RoomState, action: unknown, by: SeatId | string): unknown => {
  const { match, options, seats } = room
  if (typeof by === "string") return rules.onSpectatorAction(state, action, by)
  if (rules.onLobbyAction !== undefined && match !== null && !isOn(match)) {
    return rules.onLobbyAction(state, action, by, { seats: seats.map(({ seat }) => seat), options })
  }
  if (match === null || (match.stage === "playing" && match.players.includes(by))) {
    return rules.onAction(state, action, by)
  }
  return rules.onSpectatorAction === undefined
    ? refuse("You are not playing in a match.")
    : rules.onSpectatorAction(state, action, seats.find(({ seat }) => seat === by)!.profile.name)
}

const resultOf = (rules: Defined, state: unknown, call: RuleCall, room: RoomState): unknown => {
  switch (call[0]) {
    case "timers":
      return rules.onDeadline(state)
    case "move":
      return moved(rules, state, room, call[1], call[2])
    case "join":
    case "onSignIn":
      return joined(rules, state, room, call[1], call[0])
    case "onCommand":
      return rules.onCommand(state, call[1], {
        players: room.seats.map(({ account, seat }) => ({ seat, id: account?.id ?? null })),
        stage: room.match?.stage ?? (isFinished(room) ? "over" : "playing")
      })
    default:
      return rules[call[0]](state, ...call.slice(1))
  }
}

const same = (state: unknown): unknown => state

const defaults: Defined = {
  name: "game",
  version: 1,
  tickRate: 20,
  ordering: "tick",
  Input: Schema.Null,
  join: same,
  leave: same,
  step: same,
  view: same,
  outcome: () => ({ standings: [], winner: null, over: false })
}

const schemas = { State: adaptedLeniently, Input: adapted, Action: adaptedForLogs, View: adapted, PrivateView: adapted }
const settings = ["actionBytesMax", "hasSecrets", "lifetime", "name", "ordering", "prepare", "tickRate", "version"]
const backendSchemas = ["Effect", "Answer", "AccountData", "Command"]
const features = ["step", "away", "back", "onSignIn", "onWake", "onAnswer", "onCommand", "onErase"]

const make = (definition: Defined): AnyGame => {
  const given = Object.fromEntries(Object.entries(definition).filter(([, member]) => member !== undefined))
  const rules: Defined = { ...defaults, ...given }
  const { match } = rules
  const bound = (rule: string): Defined => rules[rule] && { [rule]: rules[rule].bind(rules) }
  return {
    [readerKey]: true,
    ...Object.fromEntries(settings.map((member) => [member, rules[member]])),
    definition,
    ...Object.fromEntries(Object.entries(schemas).map(([member, adapt]) => [member, adapt(rules[member])])),
    ...Object.fromEntries(backendSchemas.map((member) => [member, adaptedLeniently(rules[member])])),
    Event: adapted(rules.Event),
    seats: rules.seats ?? { min: 1, max: Math.max(8, match?.players(match.defaults).max ?? 0) },
    match: match && { ...match, Options: adapted(match.Options), pauseWhenAway: match.pauseWhenAway !== false },
    has: {
      ...Object.fromEntries(features.map((rule) => [rule, rule in given])),
      timers: "onDeadline" in given,
      spectatorMoves: "onSpectatorAction" in given
    },
    written: {},
    moves: {},
    shownTimers: [],
    datedTimers: [],
    initial: (seed: number, options: unknown, secret: unknown, last: unknown) =>
      rules.initial(seed, options, secret, rules.onLobbyAction && last),
    stateIn: ({ game }: RoomState) => game,
    run: (state: unknown, call: RuleCall, room: RoomState) =>
      call[0] === "setup" ? begun(rules, state, room) : transitionOf(state, resultOf(rules, state, call, room)),
    contextView: () => ({ timers: [], result: null, lobby: null }),
    ...bound("view"),
    ...bound("privateView"),
    ...bound("outcome"),
    ...bound("ahead"),
    ...bound("predict")
  } as never
}

const readers = new WeakMap<object, AnyGame>()

/** These rules as a game that can apply its own logs and show their views. It must not host a room. */
export const readerOf = (definition: object): AnyGame =>
  readers.get(definition) ?? readers.set(definition, make(definition)).get(definition)!

/** The room's game after the reader's migrations, as far as a replay's hashes cover it. Null if it has none from that version. */
export const migratedBy = ({ definition, version }: AnyGame, from: number, room: RoomState): RoomState | null => {
  let game = structuredClone(room.game)
  for (let at = from; at < version; at++) {
    const step = (definition as Defined).migrations?.[at]
    if (step === undefined) return null
    game = (step.state ?? step)(game)
  }
  return { ...room, game: asStored(game), match: room.match && { ...room.match, held: [] } }
}
