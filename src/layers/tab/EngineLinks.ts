/** The links and queues of one run of a tab's engine. They show only the peers whose engines run too. */
import { Effect, Iterable } from "effect"
import type { Conversation, MessageOf } from "../../protocol/Conversation.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import type { Offered, Queues } from "../../services/MessageQueues.ts"
import type { LinkChange, Links, Peer } from "../../services/PeerLinks.ts"
import type { Incoming } from "../network/links/LinkProtocol.ts"
import { Subscribers } from "../network/queues/Subscribers.ts"

const changesMax = 16_384

export class EngineLinks {
  /** See `Heartbeat` for `restarts`. */
  private readonly peers = new Map<PeerId, { readonly peer: Peer; readonly restarts: number }>()
  private readonly changes = new Subscribers<LinkChange>("engine links", changesMax, "dying")

  constructor(private readonly all: Links, private readonly queues: Queues, readonly undoes: number | undefined) {}

  up(peer: Peer, restarts: number): void {
    this.peers.set(peer.peerId, { peer, restarts })
    this.changes.publish({ _tag: "up", peer })
  }

  down(change: Extract<LinkChange, { readonly _tag: "down" }>): void {
    if (this.peers.delete(change.peerId)) this.changes.publish(change)
  }

  /** `isCurrent`: the link's ordered stream has reached this run. Heartbeats bypass that stream. */
  offer(from: PeerId, { conversation, message }: Incoming, bytes: number, isCurrent: boolean): Offered {
    const known = this.peers.get(from)
    if (known === undefined) return "dropped"
    const isForThisRun = conversation === "beat" ? (message.restarts ?? 0) === known.restarts : isCurrent
    return isForThisRun ? this.queues.offer(conversation, { from, message }, bytes) : "dropped"
  }

  deliver(): void {
    this.queues.deliver()
  }

  service(): Links {
    const { all, changes, peers } = this
    const ups = (): Iterable<LinkChange> => Array.from(peers.values(), ({ peer }) => ({ _tag: "up", peer }))
    const ifUp = (peerId: PeerId, effect: Effect.Effect<void>): Effect.Effect<void> =>
      Effect.suspend(() => peers.has(peerId) ? effect : Effect.void)
    const stamped = <C extends Conversation>(to: PeerId, conversation: C, message: MessageOf<C>): MessageOf<C> => {
      const restarts = conversation === "beat" ? peers.get(to)!.restarts : 0
      return restarts === 0 ? message : { ...message, restarts }
    }
    const sendNow: Links["sendNow"] = (to, conversation, message) =>
      peers.has(to) && all.sendNow(to, conversation, stamped(to, conversation, message))
    return {
      ...all,
      peers: Effect.sync(() => Array.from(peers.values(), ({ peer }) => peer)),
      changes: changes.stream(ups),
      watch: (observer) => changes.watch(ups, observer),
      send: (to, conversation, message) => Effect.sync(() => sendNow(to, conversation, message)),
      sendNow,
      broadcast: (to, conversation, message) =>
        all.broadcast(Iterable.filter(to, (peerId) => peers.has(peerId)), conversation, message),
      // Another replica may hear of a promotion first. The link that already exists must not give way to a relayed one.
      reach: (peerId, via) =>
        Effect.flatMap(
          all.peers,
          (linked) =>
            !peers.has(peerId) && linked.some((one) => one.peerId === peerId) ? Effect.void : all.reach(peerId, via)
        ),
      renew: (peerId) => ifUp(peerId, all.renew(peerId)),
      disconnect: (peerId, reason) => ifUp(peerId, all.disconnect(peerId, reason))
    }
  }
}
