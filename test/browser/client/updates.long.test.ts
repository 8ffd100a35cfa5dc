/** What the public client sees when servers with journals are updated, well or badly. */
import { assert, describe, it } from "vitest"
import type { AnyGame } from "../../../src/games/Game.ts"
import { post, second } from "../../layers/peer/sleeping/post.ts"
import { type Servers, story } from "../../layers/peer/sleeping/Servers.ts"
import { seedsOr } from "../../setup/soak.ts"

const failingIf = (fails: (moves: ReadonlyArray<number>) => boolean) =>
  second((old) => fails(old.moves) ? old : { ...old, stamps: 0 })
const [corrected, faulty] = [failingIf(() => false), failingIf(() => true)]

const update = async (servers: Servers, game: AnyGame, ...ranks: ReadonlyArray<number>) => {
  await Promise.all(ranks.map((rank) => servers.stop(rank)))
  servers.game = game
  await servers.start(...ranks)
}

/** What Ann's page shows after a reload. */
const reloaded = async (servers: Servers) => {
  const [room, rollbacks] = [await servers.join("ann", { timeoutMs: 90_000 }), [] as Array<string>]
  room.onRollback(({ cause }) => rollbacks.push(cause))
  await servers.world.sleep(3_000)
  room.close()
  return { moves: room.view.moves, rollbacks }
}

it.each(["stop", "kill"] as const)(
  "after a %s of the last old server, the updated page has every move",
  (end) =>
    story({}, async (servers, world) => {
      await servers.start(1, 2)
      const ann = await servers.join("ann", { through: 2 })
      ann.onError(() => {})
      await ann.moves.play({ move: 1 })
      await update(servers, corrected, 1)
      await ann.moves.play({ move: 2 })
      await servers[end](2)
      await servers.start(2)
      assert.isTrue(await world.until(() => ann.connection.status === "outdated", 30_000))
      assert.deepEqual(await reloaded(servers), { moves: [1, 2], rollbacks: [] })
    })
)

it("connect names the server that an update waits for, and with onUpdating waits for it", () =>
  story({}, async (servers, world) => {
    await servers.start(1, 2)
    await servers.visit("ann", "main", { move: 1 })
    await update(servers, corrected, 1)
    const error = await servers.join("ann", { through: 1 }).catch((thrown) => thrown)
    assert.match(error.message, /being updated, and waits for server-2\.$/)
    let told = 0
    const joining = servers.join("ann", { through: 1, onUpdating: () => told++ })
    await world.sleep(20_000)
    await update(servers, corrected, 2)
    const { seat, view } = await joining
    assert.deepEqual([told, seat, view.moves], [1, 1, [1]])
  }))

/** Server 1 gets the new version, and Ann then makes a second move on server 2. */
const halfway = async (servers: Servers, game: AnyGame) => {
  await servers.start(1, 2)
  await servers.world.sleep(3_000)
  await servers.visit("ann", "main", { move: 1 })
  await update(servers, game, 1)
  servers.game = post
  await servers.visit("ann", "main", { move: 2 }, 2)
}

describe.each(["bully", "quorum", "raft"] as const)("an undo with %s", (mode) => {
  for (const [name, game] of Object.entries({ faulty, corrected })) {
    it.each([[1, 2], [2, 1]])(
      `of a ${name} update returns to the newest log, in the order %i, %i`,
      (...ranks) =>
        story({ mode }, async (servers, world) => {
          await halfway(servers, game)
          await update(servers, game, 2)
          await world.sleep(5_000)
          for (const rank of ranks) await servers.stop(rank).then(() => world.sleep(3_000))
          servers.game = { ...post, undoVersion: 2 }
          for (const rank of [1, 2]) await servers.start(rank).then(() => world.sleep(10_000))
          assert.deepEqual((await servers.visit("ann", "main")).moves, [1, 2])
        })
    )
  }
})

it.each(["quorum", "raft"] as const)(
  "with %s, an update continues from the log of a last server that has crashed",
  (mode) =>
    story({ mode }, async (servers) => {
      await halfway(servers, corrected)
      servers.kill(2)
      servers.game = corrected
      await servers.start(2)
      assert.deepEqual((await servers.visit("ann", "main")).moves, [1, 2])
    })
)

it("an update does not wait for a server that left before it", () =>
  story({}, async (servers, world) => {
    await servers.start(1, 2)
    await servers.stop(2)
    await world.sleep(5_000)
    await update(servers, corrected, 1)
    assert.isDefined(servers.host)
  }))

describe.each(["bully", "quorum", "raft"] as const)(
  "with %s",
  (mode) =>
    it.each(seedsOr([1], 6))(
      "no move is lost in a faulty update and its correction, seed %i",
      (seed) =>
        story({ mode, seed }, async (servers, world) => {
          const chance = world.chance.stream("update")
          const ranks = chance.pick([[1, 2], [1, 2, 3]])
          /** The servers in a random order, of which the last two may restart together. */
          const steps = () => {
            const order = ranks.map((rank) => [chance.between(0, 1), rank]).sort(([a], [b]) => a! - b!).map((
              [, rank]
            ) => [rank!])
            return chance.happens(0.3) ? [...order.slice(0, -2), order.slice(-2).flat()] : order
          }
          const moves = { main: [] as Array<number>, a: [] as Array<number>, b: [] as Array<number> }
          const play = async (through: number) => {
            servers.game = post
            for (const [room, made] of Object.entries(moves)) {
              if (chance.happens(0.2)) continue
              await servers.visit("ann", room, { move: made.length }, through)
              made.push(made.length)
              await world.sleep(chance.pick([0, 0, 8_000]))
            }
          }
          const length = chance.pick([1, 2, 3])
          const bad = chance.pick([
            faulty,
            failingIf((all) => all.length === length),
            failingIf((all) => all.length >= length)
          ])

          let updated = 0
          await servers.start(...ranks)
          await world.sleep(3_000)
          for (const step of steps()) {
            // A majority with the new version ends the old one's play.
            if (mode === "bully" || 2 * updated <= ranks.length) await play(step[0]!)
            updated += step.length
            await update(servers, bad, ...step)
          }
          await world.sleep(chance.pick([0, 15_000]))
          for (const game of chance.happens(0.3) ? [bad, corrected] : [corrected]) {
            for (const step of steps()) await update(servers, game, ...step)
          }
          for (const [room, made] of Object.entries(moves)) {
            const seen = await servers.visit("ann", room).then(({ moves }) => moves, String)
            assert.deepEqual(seen, made, `room ${room}\n${servers.logs.join("\n")}`)
          }
        })
    )
)
