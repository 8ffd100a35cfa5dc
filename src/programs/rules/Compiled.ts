/** Turns a game's file into a module that Node can import. Plain JavaScript in a project without Vite stays as it is. */
import { spawn } from "node:child_process"
import { once } from "node:events"
import { basename, dirname, join } from "node:path"
import { fileURLToPath } from "node:url"
import { stripVTControlCharacters } from "node:util"
import * as ProjectVite from "../../vite/ProjectVite.ts"
import { compiledMark } from "../../vite/Rules.ts"
import * as ChildNode from "../ChildNode.ts"
import { version } from "../Version.ts"
import * as RulesModules from "./RulesModules.ts"
import { hashOf, type Inputs, stampOf, textOf } from "./Stamp.ts"

export interface Compiled {
  readonly module: string
  /** The directories of its sources. */
  readonly directories: ReadonlyArray<string>
  /** The files that a compiled module was made from. */
  readonly sources?: ReadonlyArray<string>
}

const compiler = fileURLToPath(new URL("./compiler.cjs", import.meta.url))

const recordOf = (module: string): Inputs & { readonly stamp: string | null } | null => {
  try {
    return JSON.parse(Buffer.from(textOf(`${module}.json`)!, "latin1").toString())
  } catch {
    return null
  }
}

const compile = async (file: string, module: string): Promise<void> => {
  // Standard output may be a command's result, so whatever the config prints goes to standard error.
  const child = spawn(process.execPath, ChildNode.argsOf(compiler, file, module), { stdio: ["ignore", 2, 2, "ipc"] })
  let failure = { message: "Vite has exited." }
  child.on("message", (told: typeof failure) => failure = told)
  const [code] = await once(child, "close")
  if (code === 0) return
  const message = `Cannot compile ${basename(file)}. ${stripVTControlCharacters(failure.message)}`
  throw Object.assign(new Error(), failure, { message })
}

/** `file` is an absolute path. The result is kept in the project's node_modules until one of its inputs changes. */
export const of = async (file: string): Promise<Compiled> => {
  const itself = { module: file, directories: [dirname(file)] }
  const project = ProjectVite.find(file)
  if (project.vite === null || !/\.[cm]?[jt]sx?$/.test(file) || textOf(file)?.startsWith(compiledMark)) return itself
  if (!project.hasConfig && await RulesModules.isPlain(file)) return itself
  const mode = ProjectVite.modeOf(process.env)
  const name = hashOf([file, mode, version])
  const module = join(project.directory, "node_modules", ".hostless", name, "game.mjs")
  const before = recordOf(module)
  try {
    if (before === null || before.stamp !== stampOf(before, process.env)) await compile(file, module)
  } catch (error) {
    const isReadOnly = /^(?:EACCES|EPERM|EROFS)$/.test((error as NodeJS.ErrnoException).code ?? "")
    if (isReadOnly && await RulesModules.isPlain(file)) return itself
    throw error
  }
  const { files } = recordOf(module)!
  const hasEnv = files.some((one) => basename(one).startsWith(`.env.${mode}`) && textOf(one) !== null)
  if (mode !== "production" && !hasEnv) {
    console.error(`hostless: HOSTLESS_MODE is ${mode}, but there is no .env.${mode}.`)
  }
  const directories = files.map(dirname).filter((one) => !one.includes("node_modules"))
  return {
    module,
    sources: files.filter((one) => /\.[cm]?[jt]sx?$/.test(one) && !one.includes("node_modules")),
    directories: [...new Set([dirname(file), ...directories])]
  }
}
