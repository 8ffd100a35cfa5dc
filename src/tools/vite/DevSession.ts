/** Keeps a dev server's nodes running the current code, and makes their rooms wait while it is broken. */
import { randomBytes } from "node:crypto"
import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { setTimeout as sleep } from "node:timers/promises"
import { normalizePath, type ViteDevServer } from "vite"
import { DevCluster, type DevNode } from "./DevCluster.ts"
import { DevCompiler } from "./DevCompiler.ts"
import { DevOutput, LoadError } from "./DevOutput.ts"

/** Tracks the app's own modules that do not compile. A page that reloads meanwhile cannot return to its seat. */
class AppErrors {
  /** For each broken file, whether another module imported it. It stops counting once none does. */
  private readonly broken = new Map<string, boolean>()

  constructor(private readonly server: ViteDevServer) {}

  get files(): ReadonlyArray<string> {
    return [...this.broken.keys()]
  }

  /** Checks the changed files and the broken ones. Vite shows their errors itself. */
  async check(changed: ReadonlyArray<string>): Promise<void> {
    const { broken, server } = this
    // Vite 5 has no environments.
    const client = server.environments?.client ?? server
    for (const file of new Set([...changed, ...broken.keys()])) {
      const module = client.moduleGraph.getModuleById(file)
      const isImported = module !== undefined && module.importers.size > 0
      const isUsed = module?.type === "js" && !file.endsWith(".html") && existsSync(file) &&
        (isImported || broken.get(file) !== true)
      // Other errors have no place in a file, such as those while Vite prepares a new dependency.
      const isBroken = isUsed && await client.transformRequest(module.url).then(() => false, (error) => !!error?.loc)
      if (isBroken) broken.set(file, isImported)
      else broken.delete(file)
    }
  }
}

interface DevSessionOptions {
  readonly nodes: number
  readonly bots: number
  readonly backendToken: string | undefined
  readonly origins: ReadonlyArray<string>
  /** The server file, if there is one. */
  readonly hooks: string | null
  /** Called when the rules have been compiled again, or have failed to. */
  readonly onRules: () => void
}

/** Vite's plugins have seen a change by then. */
const settledMs = 50
/** A host sends its timelines to a new follower well within this time. */
const timelinesSentMs = 300

/** Returns a function that runs tasks one after another. */
const queue = () => {
  let last: Promise<unknown> = Promise.resolve()
  return <A>(task: () => A | Promise<A>): Promise<A> => last = last.then(task, task)
}

let sessions = 0

export class DevSession {
  readonly cluster: DevCluster
  /** The user's, or else a random one, which only the inspector's proxy gets. */
  readonly backendToken: string
  private readonly output: DevOutput
  private readonly app: AppErrors
  private readonly modules: ReadonlyArray<{ readonly compiler: DevCompiler; readonly file: string }>
  private readonly directory: string
  /** Compiling has its own queue, so that a save is noticed while a node is stuck. */
  private readonly compiling = queue()
  private readonly inTurn = queue()
  private readonly written: Array<DevCompiler["role"]> = []
  /** The modules whose latest code the nodes do not run yet. */
  private readonly changed = new Set<DevCompiler["role"]>()
  private readonly events: Array<readonly [event: string, file: string]> = []
  private error: "compile" | "load" | null = null
  private awaiting = 0
  private updates = 0
  private size: number

  constructor(private readonly server: ViteDevServer, game: string, private readonly options: DevSessionOptions) {
    const { backendToken = randomBytes(24).toString("hex"), bots, hooks, nodes, origins } = options
    this.backendToken = backendToken
    // Inside the project, so that the rules find its packages.
    this.directory = join(server.config.root, "node_modules", ".hostless", `${process.pid}-${++sessions}`)
    const pathOf = (name: string): string => join(this.directory, `${name}.mjs`)
    this.modules = [
      { compiler: new DevCompiler(server, game, "rules"), file: pathOf("game") },
      ...hooks === null ? [] : [{ compiler: new DevCompiler(server, hooks, "server"), file: pathOf("server") }]
    ]
    mkdirSync(this.directory, { recursive: true })
    // The channel closes however the dev server ends, even by SIGKILL, so no node outlives it.
    writeFileSync(
      pathOf("node"),
      `process.once("disconnect", () => process.exit())\nif (!process.connected) process.exit()\nprocess.channel.unref()\n`
        + `await import(${JSON.stringify(new URL("../../../program/hostless.js", import.meta.url).href)})\n`
    )
    const args = ["play", pathOf("game"), "--headless", "--quiet", "--ip", "127.0.0.1"]
    args.push(...origins.flatMap((origin) => ["--allow-origin", origin]))
    if (hooks !== null) args.push("--server", pathOf("server"))
    this.size = nodes
    this.app = new AppErrors(server)
    const output = new DevOutput(server)
    this.output = output
    const isDebugged = /^(?:1|true)$/i.test(process.env["HOSTLESS_DEBUG"]?.trim() ?? "")
    const isAwaited = (): boolean => this.awaiting > 0
    this.cluster = new DevCluster({ launcher: pathOf("node"), args, bots, backendToken, isDebugged, output, isAwaited })
    server.watcher.on("all", this.onFile)
  }

  /** The source files of the rules and of the server file. */
  get sources(): ReadonlySet<string> {
    return new Set(this.modules.flatMap(({ compiler }) => [...compiler.sources]))
  }

  /** The running nodes, once pending starts and restarts have finished. */
  async nodes(): Promise<ReadonlyArray<DevNode>> {
    await this.compiling(() => {})
    return this.inTurn(() => this.cluster.nodes)
  }

