/**
 * A game from `game` with a lobby, secret dice, timers, effects, commands and a migration. Every rule that draws a die
 * writes to the log or to a hand, so a generator that has lost its place shows. Frozen data was written with these
 * rules and schemas, so never change them.
 */
import { Schema } from "effect"
import { game, move, timer } from "hostless/games"

const hourMs = 3_600_000

/** @template {Schema.Schema.Any} S @param {S} value */
const bySeat = (value) => Schema.Record({ key: Schema.String, value })

/** @typedef {(state: any, ctx: any) => void} Rule */
/** @typedef {(state: any, arg: any, ctx: any) => void} RuleWithArgument */

/**
 * @param {number} version 1 or 2
 * @param {"tick" | "committed" | "predicted"} kind A committed game has no lobby or timers, and a predicted one no secrets.
 * @param {{ hasBug?: boolean, hasServer?: boolean }} [setting] With the bug, the timer "jam" throws.
 * @returns {import("hostless/games").AnyGame}
 */
export const dice = (version, kind, { hasBug = false, hasServer = true } = {}) => {
  const field = version === 1 ? "lines" : "history"
  /** @param {any} ctx @returns {number} */
  const draw = (ctx) => ctx.random.int(1, 1_000_000)
  /** @type {RuleWithArgument} */
  const note = (state, line, ctx) => void state[field].push(`${line} (${draw(ctx)})`)

  /** @type {RuleWithArgument} */
  const roll = (state, word, ctx) => {
    state.hands[ctx.seat].push(ctx.random.die(ctx.options?.sides ?? 6), ...ctx.random.shuffle([1, 2, 3]))
    state.mood = undefined
    note(state, `${ctx.seat} rolls ${word}`, ctx)
    ctx.announce(word)
  }

  /** Logs the exact time at which each bell is due on the room's clock, and the hours that are left. @type {Rule} */
  const look = (state, ctx) => {
    const bells = ["early", "late", 1].map((key) => {
      const leftMs = ctx.timeLeft("bell", key)
      return leftMs === null ? `no ${key}` : `${key} at ${ctx.now + leftMs} in ${Math.round(leftMs / hourMs)} h`
    })
    note(state, `${ctx.seat} looks: ${bells.join(", ")}`, ctx)
  }

  const Bell = Schema.Struct({ key: Schema.Union(Schema.String, Schema.Int), hours: Schema.Int })

  /** @type {any} */
  const timedMoves = {
    look,
    wind: move(Bell, /** @type {RuleWithArgument} */ (state, { hours, key }, ctx) => {
      ctx.after(hours * hourMs, "bell", { key, arg: { hours } })
      note(state, `${ctx.seat} winds ${key}`, ctx)
    }),
    jam: /** @type {Rule} */ (_state, ctx) => ctx.after(100, "jam"),
    win: /** @type {Rule} */ (state, ctx) => {
      note(state, `${ctx.seat} wins`, ctx)
      ctx.end({ winner: ctx.seat })
    }
  }

  /** @type {any} */
  const timed = {
    players: { min: hasServer ? 2 : 1, max: 4 },
    pauseWhenAway: false,
    lifetime: { roomMs: 90 * 24 * hourMs },
    Options: Schema.Struct({ sides: Schema.Int }),
    defaults: { sides: 6 },
    PlayerOptions: Schema.Struct({ piece: Schema.String }),
    playerDefaults: { piece: "hat" },
    lobby: {
      State: Schema.Struct({ teams: bySeat(Schema.String) }),
      setup: () => ({ teams: {} }),
      moves: {
        team: move(Schema.String, /** @type {RuleWithArgument} */ (lobby, team, ctx) => {
          lobby.teams[ctx.seat] = team
        })
      }
    },
    shownTimers: ["bell"],
    timers: {
      bell: timer(
        Schema.Struct({ hours: Schema.Int }),
        /** @type {RuleWithArgument} */ (state, { hours }, ctx) => note(state, `${ctx.key} rings after ${hours} h`, ctx)
      ),
      jam: /** @type {Rule} */ (state, ctx) => {
        if (hasBug) throw new Error("A mistake in the rules.")
        note(state, "the jam clears", ctx)
      }
    }
  }

  /** @type {any} */
  const served = {
    Effect: Schema.String,
    Answer: Schema.String,
    /** @param {any} state @param {string} _effect @param {any} answer @param {any} ctx */
    onAnswer: (state, _effect, answer, ctx) => note(state, answer.ok ? answer.value : answer.reason, ctx),
    Command: Schema.String,
    onCommand: note
  }

  /** @type {any} */
  const predicted = {
    prediction: true,
    Input: Schema.Int,
    /** @type {RuleWithArgument} */
    step: (state, inputs, ctx) => {
      for (const { input, seat } of inputs) {
        if (state.held[seat] !== input) note(state, `${seat} holds ${input}`, ctx)
        state.held[seat] = input
      }
    }
  }

  /** @type {any} */
  const definition = {
    name: kind === "predicted" ? "race" : "dice",
    version,
    tickRate: 10,
    ordering: kind === "committed" ? "committed" : "tick",
    State: Schema.Struct({
      [field]: Schema.Array(Schema.String),
      hands: bySeat(Schema.Array(Schema.Int)),
      held: bySeat(Schema.Int),
      mood: Schema.optional(Schema.String)
    }),
    Event: Schema.String,
    setup: (/** @type {any} */ ctx) => ({ [field]: [`begins (${draw(ctx)})`], hands: {}, held: {}, mood: "calm" }),
    /** @type {Rule} */
    join: (state, ctx) => {
      state.hands[ctx.seat] = []
      const piece = ctx.player(ctx.seat).options?.piece
      note(state, `${ctx.seat} is ${ctx.account(ctx.seat)?.id} with ${piece} in ${ctx.lobby?.teams[ctx.seat]}`, ctx)
    },
    leave: /** @type {Rule} */ (state, ctx) => note(state, `${ctx.seat} has left`, ctx),
    moves: {
      roll: move(Schema.String, roll),
      ...kind !== "committed" && timedMoves,
      ...hasServer && {
        order: move(Schema.String, /** @type {RuleWithArgument} */ (state, item, ctx) => {
          note(state, `${ctx.seat} orders ${item}`, ctx)
          ctx.emit(item)
        })
      }
    },
    view: (/** @type {any} */ state) => ({
      lines: state[field],
      mood: state.mood ?? null,
      ...kind === "predicted" && { hands: state.hands }
    }),
    ...kind !== "predicted" &&
      { privateView: (/** @type {any} */ state, /** @type {number} */ seat) => ({ hand: state.hands[seat] ?? [] }) },
    ...version > 1 && {
      migrations: {
        1: (/** @type {any} */ { lines, ...rest }, /** @type {any} */ ctx) => ({
          ...rest,
          history: [...lines, `migrated (${draw(ctx)})`]
        })
      }
    },
    ...kind !== "committed" && timed,
    ...kind === "predicted" && predicted,
    ...hasServer && served
  }
  return game(definition)
}
