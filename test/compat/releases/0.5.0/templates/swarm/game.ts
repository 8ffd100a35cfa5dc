/**
 * The rules: lead the largest shoal in the sea. Eat plankton to grow, and swim into smaller shoals to take their fish.
 * A dash costs fish, and jellyfish sting only large shoals, so small ones can shelter among them.
 */
import { define, Random, refuse } from "hostless/games"
import { bot } from "./bot.ts"
import { distance, isAlive, isWild, radiusOf, rules, seenBy, swim } from "./physics.ts"
import { Action, Input, PrivateView, type Shoal, State, View } from "./schemas.ts"
import { addWildShoals, edit, feed, hunt, move, newJelly, newPlankton, newShoal, rank } from "./world.ts"

const empty = { shoals: [], plankton: [], jellies: [], tick: 0, lastId: 0, ranking: [] }

const shoalOf = ({ shoals }: State, seat: number) => shoals.find(({ id }) => id === seat)!
const changed = (shoals: State["shoals"], seat: number, change: Partial<Shoal>) =>
  shoals.map((shoal) => shoal.id === seat ? { ...shoal, ...change } : shoal)

export default define({
  name: "my-swarm",
  // Increase this when the rules change. Nodes with different versions do not play together.
  version: 1,
  tickRate: 20,
  seats: { min: 1, max: 100 },
  State,
  View,
  PrivateView,
  Input,
  Action,
  initial: (seed) =>
    edit({ ...empty, random: Random.make(seed) }, (world) => {
      world.plankton = Array.from({ length: rules.plankton }, () => newPlankton(world))
      world.jellies = Array.from({ length: rules.jellies }, () => newJelly(world))
    }),
  join: (state, seat) => edit(state, (world) => world.shoals = [...world.shoals, newShoal(world, seat)]),
  leave: (state, seat) =>
    edit(state, (world) => {
      world.shoals = world.shoals.filter(({ id }) => id !== seat)
      rank(world)
    }),
  away: (state, seat) => ({ ...state, shoals: changed(state.shoals, seat, { heading: null, dash: false }) }),
  onAction: (state, _respawn, seat) => {
    const { dash, fish, heading } = shoalOf(state, seat)
    if (fish > 0) return refuse("Your shoal is still swimming.")
    return edit(state, (world) => {
      world.shoals = changed(world.shoals, seat, { ...newShoal(world, seat), heading, dash })
    })
  },
  step: (state, inputs) =>
    edit(state, (world) => {
      world.tick++
      for (const { input, seat } of inputs) world.shoals = changed(world.shoals, seat, input)
      move(world)
      feed(world)
      if (world.tick % 2 === 0) hunt(world)
      // Every player is sent each change of the leaderboard, so it changes only twice a second.
      if (world.tick % 10 === 0) {
        addWildShoals(world)
        rank(world)
      }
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
  outcome: ({ shoals }) => ({
    standings: shoals.filter((shoal) => !isWild(shoal)).map(({ fish, id }) => ({ seat: id, score: fish, gamesWon: 0 })),
    winner: null,
    over: false
  }),
  bot
})