  /** Calls `read` with the file of the compiled rules once it is up to date. Returns nothing if they do not compile. */
  async describe<A extends object>(read: (module: string) => Promise<A>): Promise<A | Record<string, never>> {
    await this.compiling(() => {})
    return this.error === "compile" ? {} : read(this.modules[0]!.file)
  }

  /** Compiles the code, brings the nodes up to date or starts them, and reloads the pages. */
  async update(isSaved = true): Promise<void> {
    const { applying } = await this.compiling(async () => {
      try {
        const roles = await this.compile()
        const isNeeded = isSaved || roles.length > 0 || this.error === "compile"
        if (this.error === "compile") this.error = null
        return { applying: isNeeded ? this.apply(roles) : null }
      } catch (error) {
        this.error = "compile"
        this.output.fail(error)
        return { applying: this.inTurn(() => this.run()) }
      } finally {
        this.options.onRules()
      }
    })
    await applying
  }

  start(): Promise<DevNode> {
    return this.inTurn(async () => {
      const node = await this.cluster.start()
      await this.run()
      return node
    })
  }

  /** Kills the host and returns its name. If it is the only node, another is started to take over. */
  crash(): Promise<string> {
    const { cluster } = this
    return this.inTurn(async () => {
      const host = await cluster.host()
      const size = cluster.nodes.length
      if (host === undefined) throw new Error("No node is the host.")
      this.awaiting++
      await cluster.ask({ _tag: "save" }).finally(() => this.awaiting--)
      if (cluster.nodes.length === 0 || (cluster.needsMajority && size < 3)) {
        await cluster.killAll()
        this.output.reset()
        while (cluster.nodes.length < size) await cluster.start()
        await this.run()
        // An open page would take the new logs for lost play.
        this.server.ws.send({ type: "full-reload" })
        return host.name
      }
      if (size === 1) {
        await cluster.start()
        await sleep(timelinesSentMs)
        await this.run()
      }
      if (cluster.nodes.some(({ name }) => name === host.name)) await cluster.kill(host.name)
      return host.name
    })
  }

  async close(): Promise<void> {
    this.output.isClosed = true
    this.server.watcher.off("all", this.onFile)
    await this.cluster.close()
    await this.nodes()
    rmSync(this.directory, { recursive: true, force: true })
  }

  /** Returns the modules that have changed since all of them last compiled. */
  private async compile(): Promise<ReadonlyArray<DevCompiler["role"]>> {
    for (const { compiler, file } of this.modules) if (await compiler.write(file)) this.written.push(compiler.role)
    return this.written.splice(0)
  }

  private apply(roles: ReadonlyArray<DevCompiler["role"]>): Promise<void> {
    const { changed, cluster, output, server } = this
    this.awaiting++
    return this.inTurn(async () => {
      this.size = cluster.nodes.length || this.size
      const isFirst = this.updates++ === 0
      for (const role of roles) changed.add(role)
      if (this.error === "load") this.error = null
      if (this.error === null) output.mended()
      if (changed.size > 0) output.reset()
      try {
        await this.reload().finally(() => this.awaiting--)
        while (cluster.nodes.length < this.size) await cluster.start()
        changed.clear()
        await this.run()
        // The page predicts with the rules too. It gets its seat back after the reload.
        if (!isFirst && this.error === null) server.ws.send({ type: "full-reload" })
      } catch (error) {
        this.error ??= "load"
        output.fail(error)
        await this.run()
      }
    })
  }

  /** Gives the running nodes the new code, or else stops them. */
  private async reload(): Promise<void> {
    const { changed, cluster, output } = this
    const answers = changed.has("rules") ? await cluster.ask({ _tag: "prepare" }) : []
    if (cluster.nodes.length === 0 || changed.size === 0) return
    const problem = answers.find((answer) => answer._tag === "unloadable")
    if (problem !== undefined) throw new LoadError(problem)
    const prepared = answers.filter((answer) => answer._tag === "prepared")
    const fixed = new Set(prepared.flatMap((answer) => answer.fixed))
    // The server file may hold connections, so nodes never reload it.
    if (changed.has("server")) fixed.add("the server file")
    if (fixed.size > 0) {
      output.info(`Restarting the nodes for the change of ${[...fixed].join(", ")}.`)
      await cluster.ask({ _tag: "save" })
      return cluster.killAll()
    }
    await cluster.ask({ _tag: "switch", heads: prepared.flatMap(({ heads }) => heads) })
    await this.run()
    output.info("Reloaded the rules.")
  }

  private async run(): Promise<void> {
    await this.cluster.ask({ _tag: "run", isBroken: this.error !== null || this.app.files.length > 0 })
  }

  /** The plugin's `handleHotUpdate` covers changes to the sources. */
  private readonly onFile = (event: string, file: string): void => {
    if (event === "change" && this.sources.has(normalizePath(file))) return
    if (this.events.push([event, file]) === 1) setTimeout(() => void this.onSettled(), settledMs).unref()
  }

  private async onSettled(): Promise<void> {
    const { app, modules, output } = this
    const events = this.events.splice(0)
    if (output.isClosed) return
    if (modules.some(({ compiler }) => events.some((event) => compiler.isAffectedBy(...event)))) void this.update(false)
    await this.inTurn(async () => {
      const before = app.files.join(", ")
      const { sources } = this
      await app.check(events.map(([, file]) => normalizePath(file)).filter((file) => !sources.has(file)))
      if (app.files.join(", ") === before) return
      if (app.files.length > 0) output.info(`The rooms wait until you fix ${app.files.join(", ")}.`)
      await this.run()
    })
  }
}
