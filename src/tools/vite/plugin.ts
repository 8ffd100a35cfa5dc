/** Connects a `DevSession` to Vite's hooks. */
import { existsSync } from "node:fs"
import type { IncomingMessage } from "node:http"
import type { AddressInfo } from "node:net"
import { resolve, sep } from "node:path"
import * as Vite from "vite"
import { loadEnv, normalizePath, type Plugin, type ResolvedConfig } from "vite"
import * as BuiltServer from "./BuiltServer.ts"
import type { Role } from "./Constants.ts"
import type { DevNode } from "./DevCluster.ts"
import { DevSession } from "./DevSession.ts"
import { describeGames } from "./GameDescription.ts"
import * as HashedOutput from "./HashedOutput.ts"
import * as Inspector from "./Inspector.ts"
import { describeInThread, type Descriptions, PageGame } from "./PageGame.ts"
import * as PrivatePaths from "./PrivatePaths.ts"
import * as ProjectEffect from "./ProjectEffect.ts"
import type * as ProjectVite from "./ProjectVite.ts"
import * as Routes from "./Routes.ts"
import * as Rules from "./Rules.ts"
import * as RulesCheck from "./RulesCheck.ts"

type Paths = Pick<HostlessOptions, "game" | "server" | "output" | "rulesOutput" | "serverOutput">

/**
 * What the plugin adds to a build: a check of the rules, the files for servers and the list of hashed names. They are
 * compiled before the app, because another plugin's `buildStart` may delete the app's output.
 */
const outputHooks = (
  paths: Paths,
  configOf: () => Vite.ResolvedConfig,
  hashed: HashedOutput.Recorder,
  onLoaded: (exported: Readonly<Record<string, unknown>>) => void
): Pick<Vite.Plugin, "buildStart" | "writeBundle"> => {
  const modules = new Map<string, Rules.NodeModule>()
  return {
    buildStart: {
      order: "pre",
      sequential: true,
      async handler() {
        const config = configOf()
        if (config.command !== "build") return
        onLoaded(await RulesCheck.check(Vite, config, resolve(config.root, paths.game)))
        const compile = async (role: Role, source?: string, output?: string): Promise<Rules.NodeModule | null> => {
          if (!source || !(output || paths.output)) return null
          const module = await Rules.forNode(Vite, config, resolve(config.root, source), "portable", role)
          if (output) modules.set(resolve(config.root, output), module)
          for (const file of module.sources) this.addWatchFile(file)
          return module
        }
        const rules = await compile("rules", paths.game, paths.rulesOutput)
        const server = await compile("server", paths.server, paths.serverOutput)
        if (!paths.output || rules === null) return
        const output = resolve(config.root, paths.output)
        if (server !== null && output.startsWith(resolve(config.root, config.build.outDir) + sep)) {
          throw new Error("hostless: output holds the server file, so it must be outside the app's public directory.")
        }
        const code = BuiltServer.format({ rules: rules.code, server: server?.code ?? null })
        modules.set(output, { code, map: null, sources: [] })
      }
    },
    writeBundle: (options, bundle) => {
      hashed.write(options, bundle)
      for (const [output, module] of modules) Rules.write(output, module)
    }
  }
}

/** The options of the Vite plugin. */
export interface HostlessOptions {
  /** The module that exports the game, relative to Vite's root. It may be TypeScript. */
  readonly game: string
  /** The server file, relative to Vite's root (see `hostless/server`). The nodes restart when it changes. */
  readonly server?: string | undefined
  /**
   * Turns on the backend's routes, which the dev server then serves under `/api/backend`.
   * @default GAME_BACKEND_TOKEN, from the environment or a `.env` file
   */
  readonly backendToken?: string | undefined
  /**
   * The number of nodes to start, up to 16. The environment variable `HOSTLESS_NODES` overrides it.
   * @default 1
   */
  readonly nodes?: number | undefined
  /**
   * The number of bots, up to 128.
   * @default 0
   */
  readonly bots?: number | undefined
  /**
   * The file to which `vite build` writes the game's server, with its rules and its server file. Start it with `node` or
   * `hostless serve`. It needs neither Vite nor the source.
   * @example "dist-node/main.js"
   */
  readonly output?: string | undefined
  /**
   * A file to which `vite build` writes only the rules, as a module that your own program can import.
   * @example "dist-node/game.js"
   */
  readonly rulesOutput?: string | undefined
  /**
   * The same for the server file.
   * @example "dist-node/server.js"
   */
  readonly serverOutput?: string | undefined
  /**
   * With true, the page gets the whole game instead of its description. Set it if the page calls the rules through
   * `room.game`, or relies on a side effect of the game's file.
   * @default false
   */
  readonly rulesInPage?: boolean | undefined
}

/** Controls the dev server's nodes, for example from tests. */
export interface HostlessApi {
  readonly nodes: () => ReadonlyArray<DevNode>
  readonly start: () => Promise<DevNode>
  /** Kills the named node, or else the host. */
  readonly kill: (name?: string) => Promise<void>
}

const tokenVariable = "GAME_BACKEND_TOKEN"

const countOf = (name: string, value: number, least: number, most = 16): number => {
  if (Number.isInteger(value) && value >= least && value <= most) return value
  throw new Error(`hostless: ${name} must be an integer from ${least} to ${most}.`)
}

