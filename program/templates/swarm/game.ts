/**
 * The rules: lead the largest shoal in the sea. Eat plankton to grow, and swim into smaller shoals to take their fish.
 * A dash costs fish, and jellyfish sting only large shoals, so small ones can shelter among them.
 */
import { game, withoutDraft } from "hostless/games"
import { bot } from "./bot.ts"
import { distance, isAlive, radiusOf, rules, seenBy, swim } from "./physics.ts"
import { Input, PrivateView, State, View, type World } from "./schemas.ts"
import { advance, newJelly, newPlankton, newShoal, rank, shoalOf } from "./world.ts"

export default game({
  name: "my-game",
  // Increase this when the state changes, and add `migrations` to continue stored matches, or `startsAfreshAt`.
  version: 1,
  tickRate: 20,
  players: { max: 100 },
  State,
  View,
  PrivateView,
  Input,
  setup: ({ random }) => {
    const state: World = { shoals: [], plankton: [], jellies: [], lastId: 0, ranking: [] }
    state.plankton = Array.from({ length: rules.plankton }, () => newPlankton(state, random))
    state.jellies = Array.from({ length: rules.jellies }, () => newJelly(state, random))
    return state
  },
  join: (state, { random, seat }) => state.shoals.push(newShoal(state, random, seat)),
  leave: (state, { seat }) => {
    state.shoals = state.shoals.filter(({ id }) => id !== seat)
    rank(state)
  },
  away: (state, { seat }) => Object.assign(shoalOf(state, seat), { heading: null, dash: false }),
  moves: {
    respawn: (state, { random, refuse, seat }) => {
      const shoal = shoalOf(state, seat)
      if (isAlive(shoal)) return refuse("Your shoal is still swimming.")
      Object.assign(shoal, newShoal(state, random, seat), { heading: shoal.heading, dash: shoal.dash })
    }
  },
  /** `step` builds the next state itself: it copies the shoals, and replaces the other lists as a whole. */
  step: withoutDraft((before, inputs, ctx) => {
    const state = { ...before, shoals: before.shoals.map((shoal) => ({ ...shoal })) }
    for (const { input, seat } of inputs) Object.assign(shoalOf(state, seat), input)
    advance(state, ctx)
    return state
  }),
  view: ({ ranking }) => ({ leaders: ranking.slice(0, 10), count: ranking.length }),
  /** A client is sent only what is near its shoal. */
  privateView: (state, seat) => {
    const me = shoalOf(state, seat)
    return { ...seenBy(me, state), me, rank: state.ranking.findIndex(({ id }) => id === seat) + 1 }
  },
  /** Shows a player's own input at once, before the host confirms it. */
  predictPrivate: (seen, _seat, inputs) => {
    if (!isAlive(seen.me)) return seen
    const me = swim({ ...seen.me, ...inputs.at(-1) })
    return { ...seen, me, plankton: seen.plankton.filter((one) => distance(me, one) > radiusOf(me)) }
  },
  scores: ({ shoals }) => Object.fromEntries(shoals.map(({ fish, id }) => [id, fish])),
  bot
})
