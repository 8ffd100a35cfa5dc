/** Stories about the membership of durable servers. */
import { Stream } from "effect"
import assert from "node:assert/strict"
import { GameClient } from "../../../src/services/clients/GameClient.ts"
import { promise } from "../../layers/tab/evenings/World.ts"
import { rulesFor, type View } from "../ledger/game.ts"
import { entriesOf } from "../ledger/History.ts"
import type { Options, Stage, Story } from "../ways.ts"
import { expectVisitors, operatorOf } from "./operator.ts"

/** Nobody is online, all servers go down, and C returns first, with an empty disk. */
const wipedFirst = async (stage: Stage): Promise<void> => {
  const { ledger, running, world } = stage
  expectVisitors(stage)
  await ledger.play()
  running.close(...running.players)
  await world.sleep(1_000)
  running.kill("A", "B")
  running.wipe("C")
  await running.start("C")
}

export const stories: Record<string, Options & { tell: Story }> = {
  "after a clean stop of all three, any two continue": {
    tell: async (stage) => {
      const { ledger, running } = stage
      for (const pair of ["AB", "BC", "CA"]) {
        await ledger.during(async () => {
          for (const node of running.nodes) await running.stop(node)
        })
        await running.start(...pair)
        await ledger.play()
        assert.equal(await operatorOf(stage).voters(pair[0]!), "ABC")
      }
    }
  },

  "the last server loses its disk during a rolling update": {
    tell: async ({ ledger, mode, running }) => {
      await ledger.play()
      await ledger.during(() => running.redeploy({ game: rulesFor(mode, { version: 2 }) }, ["A", "B"]))
      running.wipe("C")
      await running.start("C")
    }
  },

  "each server in turn is killed during a rolling update": {
    tell: async ({ ledger, mode, running, world }) => {
      for (const [at, killed] of [..."ABC"].entries()) {
        running.release = { ...running.release, game: rulesFor(mode, { version: at + 2 }) }
        await ledger.during(async () => {
          for (const node of "ABC") {
            if (node === killed) running.kill(node)
            await running.restart(node).then(() => world.sleep(1_500))
          }
        })
        await running.settle()
        await ledger.play()
      }
    }
  },

  "a failed migration is corrected, and a canary is withdrawn": {
    tell: async ({ ledger, mode, running }) => {
      const [broken, fixed] = [{ migrations: { 1: () => null } }, {}].map((more) =>
        rulesFor(mode, { version: 2, ...more })
      )
      await ledger.during(async () => {
        await running.redeploy({ game: broken! }, ["A", "B"])
        await running.redeploy({ game: fixed! })
      })
      await running.settle()
      await ledger.play()
      await ledger.during(async () => {
        await running.redeploy({ game: rulesFor(mode, { version: 3 }) }, ["C"])
        await running.redeploy({ game: fixed! }, ["C"])
      })
    }
  },

  "each disk is replaced as soon as the previous replacement votes": {
    tell: async (stage) => {
      const [{ ledger, running }, { list, until, votes }] = [stage, operatorOf(stage)]
      list("A", "B", "C")
      await ledger.during(async () => {
        for (const node of "ABCA") {
          running.wipe(node)
          await running.start(node)
          await until(`${node} votes`, () => votes(node), 2)
        }
      })
    }
  },

  "a replacement is lost at each step of its admission": {
    tell: async (stage) => {
      const [{ ledger, running, world }, { list }] = [stage, operatorOf(stage)]
      list("A", "B", "C")
      await running.stop("C")
      for (let afterMs = 20; afterMs < 150; afterMs += 8) {
        running.wipe("C")
        await ledger.play()
        await running.start("C")
        await world.sleep(afterMs)
      }
    }
  },

  "an empty server waits for its peers, and says so": {
    tell: async (stage) => {
      const [{ logs, running, world }, { found, list, status }] = [stage, operatorOf(stage)]
      list("A", "B", "C")
      await wipedFirst(stage)
      await world.sleep(7_000)
      assert.equal((await status("C")).host, null)
      assert.match(logs.join("\n"), /Waiting for 1 of the peers A, B, .*hostless voters found/)
      await running.start("A")
      await world.sleep(5_000)
      assert.match((await status("C")).waitsFor!, /^the cluster of A /)
      assert.deepEqual([...(await status("A")).missing].sort(), ["B", "C"])
      assert.match((await found("C"))!, /hostless recover/)
      await running.start("B")
    }
  },

  "two empty servers wait for the recovery of the third": {
    tell: async (stage) => {
      const [{ ledger, running, world }, { list, recover, status }] = [stage, operatorOf(stage)]
      list("A", "B", "C")
      await ledger.play()
      await world.sleep(500)
      const { cluster } = (await status("A")).voters!
      running.wipe("B", "C")
      await running.start("B", "C")
      await world.sleep(6_000)
      for (const node of "ABC") assert.equal((await status(node)).host, null)
      assert.ok(await recover("A"))
      await running.settle()
      await ledger.play()
      assert.deepEqual(
        [(await status("C")).voters!.cluster, ledger.view("Ada").moves.slice(0, 3).sort()],
        [cluster, ["Ada-1", "Bo-2", "Cy-3"]]
      )
    }
  },

  "an operator founds a cluster without its peers": {
    nodes: [],
    players: [],
    tell: async (stage) => {
      const [{ ledger, running, world }, { found, list }] = [stage, operatorOf(stage)]
      list("A", "B", "C")
      await running.start("A")
      await world.sleep(500)
      assert.deepEqual(await Promise.all([found("A"), found("A")]), [null, null])
      await running.join("Ada")
      await ledger.play()
      assert.match((await found("A"))!, /already belongs/)
      await running.start("B", "C")
    }
  },

  "a cluster without play yields, although it has a player and more servers": {
    nodes: ["A"],
    tell: async (stage) => {
      const { ledger, running, world } = stage
      await ledger.play()
      running.close(...running.players)
      await world.sleep(1_000)
      await running.stop("A")
      await running.start("B", "C", "D")
      await running.settle()
      await running.visit("Visitor")
      await running.start("A")
      await running.settle()
    }
  },

  "two clusters with play both keep serving until the operator gives one up": {
    tell: async (stage) => {
      const [{ ledger, logs, running, world }, { status, until }] = [stage, operatorOf(stage)]
      await wipedFirst(stage)
      const visitor = await running.visit("Visitor", { through: "C" })
      await visitor.moves.play!({ move: "visitor 1" })
      await running.start("A", "B")
      await running.join("Ada", { through: "A" })
      for (const round of [2, 3]) {
        await until("a conflict", async () => (await status("A")).conflicts && (await status("C")).conflicts)
        await ledger.play()
        await visitor.moves.play!({ move: `visitor ${round}` })
        if (round === 2) await running.restart("B")
      }
      assert.deepEqual((visitor.view as View).moves, ["visitor 1", "visitor 2", "visitor 3"])
      assert.deepEqual((await status("A")).conflicts, [{
        cluster: (await status("C")).voters!.cluster,
        servers: ["C"]
      }])
      await until("it is logged", () => logs.some((line) => line.includes("Two clusters have the same name")))
      const [view] = await promise(world, Stream.runCollect(Stream.take(running.service("C", GameClient).cluster, 1)))
      assert.deepEqual(view!.nodes.map(({ name }) => name), ["C"])
      visitor.close()
      await running.restart("C")
      await until("the conflict outlasts a restart", async () => (await status("C")).conflicts)
      running.wipe("C")
      await running.start("C")
      await running.settle()
      assert.equal((await status("A")).conflicts, undefined)
    }
  },

  "players of a cluster that is given up are told, however old the other one is": {
    tell: async (stage) => {
      const { running, world } = stage
      await world.sleep(4_000)
      for (let hosts = 0; hosts < 9; hosts++) {
        await Promise.all([1, 2, 3].map(() => stage.ledger.play().then(() => stage.ledger.play())))
        await running.restart(await running.host())
      }
      await running.settle()
      await wipedFirst(stage)
      const told: Array<string> = []
      const visit = async (name: string) => {
        const room = await running.visit(name, { through: "C" })
        room.onRollback(() => told.push(name))
        return room
      }
      const rooms = [await visit("Away"), await visit("Open")]
      for (const room of rooms) await room.moves.play!({ move: "visitor" })
      rooms[0]!.close()
      running.wipe("C")
      await running.start("A", "B", "C")
      await running.settle()
      const again = await visit("Away")
      await world.sleep(3_000)
      again.close()
      await visit("Away")
      await running.join("Ada")
      await world.sleep(1_000)
      assert.deepEqual([told.sort(), entriesOf(stage.ledger.history, "rollback")], [["Away", "Open"], []])
    }
  },

  "an operator removes, adds and replaces voters": {
    tell: async (stage) => {
      const [{ ledger, running, world }, { change, until, voters }] = [stage, operatorOf(stage)]
      await ledger.during(async () => {
        const host = await running.host()
        const [one, other] = running.nodes.filter((node) => node !== host) as [string, string]
        assert.match((await change(one, { _tag: "remove", voter: "Z" }))!, /No server .* A \(/)
        await running.stop(other)
        await world.sleep(300)
        assert.match((await change(one, { _tag: "remove", voter: host }))!, /too few voters would be running/)
        await running.start(other)
        await running.settle()
        assert.equal(await change(one, { _tag: "remove", voter: host }), null)
        await running.restart(...running.nodes)
        await ledger.play()
        await world.sleep(2_000)
        assert.equal(await voters(one), one + other)
        assert.equal(await change(host, { _tag: "remove", voter: other }), null)
        assert.match((await change(one, { _tag: "remove", voter: one }))!, /last voter/)
        assert.equal(await change(other, { _tag: "replace", voter: one, by: host }), null)
        assert.equal(await voters(other), host)
        const added = [one, other].map((runner) => change(runner, { _tag: "add", runner }))
        assert.deepEqual(await Promise.all(added), [null, null])
        await until("all vote", async () => await voters(host) === "ABC")
      })
    }
  },

  "absent voters are removed only while three remain": {
    nodes: [..."ABCD"],
    tell: async (stage) => {
      const [{ running, world }, { voters }] = [stage, operatorOf(stage)]
      await running.stop("D")
      await world.sleep(2_000)
      assert.equal(await voters("A"), "ABCD")
      await world.sleep(10_000)
      await running.stop("C")
      await world.sleep(12_000)
      assert.equal(await voters("A"), "ABC")
    }
  }
}
