/** The interface that a transport implements, and the function that builds links on it. */
import { Effect } from "effect"
import type { Format } from "../../protocol/Frame.ts"
import { Discovery, type Place } from "../../services/Discovery.ts"
import * as LinkDialer from "./LinkDialer.ts"
import * as LinkMesh from "./LinkMesh.ts"
import { announce, nonce as randomNonce } from "./LinkPlace.ts"

/** A source of connections that deliver bytes in order and report when they close. */
export interface Transport<Connection> extends LinkDialer.Dialling<Connection> {
  /** The address where connections are accepted, as announced to other nodes. */
  readonly place: Place
  /** Registers the callback for incoming connections. */
  readonly listen: (taken: (connection: Connection) => void) => void
}

export interface Options {
  /**
   * The format in which this node writes frames. It reads both formats.
   * @default "msgpack"
   */
  readonly format?: Format | undefined
  /** Returns a unique 128-bit value in hex. Defaults to a random one. */
  readonly nonce?: () => string
}

/** Creates this node's link mesh, which closes with the scope. Its `service()` implements `PeerLinks`. */
export const make = Effect.fnUntraced(function*<Connection>(
  transport: Transport<Connection>,
  { format = "msgpack", nonce = randomNonce }: Options
) {
  const { listen, place, wire } = transport
  const discovery = yield* Discovery
  const managed = yield* LinkMesh.make({ place, format, nonce })
  listen((connection) => void managed.attach("acceptor", null, (end) => wire(connection, end), null))
  yield* LinkDialer.run(managed, discovery, transport)
  yield* announce(discovery, place)
  return managed.mesh
})
