// @ts-nocheck -- `define` has no types any more.
/**
 * A game with accounts, effects, events and a migration, and, unless it is committed, with matches, deadlines and a
 * lifetime. Frozen data was written with these rules and schemas, so never change them.
 */
import { Schema } from "effect"
import { announce, define, emit, setDeadline } from "hostless/games"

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
  const note = (state, line) => ({ ...state, [field]: [...state[field], line] })

  /** @param {any} state @param {string} action @param {number} seat */
  const onAction = (state, action, seat) => {
    const [verb, word = ""] = action.split(" ")
    if (verb === "count") return { ...state, count: state.count + 1 }
    if (verb === "throw") throw new Error("A mistake in the rules.")
    const next = note(state, `${seat}: ${action}`)
    if (verb === "order") return emit(next, word)
    if (verb === "wait") return setDeadline(next, Number(word) * dayMs)
    return verb === "win" ? { ...next, winner: seat } : announce(next, word)
  }

  return define({
    name: "letters",
    version,
    tickRate: 10,
    ordering,
    seats: { min: 1, max: 4 },
    State: Schema.Struct({
      [field]: Schema.Array(Line),
      count: Schema.Int,
      winner: Schema.NullOr(Schema.Int)
    }),
    Input: Schema.Null,
    Action: Schema.String,
    Event: Schema.String,
    Effect: Schema.String,
    Answer: Schema.String,
    /** @returns {any} */
    initial: () => ({ [field]: [], count: 0, winner: null }),
    join: (state, seat, _profile, account) => note(state, `${seat}: is ${account?.id} of ${account?.data}`),
    leave: (state, seat) => note(state, `${seat}: has left`),
    step: (state) => state,
    onAction,
    onAnswer: (state, effect, answer) => {
      if (bug === "answer" && effect === "jam") throw new Error("A mistake in the rules.")
      return note(state, answer.ok ? answer.value : answer.reason)
    },
    view: (state) => ({ lines: state[field], count: state.count }),
    outcome: ({ winner }) => ({ standings: [], winner, over: winner !== null }),
    ...(version > 1 && { migrations: { 1: (/** @type {any} */ { moves, ...rest }) => ({ ...rest, history: moves }) } }),
    ...(ordering === "tick" && {
      lifetime: { roomMs: 90 * dayMs },
      onDeadline: (/** @type {any} */ state) => emit(note(state, "time is up"), "reminder"),
      match: {
        Options: Schema.Struct({ language: Schema.String }),
        defaults: { language: "en" },
        players: () => ({ min: 1, max: 4 }),
        absence: () => /** @type {const} */ ("forfeit"),
        pauseWhenAway: false,
        lateJoin: true
      }
    })
  })
}
