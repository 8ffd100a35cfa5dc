/** Compiles the rules or the server file for a dev server's nodes. */
import { readFileSync } from "node:fs"
import { build, normalizePath, type ViteDevServer } from "vite"
import { writeForNode } from "./Rules.ts"

export class DevCompiler {
  /** The files that have gone into the module so far. */
  readonly sources = new Set<string>()
  private last = ""

  constructor(
    private readonly server: ViteDevServer,
    private readonly file: string,
    readonly role: "rules" | "server"
  ) {
    this.sources.add(file)
  }

  /** Whether this event of Vite's watcher may change the module. */
  isAffectedBy(event: string, file: string): boolean {
    return event !== "change" || this.sources.has(normalizePath(file))
  }

  /** Writes the module and its source map. Returns whether they differ from the last ones. */
  async write(output: string): Promise<boolean> {
    for (const one of await writeForNode({ build }, this.server.config, this.file, output, "local")) {
      this.sources.add(one)
    }
    const before = this.last
    this.last = readFileSync(output, "utf8")
    return this.last !== before
  }
}
