/**
 * A process that compiles a module for `Compiled`, so that a node does not keep Vite in its memory. Its arguments are the
 * file and its role.
 */
import { existsSync } from "node:fs"
import { dirname, join } from "node:path"
import type { Role } from "../../tools/vite/Constants.ts"
import * as ProjectVite from "../../tools/vite/ProjectVite.ts"
import { forNode } from "../../tools/vite/Rules.ts"
import type { Compilation } from "./CompileCache.ts"

export type Answer = Compilation | { readonly code?: string | undefined; readonly message: string }

const [file, role] = process.argv.slice(2) as [string, Role]
const project = ProjectVite.find(file)

// A plugin may have left a watcher running.
const answer = (value: Answer): void => void process.send!(value, () => process.exit())
process.once("disconnect", () => process.exit()).channel?.unref()

ProjectVite.using(project, async (vite, config) => {
  const { configFileDependencies, envDir, mode } = config
  const env = join(envDir || project.directory, `.env.${mode}`)
  if (mode !== "production" && role === "rules" && !existsSync(env) && !existsSync(`${env}.local`)) {
    console.error(`hostless: HOSTLESS_MODE is ${mode}, but there is no .env.${mode}.`)
  }
  const module = await forNode(vite, config, file, "local", role)
  return {
    module: { ...module, sources: [...module.sources, ...configFileDependencies, env] },
    configFiles: configFileDependencies,
    envDirectory: dirname(env)
  }
}).then(answer, (error: NodeJS.ErrnoException) => answer({ code: error.code, message: error.message ?? String(error) }))
