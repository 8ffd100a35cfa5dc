/** Fixtures for the link suites: nodes over any transport, and raw peers that send arbitrary bytes. */
import { Context, Deferred, Effect, ExecutionStrategy, Exit, FiberId, Layer, Scope, Stream } from "effect"
import * as NodeIdentityFixed from "../../layers/network/identity/NodeIdentityFixed.ts"
import type { LinkNeeds } from "../../layers/network/links/LinkPlace.ts"
import * as LinkProtocol from "../../layers/network/links/LinkProtocol.ts"
import * as MessageQueuesBounded from "../../layers/network/queues/MessageQueuesBounded.ts"
import { Subscribers } from "../../layers/network/queues/Subscribers.ts"
import { wordToHex } from "../../protocol/Bytes.ts"
import type { Conversation, MessageOf } from "../../protocol/Conversation.ts"
import { type Announcement, protocolVersion } from "../../protocol/Discovery.ts"
import { bodyBytesMax, FrameSplitter } from "../../protocol/Frame.ts"
import type { HandshakeMessage, Introduction } from "../../protocol/Handshake.ts"
import { PeerId } from "../../protocol/Ids.ts"
import type { Invitation } from "../../protocol/Invitation.ts"
import { encodeMessage } from "../../protocol/LinkBody.ts"
import { Discovery, type DiscoveryService, type Place } from "../../services/Discovery.ts"
import { MessageQueues, type Queues } from "../../services/MessageQueues.ts"
import type { BeatChannel } from "../../services/network/BeatChannel.ts"
import { Application } from "../../services/node/Application.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import { type DownReason, type LinkChange, type LinkError, type Links, PeerLinks } from "../../services/PeerLinks.ts"

/** The nth peer id in sort order. */
export const idOf = (n: number): PeerId => PeerId.make(`${wordToHex(n)}-0000-4000-8000-000000000000`)

export interface NodeOptions {
  readonly n: number
  readonly incarnation?: number
  readonly cluster?: string
  readonly game?: string
  readonly gameVersion?: number
  readonly format?: "msgpack" | "json"
  /** Makes the node part of a private cluster. */
  readonly invitation?: Invitation
  /** Static addresses to dial. */
  readonly places?: ReadonlyArray<Place>
  /**
   * Whether the node takes part in discovery.
   * @default true
   */
  readonly heard?: boolean
}

export interface TestNode {
  readonly peerId: PeerId
  readonly links: Links
  readonly queues: Queues
  /** All link changes that the node has reported. */
  readonly told: Array<LinkChange>
  /** Waits until `look` returns a value other than undefined or false for the reported changes. */
  readonly until: <A>(look: (told: ReadonlyArray<LinkChange>) => A | undefined | false) => Effect.Effect<A>
  readonly stop: Effect.Effect<void>
}

/** The transport under test. */
export interface Wiring {
  readonly links: (
    options: NodeOptions
  ) => Layer.Layer<PeerLinks | BeatChannel, LinkError, Exclude<LinkNeeds, BeatChannel>>
  /** Opens a raw connection to a node. */
  readonly dial: (place: Place) => Effect.Effect<RawConnection, never, Scope.Scope>
  /** Listens on a new address and passes each incoming connection to `take`. */
  readonly listen: (n: number, take: (raw: RawConnection) => void) => Effect.Effect<Place, never, Scope.Scope>
  /** Runs an effect, advancing the clock if time is virtual. */
  readonly drive: <A, E>(effect: Effect.Effect<A, E>) => Effect.Effect<A, E>
}

/** A condition variable for state that callbacks change. */
export class Latched {
  private readonly waiting = new Set<Deferred.Deferred<void>>()

  changed(): void {
    for (const deferred of this.waiting) Deferred.unsafeDone(deferred, Exit.void)
    this.waiting.clear()
  }

  until<A>(look: () => A | null | undefined | false): Effect.Effect<A> {
    return Effect.suspend(() => {
      const found = look()
      if (found !== null && found !== undefined && found !== false) return Effect.succeed(found)
      const deferred = Deferred.unsafeMake<void>(FiberId.none)
      this.waiting.add(deferred)
      return Effect.zipRight(Deferred.await(deferred), this.until(look))
    })
  }
}

/** One end of a raw connection, which writes arbitrary bytes and decodes the messages it receives. */
export class RawConnection {
  readonly received: Array<LinkProtocol.Incoming> = []
  ended: "closed" | "reset" | null = null
  private readonly splitter = new FrameSplitter(bodyBytesMax)
  private readonly news = new Latched()

  constructor(
    readonly write: (bytes: Uint8Array) => void,
    readonly close: () => void,
    readonly reset: () => void,
    readonly pause: () => void
  ) {}

  receive(chunk: Uint8Array): void {
    for (const body of this.splitter.push(chunk)) {
      const message = LinkProtocol.decodeMessage(body)
      if (typeof message !== "string") this.received.push(message)
    }
    this.news.changed()
  }

  end(how: "closed" | "reset"): void {
    this.ended ??= how
    this.news.changed()
  }

  say<C extends Conversation>(conversation: C, message: MessageOf<C>): void {
    this.write(encodeMessage(conversation, message, "msgpack"))
  }

  /** Waits until `look` returns a value for this connection. */
  until<A>(look: (raw: this) => A | null | undefined | false): Effect.Effect<A> {
    return this.news.until(() => look(this))
  }

  /** Waits for a handshake message with this tag. */
  awaits<T extends HandshakeMessage["_tag"]>(tag: T): Effect.Effect<Extract<HandshakeMessage, { _tag: T }>> {
    return this.until((raw) => {
      const found = raw.received.find(({ conversation, message }) =>
        conversation === "handshake" && (message as HandshakeMessage)._tag === tag
      )
      return found?.message as Extract<HandshakeMessage, { _tag: T }> | undefined
    })
  }

