/** Moving a seat needs its current token and replaces it, in ticking and in committed games. */
import { Context, Effect, Fiber, Stream } from "effect"
import { strict as assert } from "node:assert"
import { hashToken } from "../../../../src/core/room/SeatTokens.ts"
import type { AnyGame } from "../../../../src/games/Game.ts"
import { mainRoom, type SeatToken } from "../../../../src/protocol/Ids.ts"
import type { Renewal } from "../../../../src/protocol/SeatTokens.ts"
import { GameClient } from "../../../../src/services/clients/GameClient.ts"
import { GameServer } from "../../../../src/services/GameServer.ts"
import { Raftian } from "../../../../src/showcase/games/raftian/Raftian.ts"
import { advance, type Cluster, idOf, makeCluster, stateOf } from "../../node/mesh/cluster.ts"
import { tallyOf } from "../../node/mesh/tally.ts"

const tokenOf = (n: number) => n.toString(16).padStart(32, "0") as SeatToken
const first = tokenOf(0)
const profile = { name: "Mia", color: "#abcdef" }
/** Presents token `next`, and the earlier ones. */
const renewalOf = (next: number, ...earlier: ReadonlyArray<number>): Renewal => ({
  next: tokenOf(next),
  earlier: earlier.map(tokenOf)
})

/** Plays at node `n` until the seat is lost. The fiber's result is the reason. */
const playAt = (cluster: Cluster, n: number, renewal?: Renewal) =>
  cluster.inside(
    cluster.node(n),
    Effect.flatMap(
      GameClient,
      (client) => client.take(mainRoom, { token: first, profile, ...(renewal && { renewal }) })
    )
      .pipe(
        Effect.flatMap((held) => Stream.runDrain(held.seats)),
        Effect.scoped,
        Effect.flip,
        Effect.map(({ reason }) => reason)
      )
  ).pipe(Effect.zipLeft(advance(300)))

/** Why the player has lost the seat, or null. */
const lossOf = <A, E>(playing: Fiber.Fiber<A, E>) => Effect.raceFirst(Fiber.join(playing), Effect.as(advance(1), null))

/** Node `n` asks for the seat with what it has learnt, for a token of its own. */
const askAt = (cluster: Cluster, n: number, proof?: SeatToken) =>
  Context.get(cluster.node(n).context, GameServer).submit((reign) => ({
    _tag: "take-seat",
    reign,
    room: mainRoom,
    tokenHash: hashToken(first),
    profile,
    node: idOf(n),
    ...(proof !== undefined && { proof, next: { hash: hashToken(tokenOf(99)) } })
  })).pipe(Effect.zipRight(advance(300)))

/** Checks that the room has one seat, which is at node `n`, and returns it. */
const seatAt = (cluster: Cluster, n: number) =>
  Effect.map(stateOf(cluster.node(3)), ({ seats }) => {
    assert.deepEqual(
      seats.map(({ awaySince, node, seat }) => [seat, node, awaySince]),
      [[1, idOf(n), null]],
      `the seat is not at node ${n}`
    )
    return seats[0]!
  })

const started = (game: AnyGame) => Effect.tap(makeCluster({ game }), (cluster) => cluster.startAll([1, 2, 3]))

const byCurrentToken = (game: AnyGame) =>
  Effect.gen(function*() {
    const cluster = yield* started(game)
    const before = yield* playAt(cluster, 1, renewalOf(1))
    yield* askAt(cluster, 2)
    yield* askAt(cluster, 2, first)
    yield* seatAt(cluster, 1)

    yield* playAt(cluster, 2, renewalOf(2, 1))
    assert.deepEqual((yield* seatAt(cluster, 2)).current, { hash: hashToken(tokenOf(2)) }, "the token stays")
    assert.equal(yield* lossOf(before), "token", "the old client keeps the seat")
    for (const known of [undefined, first, tokenOf(1)]) yield* askAt(cluster, 1, known)
    for (const n of [1, 2]) {
      assert.equal(yield* lossOf(yield* playAt(cluster, n, renewalOf(7, 1))), "token")
      assert.equal(yield* lossOf(yield* playAt(cluster, n)), "token")
    }
    yield* seatAt(cluster, 2)
  })

const afterLostReplies = (game: AnyGame) =>
  Effect.gen(function*() {
    const cluster = yield* started(game)
    yield* playAt(cluster, 1, renewalOf(1))
    // Token 2 went to a node that died before it asked.
    yield* playAt(cluster, 2, renewalOf(3, 2, 1))
    const { seq } = yield* stateOf(cluster.node(3))
    // The reply was lost, so the client repeats its request.
    yield* playAt(cluster, 2, renewalOf(3, 2, 1))
    yield* seatAt(cluster, 2)
    if (game.ordering === "committed") assert.equal((yield* stateOf(cluster.node(3))).seq, seq)
    yield* playAt(cluster, 3, renewalOf(4, 3, 2, 1))
    yield* seatAt(cluster, 3)
  })

const ofReleasedClient = (game: AnyGame) =>
  Effect.gen(function*() {
    const cluster = yield* started(game)
    const hashes = new Set<string>()
    for (const n of [1, 2, 1]) {
      const playing = yield* playAt(cluster, n)
      hashes.add((yield* seatAt(cluster, n)).current!.hash)
      yield* askAt(cluster, 3)
      yield* seatAt(cluster, n)
      yield* Fiber.interrupt(playing)
    }
    assert.equal(hashes.size, 3, "a token was used again")
    assert.ok(!hashes.has(hashToken(first)))
    // The client is upgraded, and replaces its own tokens from now on.
    yield* playAt(cluster, 2, renewalOf(1))
    assert.deepEqual((yield* seatAt(cluster, 2)).current, { hash: hashToken(tokenOf(1)) })
  })

const fromEarlierRelease = (game: AnyGame) =>
  Effect.gen(function*() {
    const cluster = yield* started(game)
    yield* askAt(cluster, 1)
    yield* askAt(cluster, 2)
    assert.equal((yield* stateOf(cluster.node(3))).seats[0]?.node, idOf(1), "the seat is not at node 1")
    yield* playAt(cluster, 2, renewalOf(1))
    yield* seatAt(cluster, 2)
  })

export const seats = {
  "a seat moves only with its current token, which the node that it leaves does not know": byCurrentToken(tallyOf()),
  "a seat of a committed game moves only with its current token": byCurrentToken(Raftian),
  "a seat follows a client that does not know which of its moves took effect": afterLostReplies(tallyOf()),
  "a seat of a committed game follows such a client, and a repeated move adds no event": afterLostReplies(Raftian),
  "a released client's seat moves with a derived token, which each move spends": ofReleasedClient(Raftian),
  "a seat from an earlier release moves with its first token, not with the hash": fromEarlierRelease(tallyOf()),
  "a committed seat from an earlier release moves with its first token": fromEarlierRelease(Raftian),
  "a move that a healed partition undoes is made again": Effect.gen(function*() {
    const cluster = yield* started(tallyOf())
    const before = yield* playAt(cluster, 2, renewalOf(1))
    yield* cluster.split([1], [2, 3])
    yield* advance(2_000)
    yield* playAt(cluster, 1, renewalOf(2, 1))
    yield* Fiber.interrupt(before)
    yield* cluster.rejoin([1], [2, 3])
    yield* advance(4_000)
    assert.deepEqual((yield* seatAt(cluster, 1)).current, { hash: hashToken(tokenOf(2)) })
  })
}
