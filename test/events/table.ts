/** Three servers in virtual time, and clients whose incoming messages a test can see, hold back and drop. */
import { connectIn, type ConnectOptions } from "../../src/client/connect.ts"
import type { Endpoint } from "../../src/client/index.ts"
import type { AnyGame } from "../../src/games/index.ts"
import { endpointsOf, startServers } from "../client/clients.ts"
import { WebStorage } from "../evenings/Browser.ts"
import { Thread, type World } from "../evenings/World.ts"

export const textOf = (body: Uint8Array): string => Buffer.from(body).toString("latin1")

export const tableOf = async <G extends AnyGame>(world: World, game: G) => {
  const servers = await startServers(world, game)
  const endpoints = endpointsOf(world, servers.nodes)
  const join = async (node: number, more: Partial<ConnectOptions<G>> = {}) => {
    const wire = {
      received: [] as Array<Uint8Array>,
      delayMsOf: (_body: Uint8Array) => 0,
      isDown: false,
      cut: () => {}
    }
    const tapped = (endpoint: Endpoint): Endpoint => ({
      ...endpoint,
      probe: async (...all) => wire.isDown ? null : endpoint.probe!(...all),
      open: (events) => {
        const socket = endpoint.open({
          ...events,
          message: (body) => {
            wire.received.push(body as Uint8Array)
            const delayMs = wire.delayMsOf(body as Uint8Array)
            if (delayMs === 0) events.message(body)
            else world.after(delayMs, () => events.message(body))
          }
        })
        wire.cut = () => {
          socket.close()
          events.closed(false)
        }
        if (wire.isDown) world.after(1, wire.cut)
        return socket
      }
    })
    const transport = { endpoints: async () => [endpoints[node]!, ...endpoints].map(tapped) }
    const options = { game, name: `P${node}`, transport, storage: new WebStorage(), ...more }
    return { room: await connectIn(options, null, new Thread(world).clock), wire, storage: options.storage }
  }
  return { ...servers, join }
}
