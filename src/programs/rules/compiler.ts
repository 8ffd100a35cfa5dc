/**
 * A process that compiles a game for `Compiled`, so that a node does not keep Vite in its memory. Its arguments are the
 * game's file and the module to write.
 */
import { statSync } from "node:fs"
import { join } from "node:path"
import * as ProjectVite from "../../vite/ProjectVite.ts"
import { writeForNode, writeWhole } from "../../vite/Rules.ts"
import { type Inputs, stampOf, textOf } from "./Stamp.ts"

const [game, output] = process.argv.slice(2) as [string, string]
const [project, env, beganMs] = [ProjectVite.find(game), { ...process.env }, Date.now()]
const projectFiles = ["package.json", "tsconfig.json", "package-lock.json", "pnpm-lock.yaml", "yarn.lock"]

ProjectVite.using(project, async (vite, config) => {
  const sources = await writeForNode(vite, config, game, output, "local")
  const { configFileDependencies, envDir, envPrefix = "VITE_", mode } = config
  const settings = [
    ...configFileDependencies,
    ...["", ".local", `.${mode}`, `.${mode}.local`].map((end) => join(envDir || project.directory, `.env${end}`))
  ]
  const inputs: Inputs = {
    files: [...sources, ...settings, ...projectFiles.map((name) => join(project.directory, name))],
    // The settings may read any variable that they name.
    variables: [...new Set(settings.flatMap((file) => textOf(file)?.match(/\b[A-Z][A-Z\d_]+\b/g) ?? []))],
    prefixes: [envPrefix].flat()
  }
  const hasChanged = inputs.files.some((file) => (statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0) > beganMs)
  writeWhole(`${output}.json`, JSON.stringify({ ...inputs, stamp: hasChanged ? null : stampOf(inputs, env) }))
}).then(
  // A plugin may have left a watcher running.
  () => process.exit(0),
  ({ code, message }: NodeJS.ErrnoException) => process.send!({ code, message }, () => process.exit(1))
)
