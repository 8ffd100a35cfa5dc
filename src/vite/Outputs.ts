/** What the plugin adds to a build: `rulesOutput`, `serverOutput` and the list of hashed names. */
import { resolve } from "node:path"
import * as Vite from "vite"
import type * as HashedOutput from "./HashedOutput.ts"
import * as Rules from "./Rules.ts"

type Paths = Readonly<Partial<Record<"game" | "server" | "rulesOutput" | "serverOutput", string | undefined>>>

/** They are compiled before the app, because another plugin's `buildStart` may delete the app's output. */
export const hooks = (
  paths: Paths,
  configOf: () => Vite.ResolvedConfig,
  hashed: HashedOutput.Recorder
): Pick<Vite.Plugin, "buildStart" | "writeBundle"> => {
  const modules = new Map<string, Rules.NodeModule>()
  return {
    buildStart: {
      order: "pre",
      sequential: true,
      async handler() {
        const config = configOf()
        const wanted = [["rules", paths.game, paths.rulesOutput], ["server", paths.server, paths.serverOutput]] as const
        for (const [role, source, output] of wanted) {
          if (config.command !== "build" || !source || !output) continue
          const module = await Rules.forNode(Vite, config, resolve(config.root, source), "portable", role)
          modules.set(resolve(config.root, output), module)
          for (const file of module.sources) this.addWatchFile(file)
        }
      }
    },
    writeBundle: (options, bundle) => {
      hashed.write(options, bundle)
      for (const [output, module] of modules) Rules.write(output, module)
    }
  }
}
