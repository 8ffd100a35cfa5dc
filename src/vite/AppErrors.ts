/** Tracks the app's own modules that do not compile. A page that reloads meanwhile cannot return to its seat. */
import { existsSync } from "node:fs"
import type { ViteDevServer } from "vite"

export class AppErrors {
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
