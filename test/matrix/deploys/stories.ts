/** Scripted stories for the bugs that seeded histories have found. Each has a mutant that brings its bug back. */
import assert from "node:assert/strict"
import type { Room } from "../../../src/browser/client/index.ts"
import * as ActionQueue from "../../../src/core/client/session/ActionQueue.ts"
import type { Seq } from "../../../src/protocol/Ids.ts"
import { emptyRoomMs } from "../../../src/protocol/Limits.ts"
import { Election } from "../../../src/services/Election.ts"
import type { World } from "../../layers/tab/evenings/World.ts"
import type { Definition } from "../../setup/definition.ts"
import type { Running } from "../harness/Running.ts"
import { rulesFor, type State, type View } from "../ledger/game.ts"
import { modes, type Way } from "../modes.ts"
import { story } from "../ways.ts"
import { lasting } from "./game.ts"

interface Stage {
  readonly running: Running
  readonly world: World
  /** Chooses the rules that nodes and pages run from their next start. */
  readonly install: (rules: Definition, undoVersion?: number) => void
}

type Told = (seed: number) => Promise<void>

const hosts = ["A", "B", "C"]
const rooms = ["one", "two", "three", "four"]

const told = (way: Way, first: Definition, tell: (stage: Stage) => Promise<void>): Told => (seed) => {
  const nodes = modes[way].engine === "runners" ? [...hosts, "gateway"] : hosts
  return story(way, rulesFor(modes[way], first), { onEffect: () => {} }, (running, world) => {
    const install: Stage["install"] = (rules, undoVersion) => {
      running.release = { ...running.release, game: rulesFor(modes[way], rules), undoVersion }
    }
    return tell({ running, world, install })
  }, { nodes, seed, limitMs: 240_000 })
}

const stateOf = (room: Room): View => room.view as View

const within = <A>(world: World, ms: number, what: string, result: Promise<A>): Promise<A> =>
  Promise.race([result, world.sleep(ms).then(() => assert.fail(`stuck: ${what}`))])

const lastRunner = (how: "stop" | "kill"): Told =>
  told("runners", {}, async ({ running, world }) => {
    const ada = await running.join("Ada")
    const owner = await running.host()
    await running[how](...hosts.filter((node) => node !== owner))
    await running.settle()
    // The moves then fall between two periodic writes.
    await world.sleep(1_030)
    const moves = ["a", "b", "c", "d"]
    for (const move of moves) await ada.moves.play!({ move })
    running.kill(owner)
    running.close("Ada")
    await running.start(...hosts)
    assert.deepEqual(stateOf(await running.join("Bo")).moves, moves, "lost: the last runner had not stored a move")
  })

