/** Plays a whole card game in virtual time, and records everything that an opponent and two spectators receive. */
import { Effect, Layer } from "effect"
import { assert } from "vitest"
import { viewCodec } from "../../../../src/core/client/session/ViewCodec.ts"
import { protocolVersion } from "../../../../src/protocol/Discovery.ts"
import { type InputNumber, mainRoom, type SeatId } from "../../../../src/protocol/Ids.ts"
import { type Cluster, eventually, inCluster } from "../../../matrix/effects.ts"
import type { Way } from "../../../matrix/modes.ts"
import { openTab, playerOf, type Tab } from "../actions/tab.ts"
import { fixedHand, type Hand, showdown, type View } from "./showdown.ts"

type Ordering = "tick" | "committed"

const handOf = (tab: Tab) => tab.session.views.shown?.own?.privateView as Hand | undefined
const until = (what: string, holds: () => boolean) => eventually(what, Effect.sync(holds))

/** Changes the output of the system's generator, and with it the room's secret, without changing any timing. */
const withEntropy = (variation: number) => {
  let isVaried = false
  const vary = (): void => {
    if (isVaried) return
    isVaried = true
    // The story restores the real generator when it ends.
    const { getRandomValues } = crypto
    Reflect.set(crypto, "getRandomValues", (bytes: Uint8Array) => {
      getRandomValues.call(crypto, bytes)
      // A reign's nonce is drawn by itself, and is public.
      if (!new Error().stack!.includes("freshNonce")) bytes[0]! ^= variation
      return bytes
    })
  }
  return { services: Layer.effectDiscard(Effect.sync(vary)) }
}

const play = Effect.fnUntraced(function*(cluster: Cluster, pick: 1 | 2) {
  const codec = viewCodec(cluster.running.release.game)
  const [player, opponent] = [yield* openTab(cluster, 1), yield* openTab(cluster, 2)]
  const [plain, packed] = [yield* openTab(cluster, 3, "Plain"), yield* openTab(cluster, 4, "Packed")]
  for (const tab of [opponent, packed]) tab.put({ _tag: "reads", codec })
  // A spectator claims to have held the player's seat.
  const { subscription } = packed.session
  const claim = { subscription, room: mainRoom, seat: null, had: 1 as SeatId, views: codec.hash }
  packed.send({ _tag: "join", version: protocolVersion, ...claim })
  const observers = [opponent, plain, packed]
  const statuses: Array<string> = []
  const readStatuses = Effect.promise(async () => {
    for (const node of cluster.entrances()) statuses.push(JSON.stringify(await cluster.running.status(node)))
  })

  const swap = Effect.gen(function*() {
    assert.isNull(yield* player.act({ move: "swap", arg: handOf(player)!.cards[0] }))
    assert.strictEqual(
      (yield* player.act({ move: "swap", arg: 0 }))?.detail,
      `You hold ${handOf(player)!.cards.join(", ")}.`
    )
  })
  yield* swap
  player.put({ _tag: "reads", codec })
  player.send({ _tag: "inputs", epoch: player.session.views.shown!.epoch, inputs: [[1 as InputNumber, pick]] })
  yield* until("the pick is applied", () => handOf(player)?.pick === pick)
  yield* readStatuses
  const hand = handOf(player)
  yield* cluster.failover
  for (const tab of [player, ...observers]) tab.disconnect()
  yield* Effect.sleep(1_000)
  assert.deepStrictEqual(handOf(player), hand)
  assert.deepStrictEqual(handOf(opponent), { cards: fixedHand, pick: 0 })
  yield* swap
  yield* Effect.sleep(300)
  yield* readStatuses

  const { cards } = handOf(player)!
  const hidden = observers.map(({ received }) => received.splice(0))
  yield* player.act({ move: "reveal" })
  yield* until("all see the card", () => observers.every(({ view }) => (view!.game as View).table[0] === cards[pick]))
  const revealed = observers.map(({ received }) => received.splice(0))

  // The token moves to a spectator's connection, which may not produce an event.
  plain.put({ _tag: "enter", room: mainRoom, player: playerOf(1) })
  yield* until("the hand follows the token", () => `${handOf(plain)?.cards}` === `${cards}` && plain.seat === 1)
  plain.put({ _tag: "enter", room: mainRoom, player: null })
  yield* until("a spectator has no hand", () => handOf(plain) === undefined)
  return { cards, hidden, revealed, statuses }
})

/** Plays two games with different hidden cards and secret inputs, and compares the bytes that others received. */
export const compareGames = async (way: Way, ordering: Ordering): Promise<void> => {
  const one = await inCluster(way, showdown(ordering), (cluster) => play(cluster, 1), withEntropy(1))
  const other = await inCluster(way, showdown(ordering), (cluster) => play(cluster, 2), withEntropy(2))
  assert.notDeepEqual(one.cards, other.cards)
  one.hidden.forEach((bodies, observer) => {
    assert.isAbove(bodies.length, 10)
    assert.deepStrictEqual(bodies, other.hidden[observer])
    assert.notDeepEqual(one.revealed[observer], other.revealed[observer])
  })
  assert.deepStrictEqual(one.statuses, other.statuses)
}
