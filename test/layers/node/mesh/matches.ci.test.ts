/** Matches among whole nodes, whose bots are always ready. */
import { Effect } from "effect"
import { assert, describe } from "vitest"
import { ownState } from "../../../../src/core/room/context/OwnState.ts"
import * as BotsPlaying from "../../../../src/layers/clients/BotsPlaying.ts"
import { afterMatch } from "../../../../src/layers/clients/LateJoin.ts"
import { mainRoom, type SeatToken } from "../../../../src/protocol/Ids.ts"
import type { Stage } from "../../../../src/protocol/Match.ts"
import { GameClient } from "../../../../src/services/clients/GameClient.ts"
import { soaked } from "../../../setup/soak.ts"
import { inTime, unbroken } from "./checks.ts"
import { advance, makeCluster, setbacks, stateOf, type TestNode } from "./cluster.ts"
import { raceOf } from "./race.ts"

const settings = { preempt: false }

/** Waits until all the given nodes show this stage. */
const until = (nodes: ReadonlyArray<TestNode>, stage: Stage, withinMs: number) =>
  Effect.gen(function*() {
    for (let ms = 0; ms <= withinMs; ms += 5) {
      if (nodes.every((node) => node.views.at(-1)?.view.match?.stage === stage)) return
      yield* advance(5)
    }
    assert.fail(
      `${stage} within ${withinMs} ms: ${nodes.map((node) => node.views.at(-1)?.view.match?.stage).join(", ")}`
    )
  })

/** The stages shown to a node's clients, without repeats. */
const stagesOf = (node: TestNode): ReadonlyArray<Stage> =>
  node.views.map(({ view }) => view.match!.stage).filter((stage, i, all) => stage !== all[i - 1])

