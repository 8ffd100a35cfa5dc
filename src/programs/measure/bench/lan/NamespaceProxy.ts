/**
 * Fetches URLs inside a network namespace through a small proxy process that runs there. This lets the benchmark read
 * node statuses whatever faults the network has.
 */
import { Duration, Effect, type Scope } from "effect"
import * as ChildNode from "../../../cli/ChildNode.ts"
import type { Read } from "../NodeProcess.ts"

/** The proxy's script. It exits when its channel to this process closes. */
const reader = `process.on("message", ({ id, url, timeoutMs, headers }) =>
  fetch(url, { headers, signal: AbortSignal.timeout(timeoutMs) })
    .then((response) => response.text())
    .catch(() => null)
    .then((text) => process.connected && process.send({ id, text })))`

/** Extra time for the proxy to pass the answer on. */
const marginMs = 500

interface Answer {
  readonly id: number
  readonly text: string | null
}

/** `enter` is the command prefix that runs a program in the namespace. */
export const open = (enter: ReadonlyArray<string>): Effect.Effect<Read, never, Scope.Scope> =>
  Effect.gen(function*() {
    const child = yield* ChildNode.start([...enter, ...ChildNode.lineOf("-e", reader)], {
      stdio: ["ignore", "ignore", "ignore", "ipc"]
    })
    const asked = new Map<number, (text: string | null) => void>()
    let asks = 0
    child.on("message", ({ id, text }: Answer) => asked.get(id)?.(text))
    child.on("error", () => {})
    return (url, timeoutMs, headers) =>
      Effect.suspend(() => {
        const id = ++asks
        return Effect.async<string | null>((resume) => {
          asked.set(id, (text) => resume(Effect.succeed(text)))
          if (child.connected) child.send({ id, url, timeoutMs, headers }, () => {})
        }).pipe(
          Effect.timeout(Duration.millis(timeoutMs + marginMs)),
          Effect.orElseSucceed(() => null),
          Effect.ensuring(Effect.sync(() => asked.delete(id)))
        )
      })
  })