const originsAt = (isHttps: boolean, socket: unknown): ReadonlyArray<string> => {
  const { address, family, port = 5173 }: Partial<AddressInfo> = Object(socket)
  const hosts = ["localhost", "127.0.0.1", "[::1]", ...(family === "IPv4" ? [address] : [])]
  return [...new Set(hosts)].map((host) => `${isHttps ? "https" : "http"}://${host}:${port}`)
}

/**
 * Runs nodes for the game on this machine while the dev server runs, and reloads their rules when the source changes. In
 * Vite's terminal, `n` starts another node and `k` kills the host. The inspector is at `/@hostless/inspector/`.
 */
export const hostless = (options: HostlessOptions): Plugin<HostlessApi> & { readonly api: HostlessApi } => {
  let config: ResolvedConfig
  let game = ""
  let hooks: string | null = null
  let session: DevSession | null = null
  const hashed = HashedOutput.recorder()
  const running = (): DevSession => {
    if (session === null) throw new Error("hostless: the dev server is not listening.")
    return session
  }
  let built: Descriptions = {}
  const page = new PageGame({
    file: () => game,
    // Tests get the whole game.
    isEnabled: () =>
      options.rulesInPage !== true && config.mode !== "test" && (config.command === "build" || session !== null),
    descriptions: async () => session === null ? built : session.describe((module) => describeInThread(module, game))
  })
  const api: HostlessApi & ProjectVite.PluginFacts = {
    hasServerFile: () => hooks !== null,
    nodes: () => session?.cluster.nodes ?? [],
    start: async () => running().start(),
    kill: async (name) => running().cluster.kill(name)
  }
  const shortcut = (key: string, description: string, run: () => Promise<unknown>) => ({
    key,
    description,
    action: () => run().then(() => {}, ({ message }: Error) => config.logger.error(`[hostless] ${message}`))
  })

  return {
    name: "hostless",
    api,
    config: ({ root = "." }, { command }) => ({
      resolve: { dedupe: ProjectEffect.dedupeIn(resolve(root)) },
      ...command === "build" && { worker: { plugins: hashed.ofWorkers } },
      // Vite's client makes this a global, also in a page whose HTML a framework has written.
      define: command === "serve" ? { hostlessNodeList: JSON.stringify(Routes.listPath) } : {}
    }),
    configResolved: (resolved) => {
      config = resolved
      if (typeof options?.game !== "string") {
        throw new Error("hostless: set the game option, such as \"./src/game.js\".")
      }
      game = normalizePath(resolve(config.root, options.game))
      if (!existsSync(game)) throw new Error(`hostless: there is no file ${game}. Check the plugin's game option.`)
      hooks = options.server === undefined ? null : normalizePath(resolve(config.root, options.server))
      if (hooks === null ? options.serverOutput !== undefined : !existsSync(hooks)) {
        throw new Error(
          `hostless: there is no server file${hooks === null ? "" : ` ${hooks}`}. Check the plugin's server option.`
        )
      }
    },
    configureServer: (server) => {
      const nodes = countOf(
        "nodes (or HOSTLESS_NODES)",
        Number(process.env["HOSTLESS_NODES"] || (options.nodes ?? 1)),
        1
      )
      const bots = countOf("bots", options.bots ?? 0, 0, 128)
      const backendToken = options.backendToken ??
        (loadEnv(config.mode, config.envDir, tokenVariable)[tokenVariable] || undefined)
      const onRules = (): void => page.invalidate(server)
      const begin = (origins: ReadonlyArray<string>): void => {
        const own = new DevSession(server, game, { nodes, bots, origins, hooks, backendToken, onRules })
        session = own
        const { close } = server
        server.close = async () => void await Promise.all([own.close(), close()])
        server.httpServer?.once("close", () => void own.close())
        void own.update()
        server.bindCLIShortcuts({
          customShortcuts: [shortcut("n", "start another node", api.start), shortcut("k", "kill the host", api.kill)]
        })
      }
      // Tools such as Vitest create a server that never listens, and need no nodes.
      server.httpServer?.once(
        "listening",
        () => begin(originsAt(Boolean(config.server.https), server.httpServer?.address()))
      )
      const sessionFor = (request: IncomingMessage): DevSession => {
        // In middleware mode, the first request reveals the server's port.
        if (session === null) begin(originsAt("encrypted" in request.socket, request.socket.address()))
        return running()
      }
      server.middlewares.use(PrivatePaths.middleware(config))
      Routes.add(server, sessionFor, backendToken !== undefined, options.server !== undefined)
    },
    load: {
      order: "pre",
      handler: (id, loading) =>
        // Tests and code for servers may read any file.
        page.load(id) ?? (session === null || loading?.ssr === true || config.mode === "test"
          ? null
          : PrivatePaths.checkModule(config, id))
    },
    async transform(code, id, transforming) {
      const redirected = transforming?.ssr === true ? null : await page.transform(this, code, id)
      return redirected === null ? Inspector.withFrameModule(code, id) : { code: redirected, map: null }
    },
    handleHotUpdate: async ({ file }) => {
      if (session === null || !session.sources.has(file)) return
      await session.update()
      return []
    },
    ...outputHooks(options, () => config, hashed, (exported) => built = describeGames(exported, game))
  }
}
