/** The interface that a transport implements, and the function that builds links on it. */
import { Context, Effect, type Scope } from "effect"
import type { Format } from "../../../protocol/Frame.ts"
import type { RoutesStatus } from "../../../protocol/Routes.ts"
import { Discovery, type DiscoveryService, type Place } from "../../../services/Discovery.ts"
import type { LinkError, Peer } from "../../../services/PeerLinks.ts"
import type { Wire } from "./Link.ts"
import * as LinkDialer from "./LinkDialer.ts"
import { announce, type LinkNeeds, nonce as randomNonce } from "./LinkPlace.ts"
import * as ManagedMesh from "./ManagedMesh.ts"
import { Overlay } from "./Overlay.ts"

/** A source of connections that deliver bytes in order and report when they close. */
export interface Transport<Connection> extends LinkDialer.Dialling<Connection> {
  /** The address where connections are accepted, as announced to other nodes. */
  readonly place: Place
  /** Registers the callback for incoming connections. */
  readonly listen: (taken: (connection: Connection) => void) => void
  /** For a transport that chooses among routes. It is given all of the node's links, and returns its status. */
  readonly routes?: (
    links: () => ReadonlyArray<{ readonly peer: Peer; readonly wire: Wire }>,
    discovery: DiscoveryService
  ) => Effect.Effect<() => RoutesStatus, never, Scope.Scope>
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

/** A transport, and the discovery that announces its addresses. */
export interface Network<Connection> {
  readonly transport: Transport<Connection>
  readonly discovery: DiscoveryService
}

// oxlint-disable-next-line typescript/no-explicit-any -- the mesh only hands a connection back to its own transport
type AnyNetwork = Effect.Effect<Network<any>, LinkError, Scope.Scope | LinkNeeds>

/** Another network on which the mesh also links. A peer on both gets the link that comes up first. */
export class SecondTransport extends Context.Reference<SecondTransport>()("hostless/SecondTransport", {
  defaultValue: (): AnyNetwork | null => null
}) {}

const join = Effect.fnUntraced(function*<Connection>(
  managed: ManagedMesh.ManagedMesh,
  { discovery, transport }: Network<Connection>
) {
  const { listen, place, wire } = transport
  if (transport.routes !== undefined) managed.mesh.routes = yield* transport.routes(managed.mesh.table.wires, discovery)
  listen((connection) => void managed.attach("acceptor", null, (end) => wire(connection, end), null))
  yield* LinkDialer.run(managed, discovery, transport)
  yield* announce(discovery, place)
})

/** Creates this node's link mesh, which closes with the scope. Its `service()` implements `PeerLinks`. */
export const make = Effect.fnUntraced(function*<Connection>(
  transport: Transport<Connection>,
  { format = "msgpack", nonce = randomNonce }: Options
) {
  const discovery = yield* Effect.flatMap(Discovery, (yield* Overlay)?.discovery ?? Effect.succeed)
  // Opened before the mesh, so that it is still there for the mesh's goodbyes.
  const second = yield* (yield* SecondTransport) ?? Effect.succeed(null)
  const managed = yield* ManagedMesh.make({ place: transport.place, format, nonce })
  yield* join(managed, { transport, discovery })
  if (second !== null) yield* join(managed, second)
  return managed.mesh
})
