/**
 * Replacement nodes that are started in advance. A spare warms up alone, with its datagrams muted so that it discovers
 * no other node. It is then suspended, so it uses no CPU until it is resumed and joins the cluster.
 */
import { Effect } from "effect"
import * as ChildNode from "../../cli/ChildNode.ts"
import type { NodeProcess } from "./NodeProcess.ts"

/** Windows cannot suspend a process, and the single executable cannot preload a module. */
export const arePossible = process.platform !== "win32" && !ChildNode.isExecutable

/** A node's warm-up spends much of its time waiting, so more than two can share two cores. */
const warmingAtOnce = 4
/** For a version of hostless that does not end its warm-up with two forced garbage collections. */
const warmUpMsMax = 15_000

/**
 * Preloaded, so that it works with any version of hostless. On resuming, it drops the announcements that piled up, most
 * of them from nodes that have since been killed, and sends its own.
 */
const muting = `
import { Socket } from "node:dgram"
const { emit, send } = Socket.prototype
let [isMuted, newest] = [true, () => {}]
Socket.prototype.send = function(...args) {
  if (isMuted) newest = () => send.apply(this, args)
  else send.apply(this, args)
}
Socket.prototype.emit = function(name, ...args) {
  return !(isMuted && name === "message") && emit.call(this, name, ...args)
}
process.once("SIGCONT", () => setTimeout(() => {
  isMuted = false
  newest()
}, 20))`

const reportingWarmUp = `
import { constants } from "node:perf_hooks"
let forced = 0
new PerformanceObserver((list, observer) => {
  forced += list.getEntries().filter(({ detail }) => detail.flags & constants.NODE_PERFORMANCE_GC_FLAGS_FORCED).length
  if (forced < 2) return
  observer.disconnect()
  setTimeout(() => console.log("warm"), 200)
}).observe({ entryTypes: ["gc"] })`

const warm = ({ child }: NodeProcess): Effect.Effect<unknown> =>
  Effect.async((resume) => {
    child.stdout!.on("data", (chunk: Buffer) => /^warm$/m.test(chunk.toString()) && resume(Effect.void))
  }).pipe(Effect.timeoutOption(warmUpMsMax))

const preloading = (
  script: string
): ReadonlyArray<string> => ["--import", `data:text/javascript,${encodeURIComponent(script)}`]

/** Starts a node, and waits until it has warmed up. `start` must pass the flags on to Node. */
export const warmedUp = <E, R>(
  start: (flags: ReadonlyArray<string>) => Effect.Effect<NodeProcess, E, R>
): Effect.Effect<NodeProcess, E, R> => Effect.tap(start(preloading(reportingWarmUp)), warm)

/** Starts `count` spares, and returns a function that resumes the next one, if any is left. */
export const make = Effect.fnUntraced(function*<E, R>(
  count: number,
  start: (index: number, flags: ReadonlyArray<string>) => Effect.Effect<NodeProcess, E, R>
) {
  const spares = yield* Effect.forEach(
    Array(count).keys(),
    (index) =>
      warmedUp((flags) => start(index, [...flags, ...preloading(muting)])).pipe(
        Effect.tap(({ child }) => child.kill("SIGSTOP"))
      ),
    { concurrency: warmingAtOnce }
  )
  return (): NodeProcess | undefined => {
    const node = spares.shift()
    node?.child.kill("SIGCONT")
    return node
  }
})
