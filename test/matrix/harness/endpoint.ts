/** A client's WebSocket to one node. Like TCP, it stalls during a cut and is reset when the process ends. */
import type { Endpoint } from "../../../src/browser/client/index.ts"
import { sourceOf } from "../../../src/core/network/admission/Source.ts"
import type { Sessions } from "../../../src/services/clients/Sessions.ts"
import type { Thread, World } from "../../layers/tab/evenings/World.ts"

export interface Server {
  readonly screens: Sessions["Type"]
  readonly thread: Thread
  readonly onExit: Set<() => void>
}

export interface Path {
  readonly isCut: () => boolean
  readonly bytesPerMs: () => number
}

const latencyMs = 1
const retransmitMs = 200

/**
 * Returns a function that runs its arguments in order, each once its bytes have crossed the path and that is whole. The queue
 * of a narrow path has no limit, and no sender can see it.
 */
export const pipe = (world: World, { bytesPerMs, isCut }: Path): (deliver: () => void, bytes?: number) => void => {
  const arrived: Array<() => void> = []
  const travelling: Array<() => void> = []
  let freeAtMs = 0
  const flush = (): void => {
    if (isCut()) world.after(retransmitMs, flush)
    else for (const deliver of arrived.splice(0)) deliver()
  }
  return (deliver, bytes = 0) => {
    freeAtMs = Math.max(freeAtMs, world.nowMs) + bytes / bytesPerMs()
    travelling.push(deliver)
    world.after(freeAtMs - world.nowMs + latencyMs, () => arrived.push(travelling.shift()!) === 1 && flush())
  }
}

export const endpointOf = (
  world: World,
  address: string,
  clientAddress: string,
  path: Path,
  listening: () => Server | null
): Endpoint => ({
  address,
  probe: async () => path.isCut() || listening() === null ? null : "open",
  open: (events) => {
    const server = listening()
    if (server === null || path.isCut()) {
      world.after(latencyMs, () => events.closed(false))
      return { send: () => {}, close: () => {} }
    }
    const down = pipe(world, path)
    const up = pipe(world, path)
    let [isClientOpen, isServerOpen] = [true, true]
    const toClient = (deliver: () => void, bytes?: number) =>
      void (isServerOpen && down(() => isClientOpen && deliver(), bytes))
    const toServer = (deliver: () => void, bytes?: number) =>
      void (isClientOpen && up(() => isServerOpen && deliver(), bytes))
    const close = (): void => {
      toServer(() => {
        server.onExit.delete(reset)
        screen.gone()
      })
      isClientOpen = false
    }
    const end = (): void =>
      toClient(() => {
        close()
        events.closed(false)
      })
    const reset = (): void => {
      end()
      isServerOpen = false
    }
    server.onExit.add(reset)
    toClient(events.opened)
    const screen = server.screens.attach({
      isOpen: () => true,
      bufferedBytes: () => 0,
      send: (body) => {
        const copy = body.slice()
        toClient(() => events.message(copy), copy.length)
      },
      sendNewest: null,
      ask: () => toServer(() => screen.heard()),
      end: (why) => {
        if (why !== "silent" || !isServerOpen) return end()
        // A server drops a silent connection without waiting for the client.
        reset()
        world.after(0, () => server.onExit.delete(reset) && screen.gone())
      }
    }, sourceOf(clientAddress))
    return { send: (body) => toServer(() => screen.receive(body), body.length), close }
  }
})
