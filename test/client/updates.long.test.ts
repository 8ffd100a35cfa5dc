// @duration 90 s
/** What the public client sees when servers with journals are updated, well or badly. */
import { assert, describe, it } from "vitest"
import type { AnyGame } from "../../src/games/Game.ts"
import { post, second } from "../sleep/post.ts"
import { type Servers, story } from "../sleep/Servers.ts"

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

it.each(
  [
    ["stop", { moves: [1, 2], rollbacks: [] }],
    ["kill", { moves: [1], rollbacks: ["absence"] }]
  ] as const
)(
  "after a %s of the last old server, the updated page reports only what was lost",
  (end, expected) =>
    story({}, async (servers, world) => {
      await servers.start(1, 2)
      const ann = await servers.join("ann", { through: 2 })
      ann.onError(() => {})
      await ann.send({ move: 1 })
      await update(servers, corrected, 1)
      await ann.send({ move: 2 })
      await servers[end](2)
      await servers.start(2)
      assert.isTrue(await world.until(() => ann.connection.status === "outdated", 30_000))
      assert.deepEqual(await reloaded(servers), expected as object)
      assert.isEmpty((await reloaded(servers)).rollbacks)
    })
)

it("connect names the server that an update waits for, and then the failed migration", () =>
  story({}, async (servers) => {
    await servers.start(1, 2)
    await servers.visit("ann", "main", { move: 1 })
    const refusal = (room: string) => servers.join("ann", { through: 1, room }).catch((error) => error)
    await update(servers, faulty, 1)
    assert.match((await refusal("main")).message, /being updated, and waits for server-2\.$/)
    await update(servers, faulty, 2)
    const [own, other] = [await refusal("main"), await refusal("other")]
    assert.deepEqual([own.reason, other.reason], ["migration", "migration"])
    assert.match(own.message, /"main" cannot be migrated.*stamps/)
    assert.notInclude(other.message, "main")
  }))

it("an update does not wait for a server that left before it", () =>
  story({}, async (servers, world) => {
    await servers.start(1, 2)
    await servers.stop(2)
    await world.sleep(5_000)
    await update(servers, corrected, 1)
    assert.isDefined(servers.host)
  }))

const [first, count] = (process.env.UPDATE_SEEDS ?? "1 12").split(" ").map(Number) as [number, number]

describe.each(["bully", "quorum", "raft"] as const)(
  "with %s",
  (mode) =>
    it.each(Array.from({ length: count }, (_, at) => first + at))(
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

          await servers.start(...ranks)
          await world.sleep(3_000)
          for (const step of steps()) {
            await play(step[0]!)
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
