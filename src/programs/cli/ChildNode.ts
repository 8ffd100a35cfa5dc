/** Starts child processes in the same way from a clone, from the npm package and from the single executable. */
import { Effect, type Scope } from "effect"
import { type ChildProcess, spawn, type SpawnOptions } from "node:child_process"
import { existsSync } from "node:fs"
import { fileURLToPath } from "node:url"

/** Versions of Node without `getBuiltinModule` are never used for the single executable. */
export const isExecutable = process.getBuiltinModule?.("node:sea")?.isSea() ?? false

/**
 * The arguments that make `process.execPath` behave like `node ARGS`, where ARGS are V8 flags followed by a script and
 * its arguments, or by `-e` and source text. The single executable has neither Node's command line nor source maps
 * (scripts/release/launcher.cjs).
 */
export const argsOf = (...args: ReadonlyArray<string>): ReadonlyArray<string> =>
  isExecutable ? ["--as-node", ...args.filter((arg) => arg !== "--enable-source-maps")] : args

/** A program and its arguments. */
export type Line = ReadonlyArray<string>

/** The command line for `node ARGS`. */
export const lineOf = (...args: ReadonlyArray<string>): Line => [process.execPath, ...argsOf(...args)]

/** Starts a process, and kills it when the scope closes, even if it is suspended. */
export const start = (
  [command = "", ...args]: Line,
  options: SpawnOptions = {}
): Effect.Effect<ChildProcess, never, Scope.Scope> =>
  Effect.acquireRelease(
    Effect.sync(() => spawn(command, args, options)),
    (child) => Effect.sync(() => child.kill("SIGKILL"))
  )

export interface Ended {
  /** Null if a signal ended the process. */
  readonly code: number | null
  readonly signal: NodeJS.Signals | null
  readonly output: string
  readonly errorOutput: string
}

/**
 * Runs a process to its end, and collects the output that is piped. Fails only if the process cannot start. An
 * interruption sends SIGTERM, so that the process can stop its own children.
 */
export const complete = (
  [command = "", ...args]: Line,
  { input = "", ...options }: SpawnOptions & { readonly input?: string } = {}
): Effect.Effect<Ended, NodeJS.ErrnoException> =>
  Effect.async((resume) => {
    const child = spawn(command, args, options)
    let output = ""
    let errorOutput = ""
    child.stdout?.setEncoding("utf8").on("data", (text: string) => output += text)
    child.stderr?.setEncoding("utf8").on("data", (text: string) => errorOutput += text)
    // The process may exit before it reads its input.
    child.stdin?.on("error", () => {}).end(input)
    child.once("error", (error) => resume(Effect.fail(error)))
    child.once("close", (code, signal) => resume(Effect.succeed({ code, signal, output, errorOutput })))
    return Effect.sync(() => child.kill())
  })

/** The path of a file in the program's package, whether this code runs from the package, a build or the sources. */
export const ownFile = (name: string): string => {
  const at = (folder: string): string => fileURLToPath(new URL(folder + name, import.meta.url))
  // Only the sources are three folders deep.
  if (import.meta.url.endsWith(".ts")) return at("../../../program/")
  return existsSync(at("../../")) ? at("../../") : at("../../program/")
}
