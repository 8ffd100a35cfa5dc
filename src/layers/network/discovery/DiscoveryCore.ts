/** Discovery over any medium that can broadcast and reply: decides when to announce and which datagrams to answer. */
import { Effect, Option, Random, Stream } from "effect"
import type { Mac } from "../../../core/network/udp/AddressValidation.ts"
import type { Announcement } from "../../../protocol/Discovery.ts"
import { ClientPort } from "../../../services/clients/ClientPort.ts"
import type { DiscoveryService, Place } from "../../../services/Discovery.ts"
import { InvitationChanges } from "../../../services/network/InvitationChanges.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { SecureRandom } from "../../../services/network/SecureRandom.ts"
import { Application } from "../../../services/node/Application.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { runner, supervised } from "../../../services/node/Supervisor.ts"
import { Subscribers } from "../queues/Subscribers.ts"
import * as OtherProtocols from "../sockets/OtherProtocols.ts"
import * as DiscoveryTable from "./DiscoveryTable.ts"
import * as SealedCalls from "./SealedCalls.ts"
import { ServedRules } from "./ServedRules.ts"

/** Delays between the first announcements, in milliseconds. They are repeated quickly because datagrams can be lost. */
const startPausesMs = [50, 100, 250]
/** The maximum number of announcements buffered for a subscriber. */
const waitingMax = 1_024

/** Builds a datagram, given the sender's own address on the network where it will be sent. */
export type DatagramBuilder = (address: string) => Uint8Array

/** The medium that carries announcements. */
export interface Carrier<Source> {
  /** One of this node's current addresses; loopback only if it has no other. */
  readonly address: () => string
  readonly broadcast: (say: DatagramBuilder) => void
  readonly reply: (say: DatagramBuilder, to: Source) => void
  /** A string that uniquely identifies where a reply to this source goes. */
  readonly nameOf: (from: Source) => string
  /** A MAC function with a secret key. */
  readonly mac: Mac
}

/** The services that supply the contents of a node's announcement. */
export type Needs = NodeIdentity | ClusterConfig | Application

export const make = Effect.fnUntraced(function*<Source>(carrier: Carrier<Source>) {
  const { incarnation, name, peerId } = yield* NodeIdentity
  const { announceEveryMs, cluster, invitation } = yield* ClusterConfig
  const randomBytes = yield* SecureRandom
  const invitations = yield* InvitationChanges
  let seals = SealedCalls.ofNode(invitation, randomBytes)
  invitations.listen((next) => seals = SealedCalls.ofNode(next, randomBytes))
  const application = yield* Application
  const serves = yield* ServedRules
  const clock = yield* Effect.clock
  const table = new DiscoveryTable.DiscoveryTable(
    { cluster, game: application.name, peerId, name, clientPort: yield* ClientPort, ...(serves && { serves }) },
    carrier.address,
    () => clock.unsafeCurrentTimeNanos(),
    carrier.mac
  )
  const subscribers = new Subscribers<Announcement>("announcements", waitingMax, "sliding")
  const otherProtocols = yield* OtherProtocols.make
  const run = yield* runner("discovery warnings")
  const namesakes = new Subscribers<Announcement>("namesakes", waitingMax, "sliding")
  let announced: Place | null = null
  yield* Effect.addFinalizer(() => Effect.sync(() => [subscribers, namesakes].forEach((each) => each.end())))

  const builderFor =
    (kind: Announcement["kind"], { port }: Place, seal?: SealedCalls.Seal, proof?: string): DatagramBuilder =>
    (address) => (seal ?? seals[0]).seal(DiscoveryTable.encode(table.own(kind, { address, port }, proof)))
  const broadcast = (kind: Announcement["kind"], place: Place): Effect.Effect<void> =>
    Effect.sync(() => carrier.broadcast(builderFor(kind, place)))

  const moved = Effect.unsafeMakeLatch(false)
  /** Waits for `ms`. Returns true early if this machine's networks change. */
  const pause = (ms: number): Effect.Effect<boolean> => Effect.map(Effect.timeoutOption(moved.await, ms), Option.isSome)

  const announcePeriodically = Effect.fnUntraced(function*(place: Place) {
    for (let times = 0;; times++) {
      const ms = startPausesMs[times] ?? announceEveryMs * (yield* Random.nextRange(0.8, 1.2))
      if (yield* pause(ms)) {
        moved.unsafeClose()
        times = -1
      }
      yield* broadcast("announce", place)
    }
  })

  const hear = (datagram: Uint8Array, seal: SealedCalls.Seal, from: Source, address: string | null): void => {
    const { announcement, answer, otherProtocol, proof, question = null } = table.receive(
      datagram,
      address,
      carrier.nameOf(from)
    )
    const warning = otherProtocol && otherProtocols.add(otherProtocol)
    if (warning) run(warning)
    if (answer && announced !== null) carrier.reply(builderFor("answer", announced, seal, proof), from)
    if (question !== null) carrier.reply(() => seal.seal(DiscoveryTable.encode(question)), from)
    if (announcement !== null) (announcement.peerId === peerId ? namesakes : subscribers).publish(announcement)
  }
  /** Handles any received datagram. `address` is its source address, or null if the sender is not reached that way. */
  const receive = (datagram: Uint8Array, from: Source, address: string | null): void => {
    for (const seal of seals) {
      const call = seal.open(datagram)
      if (call !== null) return hear(call, seal, from, address)
    }
    // Open and private clusters may share a network, so each other's datagrams do not count as invalid.
    if (!SealedCalls.isSealed(datagram) && DiscoveryTable.decode(datagram) === null) table.rejected += 1
  }
  const service: DiscoveryService = {
    announce: (place) =>
      Effect.gen(function*() {
        yield* Effect.acquireRelease(
          Effect.zipRight(Effect.sync(() => announced = place), broadcast("announce", place)),
          () => Effect.zipRight(Effect.sync(() => announced = null), broadcast("bye", place))
        )
        yield* supervised("discovery announcer", announcePeriodically(place))
      }),
    announcements: subscribers.stream(() => table.newest().filter((one) => one.peerId !== peerId)),
    // Only a stored identity can be copied.
    otherProtocols,
    namesakes: incarnation > 0 ? namesakes.stream(() => []) : undefined,
    places: Stream.empty,
    otherGames: Effect.sync(() => table.otherGames()),
    rejected: Effect.sync(() => table.rejected)
  }
  return {
    receive,
    service,
    /** The datagram with which a light client names itself. */
    asLight: (place: Place): Uint8Array =>
      seals[0].seal(DiscoveryTable.encode({ ...table.own("answer", place), light: true })),
    /** Call when this machine's networks change, to announce the node there immediately. */
    moved: () => moved.unsafeOpen()
  }
})
