/** The parts of an initialised node: links over the workbench's network, a Raft log and a store. */
import { Context, Effect, Layer, Stream } from "effect"
import * as KeyValueRaft from "../../src/layers/consensus/raft/KeyValueRaft.ts"
import * as RaftStorageMemory from "../../src/layers/consensus/raft/RaftStorageMemory.ts"
import * as NodeIdentityFixed from "../../src/layers/network/identity/NodeIdentityFixed.ts"
import * as MessageQueuesBounded from "../../src/layers/network/queues/MessageQueuesBounded.ts"
import { KeyValue } from "../../src/services/consensus/KeyValue.ts"
import { RaftLog } from "../../src/services/consensus/RaftLog.ts"
import { MaelstromNetwork, type MaelstromNetworkService } from "./MaelstromNetwork.ts"
import * as PeerLinksMaelstrom from "./PeerLinksMaelstrom.ts"
import { peerIdOf } from "./PeerNames.ts"

export interface Options {
  /** The Raft tick interval. A follower's election timeout is 10 to 20 ticks. */
  readonly tickMs: number
  /** How long a request waits for its answer. */
  readonly timeoutMs: number
}

/**
 * - `tickMs`: an election takes two round trips, and this leaves time for one at latencies of about 100 ms.
 * - `timeoutMs`: the workbench's clients wait for a second, and an error reply is more informative than none.
 */
export const defaults: Options = { tickMs: 50, timeoutMs: 900 }

/** A request with no reply is resent after this many ticks, because the network may drop it. */
const resendTicks = 10

/**
 * This node's replica of the store, which runs until the scope closes. It is in memory only, so a restarted node needs
 * a new identity.
 */
export const start = Effect.fnUntraced(function*(network: MaelstromNetworkService, { tickMs, timeoutMs }: Options) {
  const voters = network.nodes.map(peerIdOf)
  const names = new Map(network.nodes.map((name) => [peerIdOf(name), name]))
  const context = yield* Layer.build(
    KeyValueRaft.layer({ voters, tickMs, timeoutTicks: Math.ceil(timeoutMs / tickMs), resendTicks }).pipe(
      Layer.provide(PeerLinksMaelstrom.layer),
      Layer.provide(Layer.mergeAll(
        MessageQueuesBounded.layer,
        NodeIdentityFixed.layer({ peerId: peerIdOf(network.self), name: network.self }),
        RaftStorageMemory.layer,
        Layer.succeed(MaelstromNetwork, network)
      ))
    )
  )
  yield* Effect.forkScoped(Stream.runForEach(
    Context.get(context, RaftLog).changes,
    ({ leader, term }) =>
      Effect.logInfo("leadership", { term, leader: leader === null ? "none" : names.get(leader) ?? leader })
  ))
  return Context.get(context, KeyValue)
})
