/** Starts an event relay with two clients, and measures the latency between them. */
import { Effect, type Scope } from "effect"
import { spawn } from "node:child_process"
import { readFileSync } from "node:fs"
import { connect } from "node:net"
import { fileURLToPath } from "node:url"
import * as NodeProcess from "../../src/programs/measure/bench/NodeProcess.ts"

const program = fileURLToPath(new URL("../../bin/hostless.js", import.meta.url))
const everyMs = 16

export interface RelayMembers {
  /** The event latency and the longest gap between events since the last call, in milliseconds. */
  readonly late: () => { readonly all: ReadonlyArray<number>; readonly gapMs: number }
  readonly residentMB: () => number
}

/** Runs until the scope closes. */
export const start = Effect.fnUntraced(function*(
  host: string,
  port: number
): Effect.fn.Return<RelayMembers, NodeProcess.BenchError, Scope.Scope> {
  const relay = yield* Effect.acquireRelease(
    Effect.sync(() =>
      spawn(process.execPath, [program, "relay", "--host", host, "--port", `${port}`], {
        stdio: ["ignore", "pipe", "inherit"]
      })
    ),
    (child) => Effect.sync(() => child.kill("SIGKILL"))
  )
  let isThere = false
  relay.stdout.once("data", () => isThere = true)
  yield* NodeProcess.until(Effect.sync(() => isThere || null), "the relay")

  const member = (name: string) =>
    Effect.acquireRelease(
      Effect.sync(() => {
        const socket = connect({ host, port, noDelay: true }).on("error", () => {}).setEncoding("utf8")
        socket.write(`{"hello":{"name":"${name}","channel":"flooded"}}\n`)
        return socket
      }),
      (socket) => Effect.sync(() => socket.destroy())
    )
  const speaker = yield* member("Ada")
  const listener = yield* member("Bea")
  let all: Array<number> = []
  let heardAtMs = performance.now()
  let gapMs = 0
  let rest = ""
  const gap = () => Math.max(gapMs, performance.now() - heardAtMs)
  speaker.resume()
  listener.on("data", (text: string) => {
    const lines = `${rest}${text}`.split("\n")
    rest = lines.pop()!
    for (const [, saidAtMs] of lines.map((line) => /"said":([\d.]+)/.exec(line) ?? [])) {
      if (saidAtMs === undefined) continue
      gapMs = gap()
      heardAtMs = performance.now()
      all.push(heardAtMs - Number(saidAtMs))
    }
  })
  const timer = setInterval(() => speaker.write(`{"send":{"said":${performance.now()}}}\n`), everyMs)
  yield* Effect.addFinalizer(() => Effect.sync(() => clearInterval(timer)))
  yield* NodeProcess.until(Effect.sync(() => all.length > 0 || null), "the relay's first event")
  return {
    late: () => {
      const found = { all, gapMs: gap() }
      all = []
      gapMs = 0
      return found
    },
    residentMB: () => Number(/^VmRSS:\s+(\d+)/m.exec(readFileSync(`/proc/${relay.pid}/status`, "utf8"))?.[1] ?? 0) / 1e3
  }
})
