/** A checked definition, arranged for its calls. */
import type { Schema } from "effect"
import type { RoomOptions } from "../../protocol/Match.ts"
import { adapted, adaptedLeniently } from "../StandardSchemas.ts"
import type { Form, PlayerCount, TurnOptions } from "./Form.ts"
import { type Marked, marksOf, type Run } from "./Marks.ts"
import { Rewinder } from "./Rewind.ts"

export interface Named extends Marked {
  /** Such as `moves.bid`. */
  readonly path: string
  readonly Arg: Schema.Schema.AnyNoContext | undefined
}

export interface Plan {
  readonly form: Form
  readonly tickRate: number
  readonly hasLobby: boolean
  readonly isCommitted: boolean
  readonly predicts: boolean
  readonly playersFor: (options: RoomOptions) => Required<PlayerCount>
  readonly moves: ReadonlyMap<string, Named>
  readonly lobbyMoves: ReadonlyMap<string, Named>
  readonly timers: ReadonlyMap<string, Named>
  readonly lobbyTimers: ReadonlyMap<string, Named>
  /** Null if the game has no turns. */
  readonly turns: TurnOptions | null
  /** Null without `rewind`. */
  readonly rewinder: Rewinder | null
}

// Stored matches depend on these defaults, so they never change.
const usualSeatsMax = 8
const usualTickRate = 20

export const effectSchema = (schema: unknown): Schema.Schema.AnyNoContext | undefined =>
  adapted(schema) as Schema.Schema.AnyNoContext | undefined

/** For a state or a timer's argument. */
export const lenientSchema = (schema: unknown): Schema.Schema.AnyNoContext | undefined =>
  adaptedLeniently(schema) as Schema.Schema.AnyNoContext | undefined

const named = (group: string, rules: Readonly<Record<string, Run>> = {}): ReadonlyMap<string, Named> =>
  new Map(
    Object.entries(rules).map(([name, rule]) => {
      const marks = marksOf(rule)
      return [name, { ...marks, path: `${group}.${name}`, Arg: lenientSchema(marks.takes?.Arg) }]
    })
  )

export const hasLobby = ({ players }: Form): boolean => typeof players === "function" || players?.min !== undefined

export const pausesWhenAway = ({ lifetime, pauseWhenAway, step }: Form): boolean =>
  pauseWhenAway ?? (step !== undefined && lifetime === undefined)

export const hasTimers = ({ isCommitted, lobbyTimers, timers, turns }: Plan): boolean =>
  timers.size + lobbyTimers.size > 0 || (turns !== null && !isCommitted)

export const planOf = (form: Form): Plan => {
  const { players = {} } = form
  const fixed = typeof players === "function" ? {} : players
  const { min = 1, max = Math.max(min, usualSeatsMax) } = fixed
  const { tickRate = usualTickRate } = form
  return {
    form,
    tickRate,
    hasLobby: hasLobby(form),
    isCommitted: form.ordering === "committed",
    predicts: Boolean(form.prediction),
    playersFor: typeof players === "function" ? players : () => ({ min, max }),
    moves: named("moves", form.moves),
    lobbyMoves: named("lobby.moves", form.lobby?.moves),
    timers: named("timers", form.timers),
    lobbyTimers: named("lobby.timers", form.lobby?.timers),
    turns: form.turns === true ? {} : form.turns || null,
    rewinder: form.rewind === undefined ? null : new Rewinder(form, form.rewind, tickRate)
  }
}
