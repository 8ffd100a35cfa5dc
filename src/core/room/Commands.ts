/** What a rule can ask of its room. It stays pure: it returns the commands together with its next state. */
import type { SeatId } from "../../protocol/Ids.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import { asStored } from "../data/StoredForm.ts"
import { ruleReturns } from "./RuleReturns.ts"

export type Command<Effect = unknown, Event = unknown> =
  | { readonly _tag: "emit"; readonly effect: Effect }
  | { readonly _tag: "announce"; readonly event: Event; readonly to: SeatId | undefined }
  | { readonly _tag: "remove"; readonly seat: SeatId }
  | { readonly _tag: "lock"; readonly on: boolean }
  | { readonly _tag: "close" }
  | { readonly _tag: "options"; readonly options: RoomOptions }
  | { readonly _tag: "deadline"; readonly afterMs: number | null }

/** Only a rule with a context returns these. `alarm` moves the deadline to the first timer, and `start` begins a match. */
export type ContextCommand =
  | Command
  | { readonly _tag: "alarm"; readonly atMs: number | null }
  | { readonly _tag: "start"; readonly seats: ReadonlyArray<SeatId> }

/** A registered symbol, because a game's bundle may contain its own copy of this module. */
const commandsKey: unique symbol = Symbol.for("hostless/Commands")

/** The result of `emit`, `setDeadline` and the other commands. Return it from the rule, or pass it to another. */
export interface WithCommands<State, Effect = never, Event = never> {
  readonly [commandsKey]: readonly [state: State, commands: ReadonlyArray<Command<Effect, Event>>]
}

export const noCommands: ReadonlyArray<never> = []

/** The commands in a rule's result. */
export const commandsOf = (result: unknown): ReadonlyArray<ContextCommand> =>
  (result as Partial<WithCommands<unknown>> | null)?.[commandsKey]?.[1] ?? noCommands

const unwrapped = (result: unknown): unknown =>
  commandsOf(result) === noCommands ? result : (result as WithCommands<unknown>)[commandsKey][0]

/** Takes the state from the result of a rule that has returned. From now on it is immutable. */
export const stateOf = (result: unknown): unknown => {
  ruleReturns.count++
  return unwrapped(result)
}

/** Whether a state is known to be plain data in its stored form. */
export type IsPlain = (state: unknown, before: unknown) => boolean

/** A rule's result with its state in the stored form. `before` is the state that the rule was given. */
export const normalised = (result: unknown, before?: unknown, isPlain?: IsPlain): unknown => {
  const returned = unwrapped(result)
  if (Object.is(returned, before) || isPlain?.(returned, before)) return result
  const state = asStored(returned, before)
  return Object.is(state, returned) ? result : returned === result ? state : including(state, commandsOf(result))
}

type Commanded<Given, Effect = never, Event = never> = Given extends
  WithCommands<infer State, infer Effects, infer Events> ? WithCommands<State, Effects | Effect, Events | Event>
  : WithCommands<Given, Effect, Event>

export const including = (given: unknown, more: ReadonlyArray<ContextCommand>): never =>
  ({ [commandsKey]: [unwrapped(given), [...commandsOf(given), ...more]] }) as never

/**
 * Sends effects to the server file's `onEffect`. They must match the game's `Effect` schema.
 * @example
 * ```ts
 * onAction: (state, { item }, seat) => emit({ ...state, waiting: seat }, { type: "charge", seat, item })
 * ```
 */
export const emit = <const Given, const Effect>(
  state: Given,
  ...effects: ReadonlyArray<Effect>
): Commanded<Given, Effect> => including(state, effects.map((effect) => ({ _tag: "emit", effect })))

/**
 * Sends an event to the clients' `room.onEvent`, for a sound or particles. It must match the game's `Event` schema, and
 * have at most 1,024 bytes. With `to`, only that seat's client receives it.
 * @example
 * ```ts
 * step: (state) => isHit(state) ? announce(hurt(state), { type: "hit", x: state.x }) : state
 * ```
 */
export const announce = <const Given, const Event>(
  state: Given,
  event: Event,
  options?: { readonly to: SeatId }
): Commanded<Given, never, Event> =>
  // A mistaken `options` must not turn an event for one seat into an event for everyone.
  including(state, [{ _tag: "announce", event, to: options === undefined ? undefined : options?.to ?? NaN }])

/** Removes a player, who cannot return to this room. The rules' `leave` follows. */
export const removePlayer = <const Given>(state: Given, seat: SeatId): Commanded<Given> =>
  including(state, [{ _tag: "remove", seat }])

/** Refuses new players, or admits them again. */
export const lockRoom = <const Given>(state: Given, isLocked = true): Commanded<Given> =>
  including(state, [{ _tag: "lock", on: isLocked }])

/** Ends the room. Its clients get the last view and then the error `closed`. Waiting effects are still delivered. */
export const closeRoom = <const Given>(state: Given): Commanded<Given> => including(state, [{ _tag: "close" }])

/** Changes some of the options of the next match. Only `onLobbyAction` may return it. */
export const setOptions = <const Given>(state: Given, options: RoomOptions): Commanded<Given> =>
  including(state, [{ _tag: "options", options }])

/**
 * Has `onDeadline` called once, after this much real time, even if the room is asleep by then. A room has one deadline,
 * so this replaces the previous one, and `null` cancels it. The start and the end of a match cancel it too.
 * @example
 * ```ts
 * onAction: (state, move) => setDeadline(play(state, move), 24 * 60 * 60 * 1000)
 * ```
 */
export const setDeadline = <const Given>(state: Given, afterMs: number | null): Commanded<Given> =>
  including(state, [{ _tag: "deadline", afterMs }])