export const stories = {
  "a follower that doubts its host still gets a suspended room": told("peers", {}, async (stage) => {
    const { install, running, world } = stage
    await (await running.join("Ada")).moves.play!({ move: "old" })
    const host = await running.host()
    const follower = hosts.find((node) => node !== host)!
    running.close("Ada")
    running.kill(...hosts)
    install({ version: 2, migrations: { 1: (old: State) => old.moves.length > 0 ? {} : old } })
    await running.start(follower)
    // A node that doubts its host keeps the reign, and drops that host's messages.
    const election = running.service(follower, Election)
    const { now } = election
    Object.assign(election, { now: () => now().role === "peer" ? { ...now(), role: "electing" } : now() })
    await running.start(...hosts.filter((node) => node !== follower))
    await world.sleep(2_500)
    Object.assign(election, { now })
    await world.sleep(5_000)
    const reason = running.join("Ada", { through: follower }).then(() => "joined", (error) => error.reason)
    assert.equal(await within(world, 10_000, "Ada is not told that the migration has failed", reason), "migration")
  }),

  "a canary leaves the rooms of a stopped version to the one in force": told("runners", lasting, async (stage) => {
    const { install, running, world } = stage
    // Each runner looks for due rooms once a second, so the canary is the first to see one of these.
    for (const [at, room] of rooms.entries()) {
      await (await running.join(room, { room })).moves.play!({ move: "arm", deadlineMs: 14_000 })
      if (at < rooms.length - 1) await world.sleep(200)
    }
    running.close(...rooms)
    await running.stop(...running.nodes)
    install({ ...lasting, version: 2 })
    await running.start("A", "gateway")
    await running.settle()
    await world.sleep(500)
    let migrated = 0
    const next = (old: State): State => ({ ...old, version: old.version + 1 })
    const count = (old: State): State => {
      migrated++
      return next(old)
    }
    install({ ...lasting, version: 3, migrations: { 1: next, 2: count } })
    await running.start("B")
    await world.sleep(14_000)
    assert.equal(migrated, 0, "canary: it has migrated a room")
    await running.stop("B")
    install({ ...lasting, version: 2 })
    for (const room of rooms) assert.equal(stateOf(await running.join(room)).deadlines.length, 1)
  }),

  "a page that closes just after a rollback reports it": told("peers", {}, async ({ running, world }) => {
    const host = await running.host("main")
    const ada = await running.join("Ada", { through: host })
    let notices = 0
    ada.onRollback(() => notices++)
    running.cut(host)
    await world.sleep(2_000)
    await ada.moves.play!({ move: "alone" })
    // The other nodes know nothing of that move, so only the page can notice its loss.
    running.kill(host)
    while (stateOf(ada).moves.length > 0) await world.sleep(10)
    assert.equal(notices, 0, "story: the notice came before the page closed")
    running.close("Ada")
    await world.sleep(1_000)
    assert.equal(notices, 1, "untold: the page has closed without a notice")
  }),

  // A result overtakes its view by a millisecond at most, so this story is told to the client's queue directly.
  "an outdated page confirms no move that it has not shown": async () => {
    const entry = { id: 1, action: "move", spectator: null }
    const [waiting] = ActionQueue.push(ActionQueue.empty, entry, { bytesMax: 100 })
    const [sent, batch] = ActionQueue.due(waiting, 4 as Seq, true, 0)
    const result = { number: batch!.number, seq: 5 as Seq, refusals: [] }
    const [unshown, early] = ActionQueue.settle(ActionQueue.answered(sent, result), 4 as Seq)
    assert.deepEqual(early, [])
    const reasonsOf = (last?: typeof result) => ActionQueue.outdated(unshown, last)[1].map(({ error }) => error?.reason)
    assert.deepEqual(reasonsOf(), ["unknown"], "confirmed: no view has shown the move")
    assert.deepEqual(reasonsOf(result), [undefined], "a sealed room keeps the move")
  },

  "an undo completes although a runner restarts with the undone version": told("runners", {}, async (stage) => {
    const { install, running, world } = stage
    for (const room of rooms) await (await running.join(room, { room })).moves.play!({ move: "old" })
    running.close(...rooms)
    await running.stop(...running.nodes)
    install({ version: 2 })
    await running.start("B", "gateway")
    for (const room of rooms) await (await running.join(room)).moves.play!({ move: "bad" })
    running.close(...rooms)
    install({}, 2)
    await running.restart("A", "gateway")
    await world.sleep(1_000)
    install({ version: 2 })
    await running.restart("B")
    await world.sleep(1_000)
    install({}, 2)
    await running.restart("B")
    await running.settle()
    await world.sleep(3_000)
    for (const room of rooms) {
      const joined = running.join(room).catch(({ message }) => assert.fail(`stuck: ${message}`))
      assert.deepEqual(stateOf(await within(world, 20_000, `${room} stays closed`, joined)).moves, ["old"])
    }
  }),

  "a room continues although both sides of a cut have ended its predecessor": told("LAN", {}, async (stage) => {
    const { running, world } = stage
    const host = await running.host("main")
    const other = hosts.find((node) => node !== host)!
    await running.join("Ada", { through: other })
    await running.join("Bo", { room: "den", through: other })
    const cy = await running.join("Cy", { room: "den", through: host })
    running.cut(host)
    await world.sleep(2_000)
    for (const room of [await running.roomOf("Bo"), cy]) room.leave()
    await world.sleep(emptyRoomMs + 15_000)
    const di = await running.join("Di", { room: "den", through: host })
    di.onError(({ message }) => world.log(`story: ${message}`))
    await di.moves.play!({ move: "before" })
    running.heal()
    await running.settle()
    const sent = di.moves.play!({ move: "after" }).catch(({ message }) => assert.fail(`lost: Di's room: ${message}`))
    await within(world, 10_000, "Di cannot move", sent)
    assert.deepEqual(stateOf(di).moves, ["before", "after"], "lost: Di's room was replaced")
  }),

  "the last runner is killed after the others have drained": lastRunner("stop"),
  "the last runner is killed after the others have crashed": lastRunner("kill")
} satisfies Record<string, Told>

export type Title = keyof typeof stories