describe("a match", () => {
  inTime(
    "starts on the same tick for all, ends for all, and can be replayed as a rematch",
    () =>
      Effect.gen(function*() {
        const cluster = yield* makeCluster({ game: raceOf({ goal: 40, absence: "forfeit" }), settings })
        yield* cluster.startAll([3, 1, 2], { bots: 1 })
        yield* until(cluster.live(), "playing", 3_000)
        const first = cluster.live().map(({ views }) =>
          views.find(({ view }) => view.match!.stage === "playing")!.view.clock
        )
        assert.strictEqual(new Set(first).size, 1)
        yield* until(cluster.live(), "over", 4_000)
        for (const node of cluster.live()) {
          assert.deepStrictEqual(stagesOf(node).slice(-4), ["starting", "countdown", "playing", "over"])
        }
        yield* until(cluster.live(), "playing", 6_000)
        assert.strictEqual((yield* stateOf(cluster.node(1))).match!.round, 2)
        yield* unbroken(cluster.live())
      })
  )

  inTime(
    "pauses when a player's node dies, names that player, and continues after the stated time",
    () =>
      Effect.gen(function*() {
        const cluster = yield* makeCluster({ game: raceOf({ goal: 500, absence: "forfeit" }), settings })
        yield* cluster.startAll([3, 1, 2], { bots: 1 })
        yield* until(cluster.live(), "playing", 3_000)
        const state = yield* stateOf(cluster.node(3))
        const seat = state.seats.find(({ node }) => node === cluster.node(1).peerId)!.seat
        yield* cluster.kill(cluster.node(1))
        yield* advance(10)
        yield* until(cluster.live(), "frozen", 1_000)
        const { game, match } = yield* stateOf(cluster.node(3))
        assert.deepStrictEqual([...match!.awaited], [seat])
        yield* advance(5_000)
        assert.deepStrictEqual((yield* stateOf(cluster.node(2))).game, game)
        yield* until(cluster.live(), "playing", 13_000)
        assert.notInclude((yield* stateOf(cluster.node(2))).match!.players, seat)
        yield* unbroken(cluster.live())
      })
  )

  inTime("can continue with a bot in place of an absent player", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster({ game: raceOf({ goal: 400, absence: "bot" }), settings })
      yield* cluster.startAll([3, 1, 2], { bots: 1 })
      yield* until(cluster.live(), "playing", 3_000)
      yield* cluster.kill(cluster.node(1))
      yield* advance(10)
      yield* until(cluster.live(), "frozen", 1_000)
      yield* until(cluster.live(), "playing", 18_000)
      const { match } = yield* stateOf(cluster.node(3))
      assert.lengthOf(match!.substituted, 1)
      const pushes = () =>
        Effect.map(
          stateOf(cluster.node(3)),
          (state) => (ownState(state.game) as { pushes: Record<string, number> }).pushes[match!.substituted[0]!]!
        )
      const before = yield* pushes()
      yield* advance(1_000)
      assert.isAbove(yield* pushes(), before + 10)
      // The substitute bot runs on the host, so the next host starts its own.
      yield* cluster.kill(cluster.node(3))
      yield* advance(10)
      yield* until(cluster.live(), "frozen", 1_000)
    }))

  inTime("returns control from the bot as soon as the player is back", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster({ game: raceOf({ goal: 800, absence: "bot" }), settings })
      yield* cluster.startAll([3, 1, 2])
      const player = { token: "7".repeat(32) as SeatToken, profile: { name: "late", color: "#abcdef" } }
      for (const n of [3, 2]) yield* cluster.addBot(cluster.node(n))
      yield* cluster.inside(cluster.node(1), BotsPlaying.play({ room: mainRoom, ...player }))
      yield* until(cluster.live(), "playing", 4_000)
      yield* cluster.kill(cluster.node(1))
      yield* advance(10)
      yield* until(cluster.live(), "frozen", 1_000)
      yield* until(cluster.live(), "playing", 18_000)
      const [seat] = (yield* stateOf(cluster.node(3))).match!.substituted
      const taking = Effect.flatMap(GameClient, (client) => client.take(mainRoom, player))
      yield* cluster.inside(cluster.node(2), Effect.scoped(Effect.zipRight(taking, Effect.never)))
      yield* advance(100)
      const pushes = () =>
        Effect.map(
          stateOf(cluster.node(3)),
          ({ game }) => (ownState(game) as { pushes: Record<string, number> }).pushes[seat!]!
        )
      assert.isEmpty((yield* stateOf(cluster.node(3))).match!.substituted)
      const before = yield* pushes()
      yield* advance(1_000)
      assert.strictEqual(yield* pushes(), before, "who is back wants nothing so far")
    }))

  inTime("lets a latecomer watch, and play from the next match", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster({ game: raceOf({ goal: 60, absence: "forfeit" }), settings })
      yield* cluster.startAll([3, 1], { bots: 1 })
      yield* until(cluster.live(), "playing", 3_000)
      const late = { token: "7".repeat(32) as SeatToken, profile: { name: "late", color: "#abcdef" } }
      let watched = 0
      const taking = Effect.flatMap(
        GameClient,
        (client) => afterMatch(mainRoom, client.take(mainRoom, late), Effect.sync(() => void watched++))
      )
      yield* cluster.inside(cluster.node(3), Effect.scoped(Effect.zipRight(taking, Effect.never)))
      yield* advance(500)
      assert.strictEqual(watched, 1)
      assert.lengthOf((yield* stateOf(cluster.node(1))).seats, 2)
      // A player left without an opponent wins, and cannot start again alone.
      yield* cluster.kill(cluster.node(1))
      yield* advance(10)
      yield* until(cluster.live(), "over", 18_000)
      yield* advance(100)
      const { seats } = yield* stateOf(cluster.node(3))
      assert.include(
        seats.map((one) => one.profile.name),
        "late"
      )
    }))

  for (const at of soaked([700, 2_800], [0, 700, 1_400, 2_100, 2_800, 3_500, 4_200])) {
    inTime(
      `whose host dies ${at} ms after the players arrive starts for all or for none`,
      () =>
        Effect.gen(function*() {
          const cluster = yield* makeCluster({ game: raceOf({ goal: 60, absence: "forfeit" }), settings })
          yield* cluster.startAll([3, 1, 2], {})
          // The host has no player, so that only the start is disturbed.
          for (const n of [1, 2]) yield* cluster.addBot(cluster.node(n))
          yield* advance(at)
          yield* cluster.kill(cluster.node(3))
          yield* advance(8_000)
          for (const node of cluster.live()) assert.include(stagesOf(node), "playing")
          const [one, other] = cluster.live().map((node) => node.views)
          const stages = new Map(one!.map(({ view }) => [view.clock, view.match!.stage]))
          for (const { view } of other!) {
            // Two votes can arrive between ticks, so stages may differ at the same clock. Still, all start playing
            // together.
            if (view.match!.stage === "playing") assert.include([undefined, "playing"], stages.get(view.clock))
          }
          for (const node of cluster.live()) assert.deepStrictEqual(setbacks(node.views), [])
          yield* unbroken(cluster.live())
        })
    )
  }
})
