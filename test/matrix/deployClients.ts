/** What pages see while their servers have different rules. */
import { Schema } from "effect"
import { strict as assert } from "node:assert"
import type { Room } from "../../src/browser/client/index.ts"
import { withSource } from "../../src/core/host/faults/Revision.ts"
import type { AnyGame } from "../../src/games/Game.ts"
import type { World } from "../layers/tab/evenings/World.ts"
import type { Play } from "../mutation/Mutant.ts"
import type { Definition } from "../setup/definition.ts"
import type { Running } from "./harness/Running.ts"
import { rulesFor, State, type View } from "./ledger/game.ts"
import { modes, type Way } from "./modes.ts"
import { story } from "./ways.ts"

const Strict = State.pipe(Schema.filter(({ moves }) => !moves.includes("old")))

const hooks = { onEffect: () => {} }

export const gameOf = (way: Way, fingerprint: string, rules?: Definition) =>
  withSource(rulesFor(modes[way], rules), () => ({ digest: fingerprint, fingerprint }))

export const movesIn = (room: Room) => (room.view as View).moves

const untilOutdated = async (world: World, room: Room, withinMs: number) => {
  await world.until(() => room.connection.status === "outdated", withinMs)
  assert.equal(room.connection.status, "outdated", "the page is not told to reload")
}

interface Stage {
  readonly way: Way
  readonly running: Running
  readonly world: World
  /** Versions 1 and 2. The story begins with the first. */
  readonly one: AnyGame
  readonly two: AnyGame
}

