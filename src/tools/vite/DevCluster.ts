/** The node processes of one dev server, and the checkpoints of their rooms. */
import { randomBytes } from "node:crypto"
import { once } from "node:events"
import type { AddressInfo } from "node:net"
import * as Guarded from "../../layers/network/sockets/Guarded.ts"
import type { Answer, Checkpoint, Request } from "../../protocol/DevChannel.ts"
import { type DevOutput, LoadError } from "./DevOutput.ts"
import { NodeProcess } from "./NodeProcess.ts"

/** A node that the plugin has started. */
export interface DevNode {
  readonly name: string
  readonly pid: number
  /** The node's URL, with its key. */
  readonly url: string
}

export interface DevClusterOptions {
  /** A script that runs the `hostless` command, and exits when its channel closes. */
  readonly launcher: string
  /** The arguments of every node. */
  readonly args: ReadonlyArray<string>
  /** The number of bots on the first node. */
  readonly bots: number
  readonly backendToken: string
  /** Whether a debugger may attach. */
  readonly isDebugged: boolean
  readonly output: DevOutput
  /** Whether a save or a crash waits for the nodes. A stuck one is then killed. */
  readonly isAwaited: () => boolean
}

interface Running extends DevNode {
  readonly guestKey: string
  readonly link: string
  readonly process: NodeProcess
}

interface Status {
  readonly role: string
}

const statusOf = async (url: string): Promise<Status> => {
  const headers = { "hostless-key": new URL(url).hash.replace("#key=", "") }
  const response = await fetch(new URL("api/status", url), { headers, signal: AbortSignal.timeout(10_000) })
  return await response.json() as Status
}

const freePort = async (): Promise<number> => {
  const server = Guarded.server({}).listen(0, "127.0.0.1")
  await once(server, "listening")
  const { port } = server.address() as AddressInfo
  await once(server.close(), "close")
  return port
}

export class DevCluster {
  /** Whether the game is a committed one. */
  needsMajority = false
  private running: ReadonlyArray<Running> = []
  private readonly processes = new Set<NodeProcess>()
  private readonly checkpoints = new Map<string, Checkpoint>()
  private name = ""
  private started = 0
  private isClosed = false

  constructor(private readonly options: DevClusterOptions) {}

  get nodes(): ReadonlyArray<DevNode> {
    return this.running.map(({ name, pid, url }) => ({ name, pid, url }))
  }

  /** The nodes with their players' keys. */
  get details(): ReadonlyArray<DevNode & { readonly guestKey: string }> {
    return this.running
  }

  /**
   * Starts a node, which dials the others because macOS has no broadcast on loopback. If there are none, it continues from
   * the checkpoints. Resolves once it has the rooms.
   */
  async start(): Promise<DevNode> {
    const port = await freePort()
    if (this.isClosed) throw new Error("The dev server has stopped.")
    const { args, bots, isDebugged, launcher, output } = this.options
    const name = `node-${++this.started}`
    const isFirst = this.running.length === 0
    // The logs begin again. In a cluster of the same name, pages would take that for lost play.
    if (isFirst) this.name = `dev-${randomBytes(4).toString("hex")}`
    const flags = isDebugged ? [isFirst ? "--inspect" : "--inspect=0"] : []
    const own = ["--name", name, "--cluster", this.name, "--http-port", "0", "--link-port", `${port}`, "--no-preempt"]
    const others = isFirst ? ["--bots", `${bots}`] : this.running.flatMap(({ link }) => ["--peer", link])
    const process = this.spawn(name, [...flags, launcher, ...args, ...own, ...others])
    const answer = await process.ask({ _tag: "start", rooms: isFirst ? [...this.checkpoints.values()] : [] })
    if (answer?._tag !== "started") {
      await process.kill()
      if (answer?._tag === "unloadable") throw new LoadError(answer)
      throw new Error([`${name} could not start.`, ...process.lastLines].join("\n").trim())
    }
    this.needsMajority = answer.needsMajority
    const node = { name, pid: process.pid, url: answer.url }
    this.running = [...this.running, { ...node, guestKey: answer.guestKey, link: `127.0.0.1:${port}`, process }]
    output.info(`${name} started (pid ${node.pid})`)
    return node
  }

  /** The answers of the nodes that have not exited meanwhile. */
  async ask(request: Request): Promise<ReadonlyArray<Answer>> {
    const answers = await Promise.all(this.running.map(({ process }) => process.ask(request)))
    return answers.filter((answer) => answer !== null)
  }

  async host(): Promise<DevNode | undefined> {
    const { nodes } = this
    if (nodes.length <= 1) return nodes[0]
    const asked = nodes.map(async (node) => (await statusOf(node.url)).role === "host" ? node : Promise.reject(node))
    return Promise.any(asked).catch(() => undefined)
  }

  /** Kills the named node without warning, or else the host. */
  async kill(name?: string): Promise<void> {
    const chosen = name ?? (await this.host())?.name
    const node = this.running.find((one) => one.name === chosen)
    if (node === undefined) throw new Error(name === undefined ? "No node is the host." : `${name} is not running.`)
    await node.process.kill()
  }

  async killAll(): Promise<void> {
    await Promise.all([...this.processes].map((process) => process.kill()))
  }

  close(): Promise<void> {
    this.isClosed = true
    return this.killAll()
  }

  private spawn(name: string, args: ReadonlyArray<string>): NodeProcess {
    const { checkpoints, options: { backendToken, isAwaited, output } } = this
    const process: NodeProcess = new NodeProcess(name, args, backendToken, {
      output: (line, isError) => output.print(line, isError),
      report: (report) => {
        if (report._tag === "checkpoint") return void checkpoints.set(report.room, report)
        output.report(name, report)
        if (report._tag !== "heartbeat" || report.rooms.length === 0) return
        const open = new Set(report.rooms.map(({ room }) => room))
        for (const room of checkpoints.keys()) if (!open.has(room)) checkpoints.delete(room)
      },
      stuck: (isNews) => {
        if (isNews) output.print(`${name} is stuck or at a breakpoint. Saving the rules restarts it.`, true)
        if (isAwaited()) void process.kill()
      }
    })
    this.processes.add(process)
    void process.exited.then(() => {
      this.processes.delete(process)
      if (!this.running.some((node) => node.name === name)) return
      this.running = this.running.filter((node) => node.name !== name)
      if (process.wasKilled || this.running.length > 0) output.info(`${name} has stopped`)
      else output.fail(`${name} has stopped unexpectedly; see the terminal. Save the rules to start it again.`)
    })
    return process
  }
}
