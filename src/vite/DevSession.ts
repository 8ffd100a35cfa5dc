/** Keeps a dev server's nodes running the current rules, and shows their mistakes in the terminal and on the page. */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { build, type ViteDevServer } from "vite"
import { DevCluster, type DevNode } from "./DevCluster.ts"
import { writeForNode } from "./Rules.ts"

/** What a node reports if it cannot apply a change while it runs (see programs/rules/Reloading.ts and programs/Play.ts). */
const needsRestart = /Restart to apply that|cannot continue the match in the main room/
const hasReloaded = /Reloaded \S+ Play continues/
const isMistake = /Cannot reload|\brules\b|\bschema\b/

interface DevSessionOptions {
  readonly nodes: number
  readonly bots: number
  readonly backendToken: string | undefined
  readonly origins: ReadonlyArray<string>
  /** The server file, if there is one. */
  readonly hooks: string | null
}

let sessions = 0

export class DevSession {
  readonly cluster: DevCluster
  /** The source files of the rules and of the server file. */
  readonly sources: Set<string>
  /** Shown to pages that open later, until the rules change. */
  private mistake: string | null = null
  private work: Promise<unknown> = Promise.resolve()
  private isClosed = false
  private isRestarting = false
  private readonly directory: string
  private readonly rules: string
  private readonly hooks: string

  constructor(
    private readonly server: ViteDevServer,
    private readonly game: string,
    private readonly options: DevSessionOptions
  ) {
    // Inside the project, so that the rules find its packages.
    this.directory = join(server.config.root, "node_modules", ".hostless", `${process.pid}-${++sessions}`)
    this.rules = join(this.directory, "game.mjs")
    this.hooks = join(this.directory, "server.mjs")
    this.sources = new Set([game, options.hooks ?? game])
    const launcher = join(this.directory, "node.mjs")
    mkdirSync(this.directory, { recursive: true })
    // Standard input closes however the dev server ends, even by SIGKILL, so no node outlives it.
    writeFileSync(
      launcher,
      `process.stdin.once("end", () => process.exit()).resume().unref?.()\n`
        + `await import(${JSON.stringify(new URL("../../program/hostless.js", import.meta.url).href)})\n`
    )
    const origins = options.origins.flatMap((origin) => ["--allow-origin", origin])
    const args = ["play", this.rules, "--headless", "--quiet", "--ip", "127.0.0.1", ...origins]
    if (options.hooks !== null) args.push("--server", this.hooks)
    const { backendToken, bots } = options
    this.cluster = new DevCluster({ launcher, args, bots, backendToken, log: this.log, warn: this.warn })
    server.ws.on("connection", () => this.showMistake())
  }

  /** The running nodes, once pending starts and restarts have finished. */
  async nodes(): Promise<ReadonlyArray<DevNode>> {
    await this.work
    return this.cluster.nodes
  }

  /** Compiles the rules, which running nodes then reload. Starts the nodes if none is running. */
  update(): Promise<void> {
    return this.inTurn(async () => {
      this.mistake = null
      const sources = await writeForNode({ build }, this.server.config, this.game, this.rules, "local")
      for (const source of sources) this.sources.add(source)
      const hasNewHooks = await this.compileHooks()
      if (this.cluster.nodes.length === 0) await this.startAll(this.options.nodes)
      else if (hasNewHooks) this.restart()
    }).catch(this.fail)
  }

  start(): Promise<DevNode> {
    return this.inTurn(() => this.cluster.start())
  }

  async close(): Promise<void> {
    this.isClosed = true
    await this.cluster.close()
    await this.work
    rmSync(this.directory, { recursive: true, force: true })
  }

  /** Returns whether the server file has changed. It may hold connections, so nodes never reload it. */
  private async compileHooks(): Promise<boolean> {
    if (this.options.hooks === null) return false
    const before = existsSync(this.hooks) ? readFileSync(this.hooks, "utf8") : null
    const sources = await writeForNode({ build }, this.server.config, this.options.hooks, this.hooks, "local")
    for (const source of sources) this.sources.add(source)
    return readFileSync(this.hooks, "utf8") !== before
  }

  private inTurn<A>(task: () => Promise<A>): Promise<A> {
    const result = this.work.then(task)
    this.work = result.catch(() => {})
    return result
  }

  private async startAll(count: number): Promise<void> {
    for (let started = 0; started < count; started++) await this.cluster.start()
  }

  private restart(): void {
    if (this.isRestarting) return
    this.isRestarting = true
    this.log("Running nodes cannot apply this change. Restarting them with a new room.")
    this.inTurn(async () => {
      const count = this.cluster.nodes.length
      await this.cluster.killAll()
      this.isRestarting = false
      this.server.ws.send({ type: "full-reload" })
      await this.startAll(count)
    }).catch(this.fail)
  }

  private readonly log = (line: string): void => this.server.config.logger.info(`[hostless] ${line}`)

  private readonly warn = (line: string): void => {
    const text = line.replace(/^hostless: /, "")
    if (needsRestart.test(text)) this.restart()
    else if (hasReloaded.test(text)) this.log("Reloaded the rules.")
    else if (isMistake.test(text)) this.fail(text)
    else this.server.config.logger.warn(`[hostless] ${text}`)
  }

  private readonly fail = (error: unknown): void => {
    if (this.isClosed) return
    this.mistake = error instanceof Error ? error.message : String(error)
    this.server.config.logger.error(`[hostless] ${this.mistake}`)
    this.showMistake()
  }

  private showMistake(): void {
    if (this.mistake === null) return
    this.server.ws.send({ type: "error", err: { message: this.mistake, stack: "", plugin: "hostless", id: this.game } })
  }
}
