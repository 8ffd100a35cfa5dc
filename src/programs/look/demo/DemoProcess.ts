/** One node process of the failover demo. */
import { Deferred, Effect, Exit, type Scope } from "effect"
import { spawn } from "node:child_process"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { createInterface } from "node:readline"
import { pathToFileURL } from "node:url"
import { DetailedError } from "../../../services/node/DetailedError.ts"
import * as ChildNode from "../../cli/ChildNode.ts"
import * as RunningNodes from "../../node/RunningNodes.ts"

/** The demo cannot start or continue. `detail` says why. */
export class DemoError extends DetailedError<DemoError>()("DemoError", {}) {}

export interface DemoProcess {
  readonly pid: number
  /** The URL of the node's page, with the owner's key. */
  readonly page: string
  /** Kills the process without warning. */
  readonly kill: () => void
  readonly exited: Effect.Effect<void>
}

/** How much of a node's standard error to keep, in characters, for reporting a failed start. */
const stderrMax = 2_000

/**
 * Writes the script that the nodes run, and returns its path. It is the ordinary command, except that it exits when its
 * standard input closes. That happens however the demo ends, even by SIGKILL, so no node outlives the demo.
 */
export const writeLauncher = (directory: string): string => {
  const file = join(directory, "node.mjs")
  const program = pathToFileURL(ChildNode.ownFile("hostless.js")).href
  writeFileSync(
    file,
    `process.stdin.once("end", () => process.kill(process.pid, "SIGKILL")).resume().unref?.()\n`
      + `await import(${JSON.stringify(program)})\n`
  )
  return file
}

/** Starts a node and waits until it prints its page's URL. Closing the scope kills it and waits for it to exit. */
export const start = Effect.fnUntraced(function*(
  launcher: string,
  args: ReadonlyArray<string>,
  env: NodeJS.ProcessEnv & { readonly XDG_STATE_HOME: string }
): Effect.fn.Return<DemoProcess, DemoError, Scope.Scope> {
  const started = yield* Deferred.make<void, DemoError>()
  const exited = yield* Deferred.make<void>()
  const child = yield* Effect.acquireRelease(
    Effect.sync(() => {
      const child = spawn(process.execPath, ChildNode.argsOf(launcher, ...args), { env, windowsHide: true })
      let stderr = ""
      const end = (why: string): void => {
        Deferred.unsafeDone(started, new DemoError({ detail: `A demo node could not start: ${why}` }))
        Deferred.unsafeDone(exited, Exit.void)
      }
      child.stderr.setEncoding("utf8").on("data", (text: string) => stderr = (stderr + text).slice(-stderrMax))
      createInterface(child.stdout).once("line", () => Deferred.unsafeDone(started, Exit.void))
      child.once("error", ({ message }) => end(message))
      child.once("close", (code, signal) => end(stderr.trim() || `it exited with ${signal ?? `code ${code}`}.`))
      return child
    }),
    (child) => Effect.zipRight(Effect.sync(() => child.kill("SIGKILL")), Deferred.await(exited))
  )
  yield* Deferred.await(started)
  return {
    page: yield* Effect.try({
      try: () => RunningNodes.ownerLinkIn(env.XDG_STATE_HOME, child.pid!),
      catch: (error) => new DemoError({ detail: `A demo node has no key file: ${(error as Error).message}` })
    }),
    pid: child.pid!,
    kill: () => void child.kill("SIGKILL"),
    exited: Deferred.await(exited)
  }
})
