/** Turns a game's file into a module that Node can import. Plain JavaScript in a project without Vite stays as it is. */
import { spawn } from "node:child_process"
import { once } from "node:events"
import { readdirSync, rmSync, statSync } from "node:fs"
import { basename, dirname, join } from "node:path"
import { fileURLToPath } from "node:url"
import { stripVTControlCharacters } from "node:util"
import type { Role } from "../../tools/vite/Constants.ts"
import * as ProjectVite from "../../tools/vite/ProjectVite.ts"
import { compiledMark, type NodeModule, write } from "../../tools/vite/Rules.ts"
import * as ChildNode from "../cli/ChildNode.ts"
import * as CompileCache from "./CompileCache.ts"
import type { Answer } from "./compiler.ts"
import * as Embedded from "./Embedded.ts"
import * as RulesModules from "./RulesModules.ts"
import { hashOf, textOf } from "./Stamp.ts"

export interface Compiled {
  readonly module: string
  /** The directories of its sources. */
  readonly directories: ReadonlyArray<string>
  /** The files that a compiled module was made from. */
  readonly sources?: ReadonlyArray<string>
}

const compiler = fileURLToPath(new URL("./compiler.js", import.meta.url))

const compile = async (file: string, role: Role): Promise<CompileCache.Compilation> => {
  // Standard output may be a command's result, so whatever the config prints goes to standard error.
  const child = spawn(process.execPath, ChildNode.argsOf(compiler, file, role), { stdio: ["ignore", 2, 2, "ipc"] })
  let answer = { message: "Vite has exited." } as Answer
  child.on("message", (received: Answer) => answer = received)
  await once(child, "close")
  if ("module" in answer) return answer
  const message = `Cannot compile ${basename(file)}. ${stripVTControlCharacters(answer.message)}`
  throw Object.assign(new Error(message), { code: answer.code })
}

const versionsKept = 16

const removeOldest = (directory: string): void => {
  const ageOf = (path: string): number => -(statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0)
  try {
    const paths = readdirSync(directory).map((name) => join(directory, name)).sort((a, b) => ageOf(a) - ageOf(b))
    for (const path of paths.slice(versionsKept)) rmSync(path, { recursive: true, force: true })
  } catch {
    // The directory is new or read-only.
  }
}

const directoryOf = (project: string, file: string, role: Role): string =>
  join(project, "node_modules", ".hostless", hashOf([file, role]))

/** A reload overwrites the process's module, by which `RulesModules` notices it. */
const modules = new Map<string, string>()

/** The path depends on the content, since processes with different environments may share the project. */
const store = (directory: string, compiled: NodeModule): string => {
  const module = modules.getOrInsertComputed(
    directory,
    () => join(directory, hashOf([compiled.code, compiled.map]), "game.mjs")
  )
  removeOldest(directory)
  write(module, compiled)
  return module
}

/** `file` is an absolute path. */
export const of = async (file: string, role: Role = "rules"): Promise<Compiled> => {
  const itself = { module: file, directories: [dirname(file)] }
  const built = role === "rules" ? Embedded.open(file) : null
  if (built !== null) return { ...itself, module: built }
  const project = ProjectVite.find(file)
  if (project.vite === null || !/\.[cm]?[jt]sx?$/.test(file) || textOf(file)?.startsWith(compiledMark)) return itself
  if (!project.hasConfig && await RulesModules.isPlain(file)) return itself
  try {
    const place = { project: project.directory, directory: directoryOf(project.directory, file, role) }
    const { module: compiled } = await CompileCache.through(place, () => compile(file, role))
    const files = compiled.sources.filter((one) => !one.includes("node_modules"))
    return {
      module: store(place.directory, compiled),
      sources: files.filter((one) => /\.[cm]?[jt]sx?$/.test(one)),
      directories: [...new Set([dirname(file), project.directory, ...files.map(dirname)])]
    }
  } catch (error) {
    if (!ProjectVite.isReadOnly(error)) throw error
    const problem = `Cannot write to the project to compile ${basename(file)} (${(error as Error).message}).`
    if (!await RulesModules.isPlain(file)) {
      throw new Error(`${problem} Deploy the file from the plugin's ${role}Output instead.`, { cause: error })
    }
    console.error(`hostless: ${problem} It runs without the project's Vite config.`)
    return itself
  }
}
