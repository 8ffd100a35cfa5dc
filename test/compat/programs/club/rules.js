// @ts-nocheck -- one definition takes the schemas of three libraries.
/** Two against two, with saved data, ratings, parties, purchases and replays. The three games differ in their schemas. */
import { game, move, timer } from "hostless/games"

const hour = 3_600_000
const { GOLDEN_BUG, GOLDEN_EDITION } = process.env

/** The first edition has no hats. The third expects stored data to have a field that no migration adds. */
const edition = Number(GOLDEN_EDITION ?? 2)

export const club = (name, { Int, list, struct, Text, wrap }, more = {}) => {
  const savedDefaults = { games: 0, wins: 0, gold: 0, ...edition > 1 && { hats: 0 }, ...edition > 2 && { boots: 0 } }
  const bell = timer(wrap(Text), (state, word) => void state.lines.push(`${word} rings`))
  const definition = {
    name,
    tickRate: 10,
    players: { min: 4, max: 4 },
    queue: { teams: 2, rated: true },
    lifetime: { roomMs: 2_000 * hour },
    pauseWhenAway: false,
    replays: { keepMs: 2_000 * hour },
    State: wrap(struct({ lines: list(Text) })),
    Effect: wrap(struct({ account: Text, price: Int })),
    Answer: wrap(struct({ gold: Int })),
    shownTimers: ["bell"],
    setup: (ctx) => ({
      lines: ctx.players.map(({ name, seat }) => `${name} has won ${ctx.saved(seat).wins}`).sort()
    }),
    moves: {
      roll: move(wrap(struct({ word: Text })), (state, { word }, ctx) => {
        state.lines.push(`${ctx.name} rolls ${word} (${ctx.random.int(1, 1_000_000)})`)
      }),
      wind: move(wrap(Int), (_state, hours, ctx) => ctx.after(Number(hours) * hour, "bell", { arg: "the bell" })),
      buy: move(wrap(Int), (_state, price, ctx) => ctx.emit({ account: ctx.account(ctx.seat).id, price })),
      win: (_state, ctx) => {
        const { team } = ctx.player(ctx.seat)
        const winners = ctx.players.filter((one) => one.team === team)
        ctx.end({ winners: winners.map((one) => one.seat) })
      }
    },
    timers: { bell },
    onAnswer: (state, { price }, answer) => {
      state.lines.push(`paid ${price}, ${answer.ok ? `${answer.value.gold} left` : answer.reason}`)
    },
    Saved: wrap(struct(Object.fromEntries(Object.keys(savedDefaults).map((field) => [field, Int])))),
    savedDefaults,
    savedMigrations: edition > 1 ? [(old) => ({ ...old, hats: 1 })] : [],
    settle: (saved, result, seat) => {
      if (GOLDEN_BUG) throw new Error("A mistake in settle.")
      saved.games++
      if (result.winners.includes(seat)) saved.wins++
    },
    mergeSaved: (saved, guest) => {
      for (const field of ["games", "wins", "gold"]) saved[field] += guest[field]
    },
    leaderboards: { wins: (saved) => saved.wins },
    ...more
  }
  return game(definition)
}
