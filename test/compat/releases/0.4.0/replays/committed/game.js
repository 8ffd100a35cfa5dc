/**
 * The rules: four in a row. There are no ticks: `step` is called once a majority of the nodes has stored a move, so a
 * move that a player has seen is never undone.
 */
import { Schema } from "effect"
import { define } from "hostless/games"

export const rules = { columns: 7, rows: 6, inARow: 4 }

/** Each column lists the seats that own its discs, from the bottom up. */
const empty = { columns: Array.from({ length: rules.columns }, () => []), winner: null, over: false }

/** Whether this seat wins by dropping a disc into this column. */
const wins = (columns, seat, column) => {
  const beside = (dx, dy, far = 1) =>
    columns[column + far * dx]?.[columns[column].length + far * dy] === seat ? 1 + beside(dx, dy, far + 1) : 0
  return [[1, 0], [0, 1], [1, 1], [1, -1]].some(([dx, dy]) => beside(dx, dy) + 1 + beside(-dx, -dy) >= rules.inARow)
}

/** The seat whose turn it is: the next one after the seat that moved last. */
const turnOf = ({ last, scores }) => {
  const seats = Object.keys(scores).map(Number)
  return seats.find((seat) => seat > last) ?? seats[0] ?? null
}

/** An illegal move changes nothing. Once a round is over, any move clears the board. */
const move = (state, { input: { column }, seat }) => {
  if (state.over) return { ...state, ...empty }
  if (seat !== turnOf(state) || state.columns[column].length === rules.rows) return state
  const columns = state.columns.map((discs, at) => at === column ? [...discs, seat] : discs)
  return wins(state.columns, seat, column)
    ? { columns, last: seat, over: true, winner: seat, scores: { ...state.scores, [seat]: state.scores[seat] + 1 } }
    : { ...state, columns, last: seat, over: columns.every(({ length }) => length === rules.rows) }
}

export default define({
  name: "my-committed",
  // Increase this when the rules change. Nodes with different versions do not play together.
  version: 1,
  // How many times per second bots think.
  tickRate: 10,
  ordering: "committed",
  seats: { min: 1, max: 4 },
  State: Schema.Struct({
    columns: Schema.Array(Schema.Array(Schema.Int)),
    scores: Schema.Record({ key: Schema.String, value: Schema.Int }),
    last: Schema.Int,
    winner: Schema.NullOr(Schema.Int),
    over: Schema.Boolean
  }),
  Input: Schema.Struct({ column: Schema.Int.pipe(Schema.between(0, rules.columns - 1)) }),
  initial: () => ({ ...empty, scores: {}, last: 0 }),
  join: (state, seat) => ({ ...state, scores: { ...state.scores, [seat]: 0 } }),
  leave: (state, seat) => {
    const { [seat]: _gone, ...scores } = state.scores
    return { ...state, ...empty, scores }
  },
  step: (state, inputs) => inputs.reduce(move, state),
  /** The part of the state that is sent to clients. */
  view: (state) => ({ ...state, rules, turn: turnOf(state) }),
  outcome: ({ scores, winner }) => ({
    standings: Object.entries(scores).map(([seat, score]) => ({ seat: Number(seat), score, gamesWon: 0 })),
    winner,
    over: false
  }),
  /** The bot pauses briefly. Then it wins if it can, blocks its opponent if it must, or else picks a random column. */
  bot: {
    start: 0,
    think: ({ columns, last, over, scores, turn }, seat, waited, random) => {
      if (turn !== seat || Object.keys(scores).length < 2) return { input: null, memory: 0 }
      if (waited < (over ? 30 : 5)) return { input: null, memory: waited + 1 }
      const free = [...columns.keys()].filter((column) => over || columns[column].length < rules.rows)
      const winning = (who) => free.find((column) => wins(columns, who, column))
      return {
        input: { column: winning(seat) ?? winning(last) ?? free[Math.floor(random() * free.length)] },
        memory: 0
      }
    }
  }
})
