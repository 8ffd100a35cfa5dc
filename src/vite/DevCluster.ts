/** The node processes of one dev server. */
import { spawn } from "node:child_process"
import { randomBytes } from "node:crypto"
import { once } from "node:events"
import type { AddressInfo } from "node:net"
import { createInterface } from "node:readline"
import * as Guarded from "../layers/sockets/Guarded.ts"

/** A node that the plugin has started. */
export interface DevNode {
  readonly name: string
  readonly pid: number
  /** The node's URL, with its key. */
  readonly url: string
}

export interface DevClusterOptions {
  /** A script that runs the `hostless` command, and exits when its standard input closes. */
  readonly launcher: string
  /** The arguments of every node. */
  readonly args: ReadonlyArray<string>
  /** The number of bots on the first node. */
  readonly bots: number
  readonly backendToken: string | undefined
  readonly log: (line: string) => void
  /** Receives each line that a node writes to standard error. */
  readonly warn: (line: string) => void
}

interface Running extends DevNode {
  readonly link: string
  readonly kill: () => Promise<void>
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

/** Settings meant for the user's own nodes, such as a broker or peers, must not apply to these. */
const environment = (): NodeJS.ProcessEnv => ({
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^GAME_/i.test(name))),
  NODE_ENV: "development"
})

export class DevCluster {
  private running: ReadonlyArray<Running> = []
  private readonly kills = new Set<() => Promise<void>>()
  private readonly name = `dev-${randomBytes(4).toString("hex")}`
  private started = 0
  private isClosed = false

  constructor(private readonly options: DevClusterOptions) {}

  get nodes(): ReadonlyArray<DevNode> {
    return this.running.map(({ name, pid, url }) => ({ name, pid, url }))
  }

  /** Starts a node, which dials the others because macOS has no broadcast on loopback. Rejects with its output. */
  async start(): Promise<DevNode> {
    const port = await freePort()
    if (this.isClosed) throw new Error("The dev server has stopped.")
    const { args, backendToken, bots, launcher, log, warn } = this.options
    const name = `node-${++this.started}`
    const own = ["--name", name, "--cluster", this.name, "--http-port", "0", "--link-port", `${port}`]
    const others = this.running.length === 0
      ? ["--bots", `${bots}`]
      : ["--no-preempt", ...this.running.flatMap(({ link }) => ["--peer", link])]
    const child = spawn(process.execPath, ["--enable-source-maps", launcher, ...args, ...own, ...others], {
      env: { ...environment(), GAME_BACKEND_TOKEN: backendToken },
      windowsHide: true
    })
    const exited = new Promise<void>((resolve) => child.once("close", () => resolve()).once("error", () => resolve()))
    const kill = (): Promise<void> => {
      child.kill("SIGKILL")
      return exited
    }
    this.kills.add(kill)
    let early: Array<string> | null = []
    createInterface(child.stderr).on("line", (line) => early === null ? warn(line) : early.push(line))
    void exited.then(() => {
      this.kills.delete(kill)
      this.running = this.running.filter((node) => node.name !== name)
      if (early === null && !this.isClosed) log(`${name} has stopped`)
    })
    try {
      const url = await new Promise<string>((resolve, reject) => {
        createInterface(child.stdout).once("line", resolve)
        void exited.then(() => reject(new Error(early?.join("\n").trim() || `${name} exited while starting.`)))
      })
      const node = { name, pid: child.pid!, url }
      this.running = [...this.running, { ...node, link: `127.0.0.1:${port}`, kill }]
      early.forEach(warn)
      early = null
      log(`${name} started (pid ${node.pid})`)
      return node
    } catch (error) {
      await kill()
      throw error
    }
  }

  /** Kills the named node without warning, or else the host. */
  async kill(name?: string): Promise<void> {
    const { running } = this
    const isChosen = await Promise.all(
      running.map(async (node) =>
        name === undefined ? (await statusOf(node.url).catch(() => null))?.role === "host" : node.name === name
      )
    )
    const node = running[isChosen.indexOf(true)]
    if (node === undefined) throw new Error(name === undefined ? "No node is the host." : `${name} is not running.`)
    await node.kill()
  }

  async killAll(): Promise<void> {
    await Promise.all([...this.kills].map((kill) => kill()))
  }

  close(): Promise<void> {
    this.isClosed = true
    return this.killAll()
  }
}
