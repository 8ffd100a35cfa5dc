/** Runs a story in one of the modes, in virtual time and behind the public client. */
import type { AnyGame } from "../../src/entries/games.ts"
import * as VirtualLan from "../../src/layers/node/virtual/VirtualLan.ts"
import type { ServerHooks } from "../../src/server/index.ts"
import { Substitutes } from "../../src/tools/simulation/Substitutes.ts"
import { promise, World } from "../layers/tab/evenings/World.ts"
import type { Definition } from "../setup/definition.ts"
import { Cuts } from "./harness/Cuts.ts"
import type { Driver, Release } from "./harness/Driver.ts"
import { nodes } from "./harness/nodes.ts"
import { Processes } from "./harness/Processes.ts"
import { runners } from "./harness/runners.ts"
import { type Observer, Running } from "./harness/Running.ts"
import { tabs } from "./harness/tabs.ts"
import { rulesFor } from "./ledger/game.ts"
import { Ledger } from "./ledger/Ledger.ts"
import { Recorder } from "./ledger/Recorder.ts"
import { type Mode, modes, type Way } from "./modes.ts"

export interface Options {
  /** Decides the order of tasks, the speed of disks and `world.chance`. The default is 1. */
  readonly seed?: number
  /** The nodes to start first. The default is A, B and C, with two gateways for runners, and none between tabs. */
  readonly nodes?: ReadonlyArray<string>
  /** The players who join the first room. The default is Ada, Bo and Cy. */
  readonly players?: ReadonlyArray<string>
  /** Changes to the ledger's game. */
  readonly rules?: Definition
  readonly release?: Partial<Release>
  /** The virtual time after which the story fails. The default is ten minutes. */
  readonly limitMs?: number
  /** Receives every log line. */
  readonly trace?: ((line: string) => void) | undefined
}

export interface Stage {
  readonly running: Running
  readonly ledger: Ledger
  readonly world: World
  readonly mode: Mode
  readonly logs: ReadonlyArray<string>
}

export type Story = (stage: Stage) => Promise<void>

/** Fails with the last log lines if the story fails or takes too long, or if a node stops by itself. */
const inWorld = (
  { limitMs = 600_000, seed = 1, trace = process.env["TEST_TRACE"] ? console.log : undefined }: Options,
  tell: (world: World, logs: ReadonlyArray<string>) => Promise<void>
): Promise<void> => {
  const logs: Array<string> = []
  const world = new World(seed, (line) => logs.push(line))
  const play = async () => {
    await tell(world, logs)
    const stopped = logs.find((line) => line.includes("Node stopped"))
    if (stopped !== undefined) throw new Error(`crash: ${stopped}`)
  }
  const late = () => world.sleep(limitMs).then(() => Promise.reject(new Error("stuck: the story has timed out")))
  // A broker's sockets batch their writes with `setImmediate`.
  const substitutes = new Substitutes()
  substitutes.put(globalThis, "setImmediate", (run: () => void) => world.after(0, run))
  return world.run(() => Promise.race([play(), late()])).catch((error: Error) => {
    const moves = new Set(error.message.match(/\b\w+-\d+\b/g))
    const excerpt = logs.filter((line, at) =>
      at >= logs.length - 25 || line.includes(" story: ") || line.split(" ").some((word) => moves.has(word))
    )
    const heading = `From the log of seed ${seed} (TEST_TRACE=1 prints all of it):`
    throw new Error([error.message, heading, ...excerpt].join("\n"), { cause: error })
  }).finally(() => {
    substitutes.restore()
    for (const line of logs) trace?.(line)
  })
}

const driverOf = async (world: World, mode: Mode, cuts: Cuts): Promise<Driver> => {
  if (mode.engine === "tabs") return tabs(world, cuts)
  const processes = new Processes(world, await promise(world, VirtualLan.make({ latencyMs: 2 })), cuts)
  return { nodes, runners }[mode.engine](processes, mode)
}

const launch = async (world: World, mode: Mode, release: Release, first?: Options["nodes"], observer?: Observer) => {
  const cuts = new Cuts()
  const driver = await driverOf(world, mode, cuts)
  const running = new Running(world, driver, cuts, release, observer)
  await running.start(...first ?? driver.founders)
  if (running.nodes.length > 0) await running.settle()
  return running
}

/** Runs a story with any game. Between tabs a spectator founds the game and hosts it, so the players outlive the host. */
export const story = (
  way: Way,
  game: AnyGame,
  hooks: ServerHooks | null,
  tell: (running: Running, world: World, logs: ReadonlyArray<string>) => Promise<void>,
  options: Pick<Options, "limitMs" | "nodes" | "release" | "seed" | "trace"> = {}
): Promise<void> =>
  inWorld(options, async (world, logs) => {
    const { engine, isAlone } = modes[way]
    const first = isAlone
      ? undefined
      : { nodes: undefined, runners: ["A", "B", "gateway 1"], tabs: ["Founder"] }[engine]
    const release = { game, hooks, ...options.release }
    await tell(await launch(world, modes[way], release, options.nodes ?? first), world, logs)
  })

/** Runs a story with the ledger's game, and fails with `<violation>: <detail>` unless every move is accounted for. */
export const audited = (way: Way, tell: Story, options: Options = {}): Promise<void> =>
  inWorld(options, async (world, logs) => {
    const mode = { ...modes[way], hasLifetime: options.rules?.lifetime !== undefined }
    const recorder = new Recorder(world)
    const release = { game: rulesFor(mode, options.rules), hooks: recorder.hooks, ...options.release }
    const running = await launch(world, mode, release, options.nodes, recorder)
    const ledger = new Ledger(world, mode, running, recorder)
    for (const player of options.players ?? ["Ada", "Bo", "Cy"]) await running.join(player)
    if (running.players.length > 0) await running.settle()
    await tell({ running, ledger, world, mode, logs })
    await ledger.audit()
  })
