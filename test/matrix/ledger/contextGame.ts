/**
 * The ledger's game in the form of `game()`. Each move also rolls a secret die and sets timers, so that the nodes disagree if
 * one of them loses a part of the context.
 */
import { z } from "zod"
import { type AnyGame, type Context, game, moveForEveryone, timer } from "../../../src/entries/games.ts"
import type { Mode } from "../modes.ts"

const Names = z.array(z.string())
const Shown = z.object({ moves: Names, deadlines: Names, armedBy: z.string(), version: z.int(), total: z.int() })
const Move = z.object({ move: z.string(), isIllegal: z.boolean().optional(), deadlineMs: z.int().optional() })

export const contextRulesFor = ({ engine, ordering }: Mode, { lifetime, version = 1 }: Partial<AnyGame>): AnyGame => {
  const hasTimers = ordering !== "committed"
  const report = (ctx: Context, name: string) => engine !== "tabs" && ctx.emit(name)
  const migrate = (old) => ({ ...old, version: old.version + 1 })
  const rules = game({
    name: "ledger",
    version,
    tickRate: 5,
    ordering: ordering ?? "tick",
    players: { max: 16 },
    ...lifetime && { lifetime },
    ...engine !== "tabs" && { Effect: z.string() },
    migrations: Object.fromEntries(Array.from({ length: version - 1 }, (_, at) => [at + 1, migrate])),
    State: Shown.extend({ dice: z.record(z.string(), z.int()) }),
    setup: () => ({ moves: [], deadlines: [], armedBy: "", version, total: 0, dice: {} }),
    moves: {
      play: moveForEveryone(Move, (state, { deadlineMs, isIllegal, move }, ctx) => {
        const die = ctx.random.die()
        state.moves.push(move)
        state.dice[ctx.seat ?? 0] = die
        report(ctx, move)
        if (isIllegal) return ctx.refuse(`${move} is illegal.`)
        if (!hasTimers) return
        ctx.after(300, "count", { key: move, arg: die })
        ctx.after(900, "forget", { key: ctx.seat ?? 0 })
        if (deadlineMs === undefined) return
        state.armedBy = move
        ctx.after(deadlineMs, "deadline")
      })
    },
    ...hasTimers && {
      timers: {
        count: timer(z.int(), (state, die) => state.total += die),
        forget: (state, ctx) => delete state.dice[ctx.key],
        deadline: (state, ctx) => {
          state.deadlines.push(`deadline of ${state.armedBy}`)
          report(ctx, state.deadlines.at(-1))
        }
      }
    },
    View: Shown,
    view: ({ dice: _, ...shown }) => shown,
    privateView: ({ dice }, seat) => dice[seat] ?? null
  })
  // The ledger sends the move's argument as the whole action.
  const { Logged, parse } = rules.context!.parsing!
  return {
    ...rules,
    Action: rules.Action!.fields.arg,
    context: { ...rules.context!, parsing: { Logged, parse: (arg) => parse({ move: "play", arg }) } }
  }
}
