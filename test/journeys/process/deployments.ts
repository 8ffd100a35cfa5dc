/** The notebook game on three real nodes or runners, which can be killed and restarted. */
import { transformSync } from "esbuild"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import type { Status } from "../../../src/protocol/Status.ts"
import { projectWith } from "./gameFile.ts"
import { agreed, Lan, RealNode, temporaryDirectory, untilAll } from "./nodes.ts"
import { listed } from "./peers.ts"

/** One address and data directory, which outlive its processes. */
export class Machine {
  node!: RealNode

  constructor(private readonly launch: () => RealNode) {}

  async start(): Promise<void> {
    this.node = await this.launch().up()
  }
}

export interface Deployment {
  readonly gameFile: string
  readonly machines: ReadonlyArray<Machine>
  /** The URLs of the running processes that serve clients. */
  readonly pages: () => ReadonlyArray<string>
  /** Waits until all machines work together, so that any one may fail. */
  readonly ready: () => Promise<unknown>
  /** Waits until a running machine hosts the room. */
  readonly host: () => Promise<Machine>
}

const patiently = { timeoutMs: 60_000 }

const running = (machines: ReadonlyArray<Machine>) => machines.filter(({ node }) => node.running)
const nodesOf = (machines: ReadonlyArray<Machine>) => machines.map(({ node }) => node)
const pagesOf = (machines: ReadonlyArray<Machine>) => running(machines).map(({ node }) => node.page)

const hostAmong = async (machines: ReadonlyArray<Machine>, hosts: (status: Status) => boolean): Promise<Machine> => {
  const alive = running(machines)
  const statuses = await untilAll("one host", nodesOf(alive), (_, all) => all.filter(hosts).length === 1, patiently)
  return alive[statuses.findIndex(hosts)]!
}

/** On runners, this note is not written down. A runner logs the line once the storage holds all earlier moves. */
export const checkpoint = { note: 0, line: "the checkpoint is stored" }

const project = (): string => {
  const source = readFileSync(new URL("../../layers/hosting/actions/notebook.ts", import.meta.url), "utf8")
  const imported = `import { notebook } from "./notebook.mjs"`
  return projectWith({
    "notebook.mjs":
      transformSync(source.replace(/[./]+src\/entries\/games\.ts/, "hostless/games"), { loader: "ts" }).code,
    "tick.mjs": `${imported}\nexport default notebook("tick")`,
    "committed.mjs": `${imported}\nexport default notebook("committed")`,
    "checkpoints.mjs": `import { move, Schema } from "hostless/games"
import { Note, notebook, write } from "./notebook.mjs"
export default notebook("tick", {
  Effect: Schema.Int,
  moves: { write: move(Note, (notes, arg, ctx) => arg.note === ${checkpoint.note} ? ctx.emit(0) : write(notes, arg, ctx)) }
})`,
    "server.mjs": `export default { onEffect: () => console.error("${checkpoint.line}") }`
  })
}

interface NodeOptions {
  readonly command: "play" | "serve"
  readonly ordering?: "tick" | "committed"
  readonly args?: ReadonlyArray<string>
  /** Further arguments for the first node. */
  readonly founderArgs?: ReadonlyArray<string>
  /** Gives each node its own discovery port, so that only a broker or a relay can link them. */
  readonly isApart?: boolean
  readonly env: Record<string, string>
}

export const nodes = async (options: NodeOptions): Promise<Deployment> => {
  const { args = [], command, env, founderArgs = [], isApart = false, ordering = "tick" } = options
  const [lan, gameFile] = [new Lan(), join(project(), `${ordering}.mjs`)]
  const addresses = [1, 2, 3].map(() => lan.nextAddress())
  const machines = [1, 2, 3].map((number) => {
    const own = {
      command: command === "play"
        ? ["play", gameFile, "--headless"]
        : ["serve", "--game", gameFile, ...listed(addresses)],
      name: `n${number}`,
      address: addresses[number - 1]!,
      discoveryPort: (isApart ? new Lan() : lan).discoveryPort,
      args: ["--no-preempt", "--data-dir", temporaryDirectory(), ...args, ...number === 1 ? founderArgs : []],
      env
    }
    return new Machine(() => lan.launch(own))
  })
  const needsMajority = ordering === "committed" || args.includes("--quorum")
  const isReady = (status: Status, all: ReadonlyArray<Status>): boolean =>
    agreed(status, all) && (!needsMajority || status.election.voters.length === all.length)
  const ready = () => untilAll("a whole cluster", nodesOf(machines), isReady, patiently)
  await Promise.all(machines.map((machine) => machine.start()))
  await ready()
  const host = () => hostAmong(machines, ({ role }) => role === "host")
  return { gameFile, machines, pages: () => pagesOf(machines), ready, host }
}

/** Three runners and two gateways. `database` is a URL. */
export const runners = async (env: Record<string, string>, database: string): Promise<Deployment> => {
  const [lan, directory] = [new Lan(), project()]
  const gameFile = join(directory, "checkpoints.mjs")
  const common = ["--game", gameFile, "--server", join(directory, "server.mjs"), "--http-port", "0"]
  const machine = (address: string, ...args: ReadonlyArray<string>) =>
    new Machine(() => new RealNode(address, address, [...args, ...common, "--ip", address], env))
  const addresses = [1, 2, 3].map(() => lan.nextAddress())
  const hosts = addresses.map((address) => machine(address, "runner", "--storage", database))
  const peers = addresses.flatMap((address) => ["--peer", address])
  const gateways = [1, 2].map(() => machine(lan.nextAddress(), "gateway", "--storage", database, ...peers))
  const machines = [...hosts, ...gateways]
  const isReady = ({ sharding }: Status): boolean => sharding!.isReady && sharding!.runners.length === hosts.length
  const ready = () => untilAll("a whole cluster", nodesOf(machines), isReady, patiently)
  await Promise.all(machines.map((one) => one.start()))
  await ready()
  const host = () => hostAmong(hosts, ({ players }) => players.length > 0)
  return { gameFile, machines, pages: () => pagesOf(gateways), ready, host }
}
