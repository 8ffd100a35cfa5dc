/** A room that a node cannot load stays closed, and costs no other room anything. */
import { Schema } from "effect"
import { assert, it, vi } from "vitest"
import { StateCheck } from "../../src/core/host/faults/StateCheck.ts"
import { deploy, failures } from "./bugs.ts"
import { inModes } from "./inModes.ts"
import { movesOnly, movesWith, rulesFor, State } from "./ledger/game.ts"
import { type Mode, modes } from "./modes.ts"
import { audited, type Stage, story } from "./ways.ts"

type Running = Stage["running"]

const isClosed = async (running: Running, through: string): Promise<void> => {
  const result = await running.join("Eve", { room: "spoilt", through, create: through !== "A" }).then(
    () => "joined",
    ({ reason }) => reason
  )
  assert.equal(result, "unloadable")
}

const strict = (mode: Mode) =>
  rulesFor(mode, { State: State.pipe(Schema.filter(({ moves }) => !moves.includes("Bo-2"))) })

const throwing = (mode: Mode) =>
  rulesFor(mode, { step: (state: State) => state.moves.includes("Bo-2") && failures.throws() })

const throwingOnce = (mode: Mode) => {
  let calls = 0
  return rulesFor(mode, {
    step: (state: State) => state.moves.includes("Bo-2") && calls++ === 0 && failures.throws()
  })
}

inModes(it)(
  [
    ["peers", "State rejects", strict],
    ["quorum", "the rules cannot replay", throwing],
    ["tabs", "State rejects", strict]
  ] as const
)("%s: a stored room that %s stays closed until a fix", (way, _, broken) =>
  audited(way, async (stage) => {
    const { ledger, mode, running, world } = stage
    await running.join("Bo", { room: "spoilt" })
    await ledger.play()
    await running.join("Bo", {})
    // The moves' timers have run, and some ticks since have no state record yet.
    await world.sleep(1_400)
    const nodes = running.nodes
    running.kill(...nodes)
    running.release = { ...running.release, game: broken(mode) }
    await running.start(...nodes)
    await ledger.play(["Ada"])
    await running.start("D")
    await running.settle()
    await isClosed(running, "D")
    await ledger.play(["Ada"])
    if (mode.engine === "tabs") await running.join("Eve", {})
    await deploy(stage, rulesFor(mode))
    await running.join("Bo", { room: "spoilt" })
  }, { players: ["Ada"], limitMs: 60_000 }))

it("a peer supplies a room that one node cannot replay", () =>
  audited("quorum", async ({ ledger, logs, mode, running, world }) => {
    await ledger.play()
    await world.sleep(1_400)
    running.kill("C")
    running.release = { ...running.release, game: throwingOnce(mode) }
    await running.start("C")
    await running.settle()
    assert.match(logs.join("\n"), /table.* cannot be continued/)
    running.kill("A")
    await running.join("Cy", { through: "C" })
    await world.sleep(4_000)
  }, { limitMs: 60_000 }))

const poisons = {
  "has the key __proto__": () => ({ extra: JSON.parse("{\"__proto__\":1}") }),
  "is too large": () => ({ extra: new Uint8Array(4_300_000) }),
  "does not match State": () => ({ version: 0.5 })
}

inModes(it)(
  [
    ["peers", "has the key __proto__"],
    ["LAN", "is too large"],
    ["quorum", "has the key __proto__"],
    ["quorum", "does not match State"]
  ] as const
)("%s: all nodes are replaced beside a room that %s", (way, poison) => {
  const moves = movesWith((state, { move }) => {
    state.moves.push(move)
    if (move === "poison") Object.assign(state, poisons[poison]())
  })
  const game = rulesFor(modes[way], { moves, ...movesOnly })
  return story(way, game, null, async (running, world, logs) => {
    const [ada, bo] = [await running.join("Ada"), await running.join("Bo", { room: "spoilt" })]
    // Release 0.4.0 did not check its states, so its rooms may hold such a one.
    const check = vi.spyOn(StateCheck.prototype, "check").mockImplementation(() => {})
    await bo.moves.play!({ move: "poison" }).finally(() => check.mockRestore())
    running.close("Bo")
    for (const [added, removed] of [["D", "C"], ["E", "B"], ["F", "A"]] as const) {
      await running.start(added)
      await running.settle()
      await ada.moves.play!({ move: added })
      await running.stop(removed)
      await running.settle()
    }
    // A is the fourth voter until it has been gone for 10 s.
    if (modes[way].hasMajority) await world.sleep(11_000)
    await running.killHost()
    await ada.moves.play!({ move: "failover" })
    if (way !== "LAN") {
      await world.sleep(200)
      running.kill(...running.nodes)
      await running.start("D", "E", "F")
    }
    await running.settle()
    await isClosed(running, running.nodes[0]!)
    await ada.moves.play!({ move: "last" })
    await world.sleep(500)
    assert.deepEqual(ada.view, ["D", "E", "F", "failover", "last"])
    assert.isFalse(await running.isAwake("spoilt"))
    assert.notMatch(logs.join("\n"), /acknowledged play was undone/)
  })
})
