/** The helpers such as `move` and `timer`, which add to a rule what a plain function cannot say. */
import type { ArgumentSchema, SchemaOf } from "../StandardSchemas.ts"

/** A registered symbol, because a game's bundle may contain its own copy of this module. */
const key = Symbol.for("hostless/Rule")

export type Run = (...given: ReadonlyArray<any>) => unknown

/** A rule as `game` calls it. */
export interface Marked {
  readonly run: Run
  /** Set if the rule has an argument, even if its schema is `undefined` by mistake. */
  readonly takes?: { readonly Arg: unknown }
  readonly isForEveryone?: true
  readonly isOutOfTurn?: true
  readonly isWithoutDraft?: true
  readonly keepsDate?: true
}

export const marksOf = (rule: Run): Marked => Reflect.get(rule, key) ?? { run: rule }

/** The result calls the rule, so that one rule can use another. The rule itself may be in use without the mark. */
const marked = (helper: string, rule: unknown, marks: Omit<Marked, "run">): never => {
  if (typeof rule !== "function") {
    throw new TypeError(`${helper} needs ${marks.takes ? "a schema, and then " : ""}a function as its last argument.`)
  }
  const known = marksOf(rule as Run)
  return Object.assign((...given: ReadonlyArray<unknown>) => known.run(...given), {
    [key]: { ...known, ...marks }
  }) as never
}

/** A schema that coerces, or is declared by its output alone, has no useful type for its input. */
type Input<Sent, Arg> = unknown extends Sent ? Arg : Sent

// The helpers return anonymous function types. Only then does the compiler wait for `State` before it checks their rules.

/**
 * A move with an argument, which the schema parses before the rule gets it. A move without one is a plain function.
 * @example
 * ```ts
 * moves: {
 *   bid: move(Schema.Int, (state, coins, ctx) => {
 *     if (coins <= state.high) return ctx.refuse("Bid higher.")
 *     state.high = coins
 *   })
 * }
 * ```
 */
export const move = <Arg, State, Ctx, Sent = Arg>(
  Arg: ArgumentSchema<Arg, Sent>,
  rule: (state: State, arg: NoInfer<Arg>, ctx: Ctx) => void
): { (state: State, ctx: Ctx): void; readonly "~arg": [Input<Sent, Arg>]; readonly "~parsed": [Arg] } =>
  marked("move", rule, { takes: { Arg } })

/** A timer with an argument, which `ctx.after` takes as `arg`. A timer without one is a plain function. */
export const timer = <Arg, State, Ctx>(
  Arg: SchemaOf<Arg>,
  rule: (state: State, arg: NoInfer<Arg>, ctx: Ctx) => void
): { (state: State, ctx: Ctx): void; readonly "~arg": [Arg] } => marked("timer", rule, { takes: { Arg } })

/** A spectator has no seat, and chooses its own `name`. */
export type Anyone<Ctx> = Omit<Ctx, "seat"> & { readonly seat: number | null }

/**
 * Like `move`, but spectators may make it too. `ctx.seat` is then null.
 * @example
 * ```ts
 * chat: moveForEveryone(Schema.String, (lobby, text, ctx) => lobby.lines.push(`${ctx.name}: ${text}`))
 * ```
 */
export const moveForEveryone = <Arg, State, Ctx, Sent = Arg>(
  Arg: ArgumentSchema<Arg, Sent>,
  rule: (state: State, arg: NoInfer<Arg>, ctx: Anyone<Ctx>) => void
): { (state: State, ctx: Ctx): void; readonly "~arg": [Input<Sent, Arg>]; readonly "~parsed": [Arg] } =>
  marked("moveForEveryone", rule, { takes: { Arg }, isForEveryone: true })

/**
 * In a game with `turns`, a move that any player of the match may make at any time.
 * @example
 * ```ts
 * resign: outOfTurn((state, ctx) => ctx.resign()),
 * offer: outOfTurn(move(Schema.Int, (state, coins) => void (state.offer = coins)))
 * ```
 */
export const outOfTurn = <State, Ctx, Sent = null, Parsed = null>(
  rule: { (state: State, ctx: Ctx): void; readonly "~arg"?: Sent; readonly "~parsed"?: Parsed }
): { (state: State, ctx: Ctx): void; readonly "~arg": NoInfer<Sent>; readonly "~parsed": NoInfer<Parsed> } =>
  marked("outOfTurn", rule, { isOutOfTurn: true })

/**
 * A timer that no outage or restore postpones. Unlike the option of `ctx.after`, this also reaches timers that are already running.
 * @example
 * ```ts
 * timers: { sell: keepsDate((state, ctx) => ctx.end({ winner: state.bidder })) }
 * ```
 */
export const keepsDate = <State, Ctx, Arg = null>(
  rule: { (state: State, ctx: Ctx): void; readonly "~arg"?: Arg }
): { (state: State, ctx: Ctx): void; readonly "~arg": NoInfer<Arg> } => marked("keepsDate", rule, { keepsDate: true })

/** The opposite of `Draft`. */
export type Frozen<A> = A extends Uint8Array | string | number | boolean | null | undefined ? A
  : unknown extends A ? A
  : { readonly [Key in keyof A]: Frozen<A[Key]> }

/**
 * A rule that gets the state itself, must not change it, and returns the next one. That saves the comparison of the whole
 * state after the rule, and the memory for a mutable copy.
 * @example
 * ```ts
 * step: withoutDraft((state) => ({ ...state, fish: state.fish.map(swim) }))
 * ```
 */
export const withoutDraft = <State, Rest extends ReadonlyArray<unknown>>(
  rule: (state: Frozen<State>, ...rest: Rest) => NoInfer<Frozen<State>>
): (state: State, ...rest: Rest) => void => marked("withoutDraft", rule, { isWithoutDraft: true })
