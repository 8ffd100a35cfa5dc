/**
 * Replacement nodes that are started in advance. A spare warms up alone, with its datagrams muted so that it discovers
 * no other node. It is then suspended, so it uses no CPU until it is resumed and joins the cluster.
 */
import { Effect, Fiber } from "effect"
import * as ChildNode from "../ChildNode.ts"
import type { NodeProcess } from "./NodeProcess.ts"

/** Windows cannot suspend a process, and the single executable cannot preload a module. */
export const arePossible = process.platform !== "win32" && !ChildNode.isExecutable

/** Long enough for a node to found a game of its own and to warm up its failover code. */
const warmUpMs = 6_000

/** Preloaded, so that it works with any version of hostless. On resuming, it sends the newest announcement. */
const mute = `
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
process.once("SIGCONT", () => {
  isMuted = false
  newest()
})`

/** Starts `count` spares. `start` must pass the flags on to Node. */
export const make = Effect.fnUntraced(function*<E, R>(
  count: number,
  start: (index: number, flags: ReadonlyArray<string>) => Effect.Effect<NodeProcess, E, R>,
  concurrency: number
) {
  const flags = ["--import", `data:text/javascript,${encodeURIComponent(mute)}`]
  const started = yield* Effect.forEach(Array(count).keys(), (index) =>
    Effect.gen(function*() {
      const node = yield* start(index, flags)
      const suspend = Effect.sync(() => node.child.kill("SIGSTOP"))
      return { node, warming: yield* Effect.forkScoped(Effect.delay(suspend, warmUpMs)) }
    }), { concurrency })
  return {
    /** Waits until all spares are suspended. */
    suspended: Fiber.joinAll(started.map(({ warming }) => warming)),
    /** Resumes the next spare, if one is left. */
    take: (): NodeProcess | undefined => {
      const node = started.shift()?.node
      node?.child.kill("SIGCONT")
      return node
    }
  }
})
