/** `former.js` as its developer would port it: with the same versions and states, and the deadline as a timer. */
import { game, move, Schema } from "hostless/games"
import { letters as former } from "./former.js"

const dayMs = 86_400_000

/**
 * @param {number} version 1 or 2
 * @param {"tick" | "committed"} ordering
 * @param {string} [bug] With "answer", the answer to the effect "jam" throws. With "state", no room may hold "spoil".
 * @returns {import("hostless/games").AnyGame}
 */
export const letters = (version, ordering, bug) => {
  const Line = bug === "state" ? Schema.String.pipe(Schema.filter((line) => !line.endsWith("spoil"))) : Schema.String
  const field = version === 1 ? "moves" : "history"
  /** @param {any} state @param {string} line */
  const note = (state, line) => void state[field].push(line)

  /** @param {any} state @param {string} action @param {import("hostless/games").PlayerContext} ctx */
  const act = (state, action, ctx) => {
    const [verb, word = ""] = action.split(" ")
    if (verb === "count") return void state.count++
    if (verb === "throw") throw new Error("A mistake in the rules.")
    note(state, `${ctx.seat}: ${action}`)
    if (verb === "order") return ctx.emit(word)
    if (verb === "wait") return ctx.after(Number(word) * dayMs, "deadline")
    if (verb !== "win") return ctx.announce(word)
    state.winner = ctx.seat
    ctx.end({ winner: ctx.seat })
  }

  /** @type {any} */
  const ticking = {
    players: { min: 1, max: 4 },
    lifetime: { roomMs: 90 * dayMs },
    Options: Schema.Struct({ language: Schema.String }),
    defaults: { language: "en" },
    lateJoin: true,
    timers: {
      /** @param {any} state @param {import("hostless/games").Context} ctx */
      deadline: (state, ctx) => {
        note(state, "time is up")
        ctx.emit("reminder")
      }
    }
  }

  return game({
    name: "letters",
    version,
    tickRate: 10,
    ordering,
    players: { max: 4 },
    State: Schema.Struct({ [field]: Schema.Array(Line), count: Schema.Int, winner: Schema.NullOr(Schema.Int) }),
    Event: Schema.String,
    Effect: Schema.String,
    Answer: Schema.String,
    setup: () => ({ [field]: [], count: 0, winner: null }),
    /** @param {any} state @param {import("hostless/games").PlayerContext} ctx */
    join: (state, { account, seat }) => note(state, `${seat}: is ${account(seat)?.id} of ${account(seat)?.data}`),
    /** @param {any} state @param {import("hostless/games").PlayerContext} ctx */
    leave: (state, { seat }) => note(state, `${seat}: has left`),
    moves: { act: move(Schema.String, act) },
    /** @param {any} state @param {string} effect @param {import("hostless/games").Answer<string>} answer */
    onAnswer: (state, effect, answer) => {
      if (bug === "answer" && effect === "jam") throw new Error("A mistake in the rules.")
      note(state, answer.ok ? answer.value : answer.reason)
    },
    view: (/** @type {any} */ state) => ({ lines: state[field], count: state.count }),
    ...(version > 1 && { migrations: { 1: (/** @type {any} */ { moves, ...rest }) => ({ ...rest, history: moves }) } }),
    ...(ordering === "tick" && ticking),
    formerRules: [1, 2].slice(0, version).map((one) => former(one, ordering, bug))
  })
}

export default letters(
  Number(process.env["GOLDEN_VERSION"] ?? 1),
  process.env["GOLDEN_ORDERING"] === "committed" ? "committed" : "tick",
  process.env["GOLDEN_BUG"]
)
