/** Stories about admission and matchmaking, in which each client is a stranger with a new browser and no default token. */
import { Layer } from "effect"
import type { ClientError, Room } from "../../src/browser/client/index.ts"
import { listIn, type ListOptions } from "../../src/browser/client/listOwnRooms.ts"
import { PieceReader } from "../../src/core/client/session/PieceReader.ts"
import type { AnyGame } from "../../src/entries/games.ts"
import { decodeBody, encodeBody } from "../../src/protocol/Frame.ts"
import type { ServerHooks } from "../../src/server/index.ts"
import { Thread, type World } from "../layers/tab/evenings/World.ts"
import { isGateway, type JoinOptions } from "./harness/Driver.ts"
import type { Running } from "./harness/Running.ts"
import { modes, type Way } from "./modes.ts"
import { story } from "./ways.ts"

export interface GuestOptions extends Omit<JoinOptions, "through"> {
  /** The index in `entrances` of the node that the client tries first. By default, clients take them in turn. */
  readonly entrance?: number
}

export class Guests {
  /** The nodes that serve clients. */
  readonly entrances: ReadonlyArray<string>
  private count = 0

  constructor(readonly running: Running, private readonly world: World) {
    this.entrances = running.nodes.some(isGateway) ? running.nodes.filter(isGateway) : running.nodes
  }

  readonly join = ({ entrance = this.count, ...options }: GuestOptions = {}): Promise<Room> => {
    const through = this.entrances[entrance % this.entrances.length]!
    const unset = { name: undefined, room: undefined, token: undefined } as object
    return this.running.visit(`guest ${++this.count}`, { ...unset, through, ...options })
  }

  list(options: Partial<ListOptions> = {}) {
    const transport = { endpoints: async () => this.running.servers.endpoints("guest", {}) }
    return listIn({ game: this.running.release.game, transport, ...options }, new Thread(this.world).clock)
  }

  /** A hand-written client, at the first entrance. */
  raw() {
    const heard: Array<{ _tag: string; reason?: string; result?: { reason: string } }> = []
    let isClosed = false
    const pieces = new PieceReader()
    const socket = this.running.servers.endpoints("guest", {})[0]!.open({
      opened() {},
      closed: () => void (isClosed = true),
      message: (piece) => {
        const body = pieces.take(piece, 0, (read) => socket.send(encodeBody(read, "msgpack")))
        if (body !== null) heard.push(decodeBody(body) as never)
      }
    })
    return { heard, isClosed: () => isClosed, send: (message: object) => socket.send(encodeBody(message, "msgpack")) }
  }
}

/** Runs a story on three servers, or on three runners with two gateways. `backend` is a server file or its services. */
export const withGuests = (
  way: Way,
  game: AnyGame,
  backend: ServerHooks | Layer.Layer<never> | null,
  tell: (guests: Guests, world: World, logs: ReadonlyArray<string>) => Promise<void>
): Promise<void> => {
  const isLayer = backend !== null && Layer.LayerTypeId in backend
  return story(
    way,
    game,
    isLayer ? null : backend,
    (running, world, logs) => tell(new Guests(running, world), world, logs),
    {
      nodes: ["A", "B", "C", ...modes[way].engine === "runners" ? ["gateway 1", "gateway 2"] : []],
      release: { isTraced: true, services: isLayer ? backend : undefined }
    }
  )
}

export const failureOf = (promise: Promise<unknown>): Promise<string> =>
  promise.then(() => "no failure", ({ message, reason }: ClientError) => `${reason}: ${message}`)
