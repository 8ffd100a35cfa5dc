/** A client's WebSocket to one node. Like TCP, it stalls during a cut and is reset when the process ends. */
import type { Endpoint } from "../../../src/client/index.ts"
import { sourceOf } from "../../../src/core/admission/Source.ts"
import type { Screens } from "../../../src/services/Screens.ts"
import type { World } from "../../evenings/World.ts"

interface Server {
  readonly screens: Screens["Type"]
  readonly onExit: Set<() => void>
}

const latencyMs = 1
const retransmitMs = 200

/** Returns a function that runs its arguments in order, each after the latency and once the path is whole. */
const pipe = (world: World, isCut: () => boolean): (deliver: () => void) => void => {
  const arrived: Array<() => void> = []
  const flush = (): void => {
    if (isCut()) world.after(retransmitMs, flush)
    else for (const deliver of arrived.splice(0)) deliver()
  }
  return (deliver) => void world.after(latencyMs, () => arrived.push(deliver) === 1 && flush())
}

export const endpointOf = (
  world: World,
  address: string,
  clientAddress: string,
  isCut: () => boolean,
  listening: () => Server | null
): Endpoint => ({
  address,
  probe: async () => isCut() || listening() === null ? null : "open",
  open: (events) => {
    const server = listening()
    if (server === null || isCut()) {
      world.after(latencyMs, () => events.closed(false))
      return { send: () => {}, close: () => {} }
    }
    const carry = pipe(world, isCut)
    let [isClientOpen, isServerOpen] = [true, true]
    const toClient = (deliver: () => void) => void (isServerOpen && carry(() => isClientOpen && deliver()))
    const toServer = (deliver: () => void) => void (isClientOpen && carry(() => isServerOpen && deliver()))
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
        toClient(() => events.message(copy))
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
    return { send: (body) => toServer(() => screen.receive(body)), close }
  }
})
