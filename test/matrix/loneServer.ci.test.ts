/** One process with a runner, a gateway and a storage of its own, as `serve` and `attach` run by default. */
import { assert, it } from "vitest"
import { game, Schema, withoutDraft } from "../../src/entries/games.ts"
import { audited, story } from "./ways.ts"

const alone = { nodes: ["server"] }

it.each([["without step", {}], ["with step", { step: () => {} }]])(
  "a lone server keeps every move through kills and a stop: %s",
  (_, rules) =>
    audited("runners", async ({ ledger, running, world }) => {
      for (const end of ["kill", "stop", "kill"] as const) {
        await ledger.during(async () => {
          await world.sleep(300)
          await running[end]("server")
          await running.restart("server")
          await running.settle()
        })
        await ledger.play()
      }
    }, { ...alone, rules })
)

it("a lone server plays again at once after a kill, and has no peers", () =>
  audited("runners", async ({ ledger, running, world }) => {
    await ledger.play()
    await running.kill("server")
    const killedAtMs = world.nowMs
    await running.restart("server")
    await running.settle()
    assert.isBelow(world.nowMs - killedAtMs, 1_000, "it waits for no lease")
  }, alone))

const counter = (reward: number) =>
  game({
    name: "counter",
    State: Schema.Struct({ rewards: Schema.Array(Schema.Int) }),
    setup: () => ({ rewards: [] }),
    moves: { earn: (state) => void state.rewards.push(reward) }
  })

it.each([0, 3, 20, 60, 130])(
  "a kill %d ms after a move reports no rollback in a game without step",
  (afterMs) =>
    story("runners", counter(1), null, async (running, world) => {
      const rollbacks: Array<unknown> = []
      const room = await running.join("Ada")
      room.onRollback((rollback) => rollbacks.push(rollback))
      for (const [at, player] of ["Bo", "Cy"].entries()) {
        await world.sleep(777)
        await room.moves.earn!()
        // A join is followed by a tick.
        if (at === 1) await running.join(player)
        await world.sleep(afterMs)
        await running.kill("server")
        await running.restart("server")
        await running.settle()
      }
      await room.moves.earn!()
      await world.sleep(1_000)
      assert.deepEqual([room.view, rollbacks], [{ rewards: [1, 1, 1] }, []])
    }, alone)
)

it("an edited move on a gateway and a standby changes no result, although their code has no fingerprint", () =>
  story("runners", counter(1), null, async (running) => {
    running.release = { ...running.release, game: counter(10) }
    await running.start("gateway 1")
    const room = await running.join("Ada")
    const [owner] = running.nodes
    await running.start("B")
    await running.settle()
    await room.moves.earn!()
    const first = (await running.host()) === owner ? 1 : 10
    assert.deepEqual(room.view, { rewards: [first] })
    await running.killHost()
    await room.moves.earn!()
    assert.deepEqual(room.view, { rewards: [first, 11 - first] })
  }, { nodes: ["A"] }))

it.each([
  ["a view that reverses the state's list", { view: (state) => ({ last: state.log.reverse().length }) }],
  ["a rule without a draft that changes its argument", {}]
])("%s loses no move, and leaves their order", (_, members) => {
  const buggy = game({
    name: "log",
    State: Schema.Struct({ log: Schema.Array(Schema.Int) }),
    setup: () => ({ log: [] }),
    moves: {
      add: (state) => void state.log.push(state.log.length),
      addInPlace: withoutDraft((state) => {
        state.log.push(state.log.length)
        return { ...state }
      })
    },
    ...members
  })
  return story("runners", buggy, null, async (running) => {
    const room = await running.join("Ada")
    for (const end of ["kill", "stop", "kill"] as const) {
      for (const move of ["add", "addInPlace", "add"]) await room.moves[move]!()
      await running[end]("server")
      await running.restart("server")
      await running.settle()
    }
    const { state } = await running.backend("server").read("table")
    assert.deepEqual(state, { log: [0, 1, 2, 3, 4, 5, 6, 7, 8] })
  }, alone)
})

it("a lone server seats its first player without waiting for another poll of its shards or runners", () =>
  audited("runners", async ({ running, world }) => {
    const beganMs = world.nowMs
    await running.start("server")
    await running.join("Ada")
    assert.isBelow(world.nowMs - beganMs, 200)
  }, { nodes: [], players: [] }))
