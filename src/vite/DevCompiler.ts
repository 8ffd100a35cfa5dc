/** Compiles the rules or the server file for a dev server's nodes. */
import { existsSync } from "node:fs"
import * as Vite from "vite"
import type { Role } from "./Constants.ts"
import * as DevPipeline from "./DevPipeline.ts"
import * as Rules from "./Rules.ts"

export class DevCompiler {
  /** The files and virtual modules that have gone into the module so far. */
  readonly sources = new Set<string>()
  private last: Rules.NodeModule | null = null
  /** Set after a failure, and if there is a virtual module, which a plugin may make from any file. */
  private hasUnknownSources = true

  constructor(private readonly server: Vite.ViteDevServer, private readonly file: string, readonly role: Role) {
    this.sources.add(file)
  }

  /** Whether this event of Vite's watcher may change the module. Any new or deleted file may match a glob or an import. */
  isAffectedBy(event: string, file: string): boolean {
    return event !== "change" || this.hasUnknownSources || this.sources.has(Vite.normalizePath(file)) ||
      /(?:tsconfig[^/\\]*|package)\.json$/.test(file)
  }

  /** Writes the module and its source map. Returns whether they differ from the last ones. */
  async write(output: string): Promise<boolean> {
    const { file, last, role, server } = this
    const used = new Set<string>()
    this.hasUnknownSources = true
    try {
      const module = DevPipeline.isAvailable(server)
        ? await DevPipeline.compile(server, file, role, used)
        : await Rules.forNode(Vite, server.config, file, "local", role)
      for (const source of module.sources) used.add(source)
      Rules.write(output, module)
      this.last = module
      this.hasUnknownSources = [...used].some((source) => !existsSync(source))
      return module.code !== last?.code || module.map !== last.map
    } finally {
      for (const source of used) this.watch(Vite.normalizePath(source))
    }
  }

  /** Outside its root, Vite watches only the files that a page has loaded. */
  private watch(source: string): void {
    const { config, watcher } = this.server
    if (!source.startsWith(`${config.root}/`) && existsSync(source)) watcher.add(source)
    this.sources.add(source)
  }
}
