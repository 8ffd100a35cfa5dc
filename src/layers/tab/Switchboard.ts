/**
 * Shares a tab's links between its channels and its engine, and tells its peers when the engine starts or stops.
 *
 * A message may still be in flight when its receiver has stopped one engine and started the next. Runs are therefore
 * numbered, and an engine only gets the messages that a peer has sent after acknowledging its run (see `EngineRun`).
 */
import { type Context, Effect, type Schema, type Scope } from "effect"
import { EngineRun } from "../../protocol/EngineRun.ts"
import { encodeBody } from "../../protocol/Frame.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import { membersMax } from "../../protocol/ReignRef.ts"
import type { Notice } from "../../protocol/Shards.ts"
import { runner } from "../../services/node/Supervisor.ts"
import type { LinkChange, Links, Peer } from "../../services/PeerLinks.ts"
import type { Refusal } from "../network/links/LinkProtocol.ts"
import type { OverlayService } from "../network/links/Overlay.ts"
import { inline, Subscribers } from "../network/queues/Subscribers.ts"
import type { EngineLinks } from "./EngineLinks.ts"
import type { Channel, TabLinkChange, TabLinks, TabPeer } from "./TabLinks.ts"

/** Carries the messages of `TabLinks.channel` as notices. */
class Channels {
  private readonly receivers = new Map<string, (from: PeerId, body: Uint8Array) => boolean>()

  constructor(private readonly send: (to: PeerId, notice: Notice) => boolean) {}

  readonly open = <A, I>(
    name: string,
    schema: Schema.Schema<A, I>,
    receive: (from: PeerId, message: A) => void
  ): Effect.Effect<Channel<A>, never, Scope.Scope> => {
    const read = bodyReader(schema)
    const listen = Effect.sync(() => {
      if (this.receivers.has(name)) throw new Error(`The channel "${name}" is already open.`)
      this.receivers.set(name, (from, body) => {
        const message = read(body)
        if (message !== null) receive(from, message)
        return message !== null
      })
      return this.sender<A>(name)
    })
    return Effect.acquireRelease(listen, () => Effect.sync(() => this.receivers.delete(name)))
  }

  sender<A>(channel: string): Channel<A> {
    const noticeOf = (message: A): Notice => ({ _tag: "notice", channel, body: encodeBody(message, "msgpack") })
    return {
      send: (to, message) => this.send(to, noticeOf(message)),
      broadcast: (to, message) => {
        let notice: Notice | undefined
        for (const peerId of to) {
          notice ??= noticeOf(message)
          this.send(peerId, notice)
        }
      }
    }
  }

  /** Returns false if the message is invalid. */
  receive(from: PeerId, { body, channel }: Notice): boolean {
    return this.receivers.get(channel)?.(from, body) ?? true
  }
}

const changesMax = 16_384
const runChannel = "run"
/** A node that does not know light clients would wait for this tab's heartbeats and votes. */
const noEngine: Refusal = { reason: "later", detail: "this tab is a light client" }
/** A replica with this many links takes no more light clients, so that it can still link with a new replica. */
export const lightLinksMax = membersMax - 8
const full: Refusal = { reason: "full", detail: `the game is full (${lightLinksMax} devices at one replica)` }

interface Linked {
  peer: TabPeer
  /** The run of this tab's engine that the peer has acknowledged. */
  seen: number
}

const tabPeerOf = (peer: Peer): TabPeer => ({
  ...peer,
  role: peer.engineRun === 0 ? "light" : "replica",
  knowsLight: peer.engineRun !== undefined
})

export class Switchboard {
  private readonly linked = new Map<PeerId, Linked>()
  private readonly changes = new Subscribers<TabLinkChange>("tab links", changesMax, "dying")
  private readonly channels = new Channels((to, notice) =>
    this.linked.get(to)?.peer.knowsLight === true && this.links.sendNow(to, "call", notice)
  )
  private readonly runs = this.channels.sender<EngineRun>(runChannel)
  private engine: EngineLinks | null = null
  private starts = 0
  /** Both are set by `connect`, before any link comes up. */
  private links!: Links
  private fork!: (effect: Effect.Effect<void>) => void

