/** Nodes of private clusters on a virtual LAN. */
import { Context, Effect, Layer, Schedule, type Scope, Stream } from "effect"
import type { KeyPair } from "../../../../src/core/network/noise/KeyPair.ts"
import * as NodeIdentityFixed from "../../../../src/layers/network/identity/NodeIdentityFixed.ts"
import * as MessageQueuesBounded from "../../../../src/layers/network/queues/MessageQueuesBounded.ts"
import type { VirtualLan } from "../../../../src/layers/node/virtual/VirtualLan.ts"
import { peerIdOf } from "../../../../src/layers/node/virtual/VirtualNode.ts"
import * as TrustedKeysStored from "../../../../src/layers/server/placement/TrustedKeysStored.ts"
import type { Conversation } from "../../../../src/protocol/Conversation.ts"
import type { PeerId } from "../../../../src/protocol/Ids.ts"
import * as Invitation from "../../../../src/protocol/Invitation.ts"
import { ClusterStorageError, type StoredKeys } from "../../../../src/services/cluster/ClusterStorage.ts"
import { Discovery, type Place } from "../../../../src/services/Discovery.ts"
import { MessageQueues } from "../../../../src/services/MessageQueues.ts"
import { BeatChannel } from "../../../../src/services/network/BeatChannel.ts"
import { NodeIdentity, type PinnedKeys } from "../../../../src/services/network/NodeIdentity.ts"
import { Application } from "../../../../src/services/node/Application.ts"
import { ClusterConfig, type ClusterSettings } from "../../../../src/services/node/ClusterConfig.ts"
import { MessageTap, type Tap } from "../../../../src/services/node/Tracing.ts"
import { PeerLinks } from "../../../../src/services/PeerLinks.ts"

const invitationOf = (byte: number) => Invitation.create((length) => new Uint8Array(length).fill(byte))
export const invitation = invitationOf(1)
export const otherInvitation = invitationOf(2)

/** The keys in a database. `copy` is a restored dump. */
export class Database implements StoredKeys {
  isUp = true
  requests = 0

  constructor(public keys: ReadonlyArray<string> = []) {}

  readonly all = this.add([])

  add(keys: ReadonlyArray<string>): Effect.Effect<ReadonlyArray<string>, ClusterStorageError> {
    const answer = Effect.suspend(() => {
      this.requests++
      if (!this.isUp) return new ClusterStorageError({ reason: "away", detail: "down" })
      this.keys = [...new Set([...keys, ...this.keys])]
      return Effect.succeed(this.keys)
    })
    return Effect.delay(answer, 2)
  }

  copy(): Database {
    return new Database(this.keys)
  }
}

export interface Options extends Partial<ClusterSettings> {
  readonly peerId?: PeerId
  readonly keyPair?: KeyPair
  /** Stands in for the node's data directory. */
  readonly disk?: { pinned?: PinnedKeys }
  readonly gameVersion?: number
  /** Addresses to dial although nothing announces them. */
  readonly dials?: ReadonlyArray<Place>
  readonly tap?: Tap
  /** It needs a `keyPair`. */
  readonly database?: Database
}

/** A node's links, discovery and heartbeat channel, and nothing above them. It has `invitation` by default. */
export const linksNode = Effect.fnUntraced(function*(lan: VirtualLan, rank: number, options: Options = {}) {
  const {
    database,
    dials = [],
    disk = {},
    gameVersion = 1,
    keyPair,
    peerId = peerIdOf(rank),
    tap = null,
    ...settings
  } = options
  const places = Stream.repeat(Stream.fromIterable(dials), Schedule.spaced(1_000))
  const discovery = Layer.effect(Discovery, Effect.map(Discovery, (service) => ({ ...service, places })))
  const context = yield* Layer.build(lan.links.pipe(
    Layer.provideMerge(Layer.merge(Layer.provide(discovery, lan.discovery), lan.heartbeats)),
    Layer.provide(TrustedKeysStored.layerOf(database ? TrustedKeysStored.make(database) : Effect.succeed(null))),
    Layer.provideMerge(Layer.mergeAll(
      Layer.fresh(MessageQueuesBounded.layer),
      Layer.succeed(MessageTap, tap),
      Layer.succeed(NodeIdentity, {
        ...NodeIdentityFixed.make({ peerId, keyPair }),
        pinnedBefore: disk.pinned,
        pin: (keys) => Effect.sync(() => void (disk.pinned = keys))
      }),
      ClusterConfig.layer({ invitation, ...settings }),
      Application.layer({ name: "none", version: gameVersion })
    ))
  ))
  const links = Context.get(context, PeerLinks)
  const queues = Context.get(context, MessageQueues)
  return {
    peerId,
    links,
    heartbeats: Context.get(context, BeatChannel),
    discovery: Context.get(context, Discovery),
    peerIds: Effect.map(links.peers, (peers) => peers.map((peer) => peer.peerId).sort()),
    /** The messages that have arrived since the last call. */
    received: <C extends Conversation>(conversation: C) =>
      Effect.map(queues.drain(conversation), (all) => all.map(({ message }) => message))
  }
})

export type LinksNode = Effect.Effect.Success<ReturnType<typeof linksNode>>

/** Nodes 1 and 2, linked. */
export const pair = (lan: VirtualLan): Effect.Effect<readonly [LinksNode, LinksNode], never, Scope.Scope> =>
  Effect.zipLeft(Effect.all([linksNode(lan, 1), linksNode(lan, 2)]), Effect.sleep(100))

/** Records everything that is sent on the LAN from now on. */
export const capture = ({ network }: VirtualLan) => {
  const sent: Array<{ readonly kind: string; readonly from: PeerId; readonly bytes: Buffer }> = []
  network.onSend = (kind, from, _to, bytes) => {
    sent.push({ kind, from, bytes: Buffer.from(bytes) })
    return () => {}
  }
  return sent
}