  get over(): Effect.Effect<"closed" | "reset"> {
    return this.until((raw) => raw.ended)
  }
}

export const nonce = "0123456789abcdef0123456789abcdef"

export const introductionOf = (n: number, other: Partial<Introduction> = {}): Introduction => ({
  version: protocolVersion,
  cluster: "test",
  game: "none",
  gameVersion: 1,
  gameShape: 0,
  election: "bully",
  quorum: false,
  peerId: idOf(n),
  incarnation: 0,
  process: nonce,
  name: `raw-${n}`,
  address: "127.0.0.1",
  beatPort: null,
  clientPort: null,
  page: null,
  preempts: true,
  nonce,
  ...other
})

/** Performs the dialler's handshake for a raw peer. On return the link is up from that peer's side. */
export const shake = Effect.fnUntraced(function*(raw: RawConnection, me: Introduction) {
  raw.say("handshake", { _tag: "hello", me })
  const welcome = yield* raw.awaits("welcome")
  raw.say("handshake", { _tag: "confirm", nonce: welcome.me.nonce })
  return welcome.me
})

/** A set of nodes on one transport, with instant discovery. */
export class World {
  private readonly subscribers = new Subscribers<Announcement>("announcements", 1024, "sliding")
  private readonly announced = new Map<PeerId, Announcement>()

  constructor(readonly wiring: Wiring) {}

  /** Announces a node to all others. */
  announce(peerId: PeerId, place: Place, kind: Announcement["kind"] = "announce"): void {
    const announcement: Announcement = {
      hostless: protocolVersion,
      kind,
      cluster: "test",
      game: "none",
      peerId,
      name: peerId.slice(0, 8),
      ...place,
      clientPort: null
    }
    if (kind === "bye") this.announced.delete(peerId)
    else this.announced.set(peerId, announcement)
    this.subscribers.publish(announcement)
  }

  private discovery({ heard = true, n, places = [] }: NodeOptions): DiscoveryService {
    return {
      announce: (place) =>
        heard
          ? Effect.asVoid(Effect.acquireRelease(
            Effect.sync(() => this.announce(idOf(n), place)),
            () => Effect.sync(() => this.announce(idOf(n), place, "bye"))
          ))
          : Effect.void,
      announcements: heard
        ? Stream.filter(this.subscribers.stream(() => this.announced.values()), ({ peerId }) => peerId !== idOf(n))
        : Stream.never,
      places: Stream.concat(Stream.fromIterable(places), Stream.never),
      otherGames: Effect.succeed([]),
      rejected: Effect.succeed(0)
    }
  }

  /** Starts a node. It stops when the scope closes, or earlier with `stop`. */
  readonly node = (options: NodeOptions): Effect.Effect<TestNode, LinkError, Scope.Scope> =>
    Effect.gen(this, function*() {
      const { cluster = "test", game = "none", gameVersion = 1, incarnation = 0, n } = options
      const scope = yield* Scope.fork(yield* Effect.scope, ExecutionStrategy.sequential)
      const layer = this.wiring.links(options).pipe(
        Layer.provideMerge(Layer.mergeAll(
          MessageQueuesBounded.layer,
          NodeIdentityFixed.layer({ peerId: idOf(n), incarnation }),
          ClusterConfig.layer({ cluster, invitation: options.invitation }),
          Application.layer({ name: game, version: gameVersion }),
          Layer.succeed(Discovery, this.discovery(options))
        ))
      )
      const context = yield* Layer.buildWithScope(layer, scope)
      const links = Context.get(context, PeerLinks)
      const told: Array<LinkChange> = []
      const news = new Latched()
      const hear = (change: LinkChange) =>
        Effect.sync(() => {
          told.push(change)
          news.changed()
        })
      yield* Scope.extend(Effect.forkScoped(Stream.runForEach(links.changes, hear)), scope)
      return {
        peerId: idOf(n),
        links,
        queues: Context.get(context, MessageQueues),
        told,
        until: (look) => news.until(() => look(told)),
        stop: Scope.close(scope, Exit.void)
      }
    })
}

/** Waits until the node is linked to exactly these peers. */
export const linkedTo = (node: TestNode, ...peers: ReadonlyArray<number>): Effect.Effect<void> =>
  node.until((told) => {
    const linked = new Set<PeerId>()
    for (const change of told) {
      if (change._tag === "up") linked.add(change.peer.peerId)
      else linked.delete(change.peerId)
    }
    return linked.size === peers.length && peers.every((n) => linked.has(idOf(n)))
  })

/** Waits for the link to a peer to go down for the first time, and returns the reason. */
export const downOf = (node: TestNode, n: number): Effect.Effect<DownReason> =>
  node.until((told) =>
    told.flatMap((change) => change._tag === "down" && change.peerId === idOf(n) ? [change.reason] : [])[0]
  )

/** Waits for the next `count` messages of a conversation. */
export const receive = <C extends Conversation>(node: TestNode, conversation: C, count: number) =>
  Effect.gen(function*() {
    const all: Array<{ readonly from: PeerId; readonly message: MessageOf<C> }> = []
    while (all.length < count) all.push(...yield* node.queues.take(conversation))
    return all
  })

/** Nodes 1 and 2, linked. */
export const pair = Effect.fnUntraced(function*(world: World, second: Partial<NodeOptions> = {}) {
  const a = yield* world.node({ n: 1 })
  const b = yield* world.node({ n: 2, ...second })
  yield* linkedTo(a, 2)
  yield* linkedTo(b, 1)
  return [a, b] as const
})