  readonly overlay: Omit<OverlayService, "discovery"> = {
    introduce: () => ({ engineRun: this.run, ...this.undoes }),
    judge: ({ engineRun, peerId }) => {
      if (engineRun === undefined) return this.engine === null ? noEngine : null
      return engineRun === 0 && this.linked.size >= lightLinksMax && !this.linked.has(peerId) ? full : null
    },
    offer: (from, incoming, bytes) => {
      if (incoming.conversation !== "call") {
        const { peer, seen } = this.linked.get(from)!
        return this.engine?.offer(from, incoming, bytes, !peer.knowsLight || seen === this.run) ?? "dropped"
      }
      if (incoming.message._tag !== "notice") return null
      if (!this.channels.receive(from, incoming.message)) {
        this.fork(this.links.reject(from, `invalid message on the channel "${incoming.message.channel}"`))
      }
      return "accepted"
    },
    deliver: () => this.engine?.deliver()
  }

  /** Takes the links that were built with `overlay`. */
  connect(links: Links): Effect.Effect<Context.Tag.Service<TabLinks>, never, Scope.Scope> {
    return Effect.gen(this, function*() {
      this.links = links
      this.fork = yield* runner("tab links")
      yield* this.channels.open(runChannel, EngineRun, (from, message) => this.onRun(from, message))
      yield* links.watch(inline((change) => this.onLink(change)))
      const peers = (): Array<TabPeer> => Array.from(this.linked.values(), ({ peer }) => peer)
      const service: Context.Tag.Service<TabLinks> = {
        peers,
        peer: (peerId) => this.linked.get(peerId)?.peer,
        watch: (observer) => this.changes.watch(() => peers().map((peer) => ({ _tag: "up", peer })), observer),
        channel: this.channels.open,
        backlogBytes: links.backlogBytes
      }
      return service
    })
  }

  /** Makes this tab a replica in the eyes of its peers, until the scope closes. */
  attach(engine: EngineLinks): Effect.Effect<void, never, Scope.Scope> {
    const change = (next: EngineLinks | null): void => {
      this.engine = next
      if (next !== null) this.starts++
      for (const { peer } of this.linked.values()) {
        if (peer.knowsLight) this.pair(peer)
        else this.fork(this.links.disconnect(peer.peerId, "left"))
      }
    }
    return Effect.acquireRelease(Effect.sync(() => change(engine)), () => Effect.sync(() => change(null)))
  }

  private get run(): number {
    return this.engine === null ? 0 : this.starts
  }

  private get undoes(): Pick<EngineRun, "undoes"> {
    return this.engine?.undoes === undefined ? {} : { undoes: this.engine.undoes }
  }

  /** Acknowledges the peer's run, and then shows the peer to the engine if both are replicas. */
  private pair(peer: TabPeer): void {
    const { engineRun: seen, peerId, role } = peer
    if (seen === undefined) return this.engine?.up(peer, 0)
    const isSent = this.runs.send(peerId, { run: this.run, seen, ...this.undoes })
    if (isSent && role === "replica") this.engine?.up(peer, (this.run - 1) + (seen - 1))
  }

  private onLink(change: LinkChange): void {
    if (change._tag === "down") {
      this.linked.delete(change.peerId)
      this.engine?.down(change)
      return this.changes.publish(change)
    }
    const peer = tabPeerOf(change.peer)
    this.linked.set(peer.peerId, { peer, seen: 0 })
    this.pair(peer)
    this.changes.publish({ _tag: "up", peer })
  }

  private onRun(from: PeerId, { run, seen, undoes }: EngineRun): void {
    const linked = this.linked.get(from)!
    linked.seen = seen
    if (run === linked.peer.engineRun) return
    linked.peer = tabPeerOf({ ...linked.peer, engineRun: run, undoes })
    this.engine?.down({ _tag: "down", peerId: from, reason: "left" })
    if (run > 0) this.pair(linked.peer)
    if (this.linked.has(from)) this.changes.publish({ _tag: "role", peer: linked.peer })
  }
}
