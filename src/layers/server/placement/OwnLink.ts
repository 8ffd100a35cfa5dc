/**
 * The link between a runner and the gateway in the same process. It passes messages as objects, and needs no socket or heartbeat.
 * Like a socket's messages, those of one turn of the event loop are handled together, and never inside the sender's call.
 */
import { Context, Effect, Layer, Stream } from "effect"
import type { Conversation, MessageOf } from "../../../protocol/Conversation.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { ClientPort } from "../../../services/clients/ClientPort.ts"
import { SharedPage } from "../../../services/http/SharedPage.ts"
import { MessageQueues, type Queues } from "../../../services/MessageQueues.ts"
import { type Detector, FailureDetector, type PeerHealth } from "../../../services/network/FailureDetector.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import type { Watch } from "../../../services/node/Watch.ts"
import { type LinkChange, type Links, type Peer, PeerLinks } from "../../../services/PeerLinks.ts"
import { Subscribers } from "../../network/queues/Subscribers.ts"
import { everywhere } from "../../network/sockets/Networks.ts"

/** A link comes up and goes down once. */
const changesMax = 2

export class End {
  readonly changes = new Subscribers<LinkChange>("own link", changesMax, "dying")
  private node: { readonly peer: Peer; readonly queues: Queues } | null = null
  private isDeliveryDue = false
  private other: End = this

  /** If the process `isAlone`, this is its only link. */
  private constructor(readonly isAlone: boolean) {}

  static pair(isAlone: boolean): readonly [runner: End, gateway: End] {
    const runner = new End(isAlone)
    const gateway = new End(isAlone)
    runner.other = gateway
    gateway.other = runner
    return [runner, gateway]
  }

  /** The node at the other end, while it runs. */
  get peer(): Peer | null {
    return this.other.node?.peer ?? null
  }

  open(peer: Peer, queues: Queues): void {
    this.node = { peer, queues }
    this.other.changes.publish({ _tag: "up", peer })
  }

  close(peerId: PeerId): void {
    this.node = null
    this.other.changes.publish({ _tag: "down", peerId, reason: "left" })
  }

  /** Whatever a full queue drops is repeated, as after the loss of a link. */
  send<C extends Conversation>(conversation: C, message: MessageOf<C>): boolean {
    const { node, other } = this
    // The other end could not relay a link, and reaches no runner that this one cannot.
    if (node === null || other.node === null || conversation === "ways") return false
    if (!other.isDeliveryDue) setImmediate(other.deliver)
    other.isDeliveryDue = true
    return other.node.queues.offer(conversation, { from: node.peer.peerId, message }) === "accepted"
  }

  private readonly deliver = (): void => {
    this.isDeliveryDue = false
    this.node?.queues.deliver()
  }
}

/** Null unless a runner and a gateway share the process. */
export class OwnLink extends Context.Reference<OwnLink>()("hostless/cluster/OwnLink", {
  defaultValue: (): End | null => null
}) {}

const peersAt = ({ peer }: End): ReadonlyArray<Peer> => peer === null ? [] : [peer]

/** Adds the end's changes to those of the other links. */
const changesWith = <A>(end: End, others: { readonly changes: Stream.Stream<A>; readonly watch: Watch<A> }) => {
  const first = (): ReadonlyArray<LinkChange> => peersAt(end).map((peer) => ({ _tag: "up", peer }))
  const watch: Watch<A | LinkChange> = (observer) =>
    Effect.zipRight(others.watch(observer), end.changes.watch(first, observer))
  return { watch, changes: Stream.merge(others.changes, end.changes.stream(first)) }
}

const linksWith = (end: End, links: Links): Links => {
  const isOwn = (peer: PeerId): boolean => peer === end.peer?.peerId
  return {
    ...links,
    ...changesWith(end, links),
    peers: Effect.map(links.peers, (peers) => [...peersAt(end), ...peers]),
    send: (to, conversation, message) =>
      isOwn(to) ? Effect.sync(() => end.send(conversation, message)) : links.send(to, conversation, message),
    sendNow: (to, conversation, message) =>
      isOwn(to) ? end.send(conversation, message) : links.sendNow(to, conversation, message),
    broadcast: (to, conversation, message) =>
      Effect.suspend(() => {
        const all = [...to]
        if (all.some(isOwn)) end.send(conversation, message)
        const others = all.filter((peer) => !isOwn(peer))
        return others.length === 0 ? Effect.void : links.broadcast(others, conversation, message)
      })
  }
}

const healthOf = ({ peerId }: Peer): readonly [PeerId, PeerHealth] => [
  peerId,
  { peerId, state: "up", rttMs: 0, silentMs: 0, reign: null, behind: null, leaving: false }
]

const detectorWith = (end: End, detector: Detector): Detector => ({
  ...detector,
  ...changesWith(end, detector),
  health: Effect.map(detector.health, (health) => new Map([...peersAt(end).map(healthOf), ...health]))
})

/** Adds the `OwnLink`, if there is one, to the node's other links and to their failure detector. */
export const layer: Layer.Layer<
  FailureDetector | PeerLinks,
  never,
  FailureDetector | MessageQueues | NodeIdentity | PeerLinks
> = Layer.scopedContext(Effect.gen(function*() {
  const end = yield* OwnLink
  const links = yield* PeerLinks
  const detector = yield* FailureDetector
  if (end === null) return Context.add(Context.make(PeerLinks, links), FailureDetector, detector)
  const { incarnation, name, peerId } = yield* NodeIdentity
  const queues = yield* MessageQueues
  const peer: Peer = {
    peerId,
    incarnation,
    name,
    address: links.place.address === everywhere ? "127.0.0.1" : links.place.address,
    via: [],
    beatPort: null,
    clientPort: yield* ClientPort,
    page: yield* SharedPage,
    preempts: false
  }
  yield* Effect.acquireRelease(Effect.sync(() => end.open(peer, queues)), () => Effect.sync(() => end.close(peerId)))
  return Context.add(Context.make(PeerLinks, linksWith(end, links)), FailureDetector, detectorWith(end, detector))
}))
