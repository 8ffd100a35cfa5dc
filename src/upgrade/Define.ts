/**
 * What rules from 0.6.0 and earlier import, so that their modules still load. No node runs such rules. `DefinedRules.ts`
 * applies the logs that they have written.
 */
import type { Command } from "../core/room/Commands.ts"
import { definedKey } from "../games/Given.ts"
import type { SeatId } from "../protocol/Ids.ts"
import type { RoomOptions } from "../protocol/Match.ts"

export { reasonOf, refuse } from "../core/data/Refusal.ts"

export type DefinedCommand = Command | { readonly _tag: "deadline"; readonly afterMs: number | null }

/** A registered symbol, because a game's bundle may contain its own copy of this module. */
const commandsKey = Symbol.for("hostless/Commands")

/** The next state and the commands in a rule's result. */
export const partsOf = (result: unknown): readonly [state: unknown, commands: ReadonlyArray<DefinedCommand>] =>
  Reflect.get(Object(result), commandsKey) ?? [result, []]

const including = (result: unknown, ...more: ReadonlyArray<DefinedCommand>): unknown => {
  const [state, commands] = partsOf(result)
  return { [commandsKey]: [state, [...commands, ...more]] }
}

export const define = (definition: object): object => ({ name: "game", ...definition, [definedKey]: true })

export const emit = (state: unknown, ...effects: ReadonlyArray<unknown>): unknown =>
  including(state, ...effects.map((effect) => ({ _tag: "emit", effect }) as const))

export const announce = (state: unknown, event: unknown, options?: { readonly to: SeatId }): unknown =>
  including(state, { _tag: "announce", event, to: options === undefined ? undefined : options?.to ?? NaN })

export const removePlayer = (state: unknown, seat: SeatId): unknown => including(state, { _tag: "remove", seat })

export const lockRoom = (state: unknown, on = true): unknown => including(state, { _tag: "lock", on })

export const closeRoom = (state: unknown): unknown => including(state, { _tag: "close" })

export const setOptions = (state: unknown, options: RoomOptions): unknown =>
  including(state, { _tag: "options", options })

export const setDeadline = (state: unknown, afterMs: number | null): unknown =>
  including(state, { _tag: "deadline", afterMs })
