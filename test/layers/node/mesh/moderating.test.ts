/** Only the player who started a game can moderate it, whichever node hosts. */
import { Context, Effect, Either, Fiber, Scope, Stream } from "effect"
import { assert, describe } from "vitest"
import { ownState } from "../../../../src/core/room/context/OwnState.ts"
import { Raftian } from "../../../../src/entries/games.ts"
import { mainRoom, type RoomId, type SeatToken, type TokenHash } from "../../../../src/protocol/Ids.ts"
import type { Measure } from "../../../../src/protocol/Moderation.ts"
import { GameClient } from "../../../../src/services/clients/GameClient.ts"
import { inTime, unbroken } from "./checks.ts"
import { advance, type Cluster, makeCluster, stateOf, type TestNode } from "./cluster.ts"
import type { TallyState } from "./tally.ts"

const keyOf = (n: number) => `${n}`.repeat(64) as TokenHash

/** Why a moderation action was refused, or null. */
const moderate = (cluster: Cluster, node: TestNode, measure: Measure, room: RoomId = mainRoom) =>
  Effect.gen(function*() {
    const taking = yield* cluster.inside(
      node,
      Effect.either(Effect.flatMap(GameClient, (client) => client.moderate(room, measure)))
    )
    return Either.match(yield* Fiber.join(taking), { onLeft: ({ detail }) => detail, onRight: () => null })
  })

/** The seat that a player gets at a node, or the reason for the refusal. */
const take = (cluster: Cluster, node: TestNode, n: number) =>
  Effect.gen(function*() {
    const scope = yield* Scope.make()
    const player = { token: `${n}`.repeat(32) as SeatToken, profile: { name: `player ${n}`, color: "#abcdef" } }
    const taking = yield* cluster.inside(
      node,
      Effect.either(Scope.extend(Context.get(node.context, GameClient).take(mainRoom, player), scope))
    )
    yield* advance(300)
    return yield* Fiber.join(taking)
  })

const reasonOf = (taken: Effect.Effect.Success<ReturnType<typeof take>>): string | null =>
  Either.match(taken, { onLeft: ({ reason }) => reason, onRight: () => null })

describe("the player who started the game", () => {
  inTime(
    "can pause, rename and remove players and lock the room, whichever node hosts",
    () =>
      Effect.gen(function*() {
        const cluster = yield* makeCluster()
        const founder = yield* cluster.start(1, { moderator: keyOf(1) })
        yield* advance(1_000)
        for (const n of [2, 3]) yield* cluster.start(n, { moderator: keyOf(n), bots: 1 })
        yield* advance(4_000)
        // This player's machine stays up.
        const first = (yield* stateOf(founder)).seats.find(({ node }) => node === cluster.node(2).peerId)?.seat
        const applied = Effect.map(stateOf(founder), ({ game, seats }) => ({
          sum: (ownState(game) as TallyState).seats[first!]!.sum,
          input: seats.find(({ seat }) => seat === first)!.lastInput
        }))
        assert.isNull(yield* moderate(cluster, founder, { _tag: "mute", seat: first!, on: true }))
        const before = yield* applied
        yield* advance(500)
        const after = yield* applied
        assert.strictEqual(after.sum, before.sum, "what a player who pauses does changes nothing")
        assert.isAbove(after.input, before.input, "and is acknowledged all the same")

        yield* cluster.kill(cluster.node(3))
        yield* advance(500)
        yield* cluster.start(3, { moderator: keyOf(3) })
        yield* advance(4_000)
        assert.isNull(yield* moderate(cluster, founder, { _tag: "mute", seat: first!, on: false }))
        assert.isNull(yield* moderate(cluster, founder, { _tag: "rename", seat: first!, name: "Ada" }))
        yield* advance(300)
        assert.isAbove((yield* applied).sum, after.sum)
        assert.strictEqual(cluster.node(3).views.at(-1)!.view.seats[first!]!.profile.name, "Ada")

        assert.isNull(yield* moderate(cluster, founder, { _tag: "lock", on: true }))
        assert.strictEqual(reasonOf(yield* take(cluster, cluster.node(2), 7)), "locked")
        assert.isNull(yield* moderate(cluster, founder, { _tag: "lock", on: false }))
        const player = yield* take(cluster, cluster.node(2), 7)
        assert.isTrue(Either.isRight(player))
        if (Either.isLeft(player)) return
        const gone = yield* cluster.inside(cluster.node(2), Effect.flip(Stream.runDrain(player.right.seats)))
        assert.isNull(yield* moderate(cluster, founder, { _tag: "remove", seat: player.right.seat }))
        assert.strictEqual((yield* Fiber.join(gone)).reason, "removed")
        assert.strictEqual(reasonOf(yield* take(cluster, cluster.node(3), 7)), "removed")
        assert.isNull(reasonOf(yield* take(cluster, cluster.node(3), 8)), "another player is not concerned")
        yield* unbroken(cluster.live())
      })
  )

  inTime(
    "alone can close a room, and also moderates the reopened one",
    () =>
      Effect.gen(function*() {
        const cluster = yield* makeCluster()
        const founder = yield* cluster.start(1, { moderator: keyOf(1) })
        yield* advance(1_000)
        const other = yield* cluster.start(2, { moderator: keyOf(2) })
        yield* advance(4_000)
        assert.match((yield* moderate(cluster, other, { _tag: "close" }))!, /who started this game/)
        yield* take(cluster, other, 7)
        assert.isNull(yield* moderate(cluster, founder, { _tag: "close" }))
        yield* advance(2_000)
        assert.isTrue(other.notices.some((notice) => "ended" in notice && notice.ended === "closed"))
        assert.isNull(yield* moderate(cluster, founder, { _tag: "lock", on: true }))
        assert.match((yield* moderate(cluster, other, { _tag: "lock", on: false }))!, /who started this game/)
      })
  )

  inTime("also moderates a game committed by Raft", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster({ game: Raftian })
      const founder = yield* cluster.start(1, { moderator: keyOf(1) })
      yield* advance(2_000)
      const other = yield* cluster.start(2, { moderator: keyOf(2) })
      yield* advance(4_000)
      assert.match((yield* moderate(cluster, other, { _tag: "lock", on: true }))!, /who started this game/)
      const player = yield* take(cluster, other, 7)
      assert.isTrue(Either.isRight(player))
      if (Either.isLeft(player)) return
      assert.isNull(yield* moderate(cluster, founder, { _tag: "remove", seat: player.right.seat }))
      assert.strictEqual(reasonOf(yield* take(cluster, other, 7)), "removed")
      assert.isNull(yield* moderate(cluster, founder, { _tag: "lock", on: true }))
      assert.strictEqual(reasonOf(yield* take(cluster, other, 8)), "locked")
    }))
})
