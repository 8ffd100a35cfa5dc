/** Three servers, and clients whose incoming messages a test can see, hold back and drop. */
import type { ConnectOptions, Endpoint, Room } from "../../../../src/browser/client/index.ts"
import type { AnyGame } from "../../../../src/entries/games.ts"
import { type Guests, withGuests } from "../../../matrix/guests.ts"
import { WebStorage } from "../../tab/evenings/Browser.ts"
import type { World } from "../../tab/evenings/World.ts"

export const textOf = (body: Uint8Array): string => Buffer.from(body).toString("latin1")

const joinTapped = async <G extends AnyGame>(
  guests: Guests,
  world: World,
  entrance: number,
  more: Partial<ConnectOptions<G>> = {}
) => {
  const wire = {
    received: [] as Array<Uint8Array>,
    delayMsOf: (_body: Uint8Array) => 0,
    isDown: false,
    cut: () => {}
  }
  const tap = (endpoint: Endpoint): Endpoint => ({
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
  const options = { name: `P${entrance}`, entrance, tap, storage: new WebStorage(), ...more }
  return { room: await guests.join(options) as Room<G>, wire, storage: options.storage }
}

export interface Table {
  readonly running: Guests["running"]
  /** Joins through the node with this index. */
  readonly join: (entrance: number, more?: Partial<ConnectOptions>) => ReturnType<typeof joinTapped>
}

export const atTable = (game: AnyGame, tell: (table: Table, world: World) => Promise<void>) => () =>
  withGuests(
    "LAN",
    game,
    null,
    (guests, world) =>
      tell({ running: guests.running, join: (entrance, more) => joinTapped(guests, world, entrance, more) }, world)
  )