const stories = {
  "a canary passes old pages on, and lets new ones wait for the update": async ({ one, running, two, world }) => {
    const ada = await running.join("Ada", { through: "C" })
    await running.stop("C")
    running.release = { game: two, hooks }
    await running.start("C")
    const early = await running.join("Bo", { game: one, through: "C" })
    await world.sleep(3_000)
    const late = await running.join("Cy", { game: one, through: "C", quickMatch: true, room: undefined })
    for (const room of [ada, early, late]) await room.moves.play!({ move: "old" })
    let calls = 0
    const joining = running.join("Di", { through: "C", timeoutMs: 2_000, onUpdating: () => calls++ })
    await world.sleep(3_000)
    await running.redeploy({}, ["A", "B"])
    assert.deepEqual([movesIn(await joining), calls], [["old", "old"], 1])
    for (const room of [ada, early, late]) await untilOutdated(world, room, 3_000)
  },

  "edited rules need no reload, and every move is applied once": async ({ running, way, world }) => {
    const [ada, moves] = [await running.join("Ada", { through: "C" }), [] as Array<string>]
    const sent: Array<Promise<void>> = []
    for (const node of ["A", "B", "C"]) {
      const restarting = running.redeploy({ game: gameOf(way, "edited") }, [node])
      for (let count = 0; count < 30; count++, await world.sleep(100)) {
        moves.push(`${node}${count}`)
        sent.push(ada.moves.play!({ move: moves.at(-1)! }))
      }
      await Promise.all([restarting, ...sent])
    }
    assert.deepEqual([movesIn(ada), ada.connection.status], [moves, "connected"])
  },

  "the last old server tells its players to reload": async ({ running, two, world }) => {
    const ada = await running.join("Ada", { through: "C" })
    await running.redeploy({ game: two }, ["A", "B"])
    await untilOutdated(world, ada, 3_000)
    assert.equal((await running.join("Ada")).seat, ada.seat)
  },

  "a room that cannot be migrated refuses its players, and still exists": async ({ running, way }) => {
    await (await running.join("Ada")).moves.play!({ move: "old" })
    const migrations = { 1: (old: State) => old.moves.length > 0 ? { secret: 1 } : old }
    await running.update(gameOf(way, "faulty", { version: 2, migrations }))
    for (const options of [{}, { spectate: true }, { create: false }]) {
      const error = await running.join("Ada", options).catch((thrown) => thrown)
      assert.equal(error.reason, "migration")
      assert.doesNotMatch(error.message, /secret/)
    }
  },

  "with onUpdating, pages wait for a corrected migration": async ({ running, two, way, world }) => {
    const [ada, bo] = [await running.join("Ada"), await running.join("Bo")]
    const seats = [ada.seat, bo.seat, null]
    await ada.moves.play!({ move: "old" })
    const migrations = { 1: (old: State) => old.moves.length > 0 ? { secret: 1 } : old }
    await running.update(gameOf(way, "faulty", { version: 2, migrations }))
    const [told, impatience] = [[] as Array<string>, new AbortController()]
    const wait = (player: string, options = {}) =>
      running.join(player, { ...options, onUpdating: (failure) => failure && told.push(failure.reason) })
    const waiting = Promise.all([wait("Ada"), wait("Bo", { create: false }), wait("Cy", { spectate: true })])
    const cancelled = wait("Di", { signal: impatience.signal }).catch(({ message, reason }) => [reason, message])
    await Promise.race([waiting, world.sleep(40_000)])
    assert.deepEqual(told, Array(4).fill("migration"))
    impatience.abort()
    assert.deepEqual(await cancelled, ["cancelled", "The connection attempt was cancelled."])
    await running.redeploy({ game: two })
    const rooms = await waiting
    await rooms[0].moves.play!({ move: "new" })
    assert.deepEqual([rooms.map(({ seat }) => seat), movesIn(rooms[0])], [seats, ["old", "new"]])
  },

  "an open page whose room no longer fits is suspended, and its actions fail": async ({ running, way, world }) => {
    const ada = await running.join("Ada")
    await ada.moves.play!({ move: "old" })
    await running.redeploy({ game: gameOf(way, "strict", { State: Strict }) })
    await world.sleep(3_000)
    assert.deepEqual(
      [ada.connection.status, await ada.moves.play!({ move: "new" }).catch(({ reason }) => reason)],
      ["suspended", "cancelled"]
    )
  },

  "an open page gets its seat back once the rules are corrected": async ({ one, running, way, world }) => {
    const ada = await running.join("Ada")
    const { seat } = ada
    await ada.moves.play!({ move: "old" })
    await running.redeploy({ game: gameOf(way, "strict", { State: Strict }) })
    await world.until(() => ada.connection.status === "suspended", 5_000)
    await running.redeploy({ game: one }, running.nodes.filter((node) => node !== ada.connection.node))
    await running.redeploy({}, [ada.connection.node!])
    await world.sleep(3_000)
    assert.deepEqual([ada.connection.status, ada.seat], ["connected", seat])
  },

  "a page of an undone version reloads, and learns of the rollback": async ({ running, two, world }) => {
    const { nodes, release } = running
    await (await running.join("Ada")).moves.play!({ move: "old" })
    await running.update(two)
    const ada = await running.join("Ada")
    await ada.moves.play!({ move: "new" })
    running.release = { ...release, undoVersion: 2 }
    await running.restart(...nodes)
    await untilOutdated(world, ada, 15_000)
    const [back, rollbacks] = [await running.join("Ada"), [] as Array<unknown>]
    back.onRollback((rollback) => rollbacks.push(rollback))
    await world.sleep(1_000)
    assert.deepEqual([movesIn(back), back.seat, rollbacks.length], [["old"], ada.seat, 1])
    await running.restart(...nodes)
    await running.settle()
    assert.ok(await running.join("Bo", { game: two }).catch(({ isOutdated }) => isOutdated))
  }
} satisfies Record<string, (stage: Stage) => Promise<void>>

export interface Scenario {
  readonly way: Way
  readonly title: keyof typeof stories
}

export const tell = ({ title, way }: Scenario): Promise<void> => {
  const [one, two] = [gameOf(way, "one"), gameOf(way, "two", { version: 2 })]
  return story(way, one, hooks, (running, world) => stories[title]({ way, running, world, one, two }))
}

export const play: Play<Scenario> = (scenario) => tell(scenario).then(() => null, ({ message }: Error) => message)
