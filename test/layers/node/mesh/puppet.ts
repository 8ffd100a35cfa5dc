/**
 * A test-controlled member of a virtual LAN. It links and sends heartbeats like a node, but sends other messages only
 * on request.
 */
import { Context, Effect, Layer, type Scope } from "effect"
import type { AnyGame } from "../../../../src/games/Game.ts"
import * as FailureDetectorBeats from "../../../../src/layers/network/health/FailureDetectorBeats.ts"
import * as StallsWatch from "../../../../src/layers/network/health/StallsWatch.ts"
import * as NodeIdentityFixed from "../../../../src/layers/network/identity/NodeIdentityFixed.ts"
import * as MessageQueuesBounded from "../../../../src/layers/network/queues/MessageQueuesBounded.ts"
import type { VirtualLan } from "../../../../src/layers/node/virtual/VirtualLan.ts"
import type { MessageOf } from "../../../../src/protocol/Conversation.ts"
import type { PeerId } from "../../../../src/protocol/Ids.ts"
import type { ReignRef } from "../../../../src/protocol/Reign.ts"
import { CurrentGame } from "../../../../src/services/host/CurrentGame.ts"
import { MessageQueues } from "../../../../src/services/MessageQueues.ts"
import { FailureDetector } from "../../../../src/services/network/FailureDetector.ts"
import { ClusterConfig, type ClusterSettings } from "../../../../src/services/node/ClusterConfig.ts"
import { PeerLinks } from "../../../../src/services/PeerLinks.ts"
import { idOf } from "./cluster.ts"
import { tallyOf } from "./tally.ts"

const heardConversations = ["bully", "sync", "progress", "replication", "input"] as const
type Heard = (typeof heardConversations)[number]

export interface Puppet {
  readonly peerId: PeerId
  /** Every message it has received, in order, by conversation. */
  readonly heard: { readonly [C in Heard]: Array<MessageOf<C>> }
  readonly say: <C extends Heard>(to: number, conversation: C, message: MessageOf<C>) => Effect.Effect<boolean>
  /** The content of its heartbeats. */
  readonly follow: (reign: ReignRef | null) => Effect.Effect<void>
}

/** The received messages of one type. */
export const ofKind = <M extends { readonly _tag: string }, T extends M["_tag"]>(
  messages: ReadonlyArray<M>,
  tag: T
): ReadonlyArray<Extract<M, { readonly _tag: T }>> =>
  messages.filter((message): message is Extract<M, { readonly _tag: T }> => message._tag === tag)

export const make = (
  lan: VirtualLan,
  n: number,
  game: AnyGame = tallyOf(),
  settings: Partial<ClusterSettings> = {}
): Effect.Effect<Puppet, never, Scope.Scope> =>
  Effect.gen(function*() {
    const peerId = idOf(n)
    const layer = FailureDetectorBeats.layer.pipe(
      Layer.provideMerge(StallsWatch.layer),
      Layer.provideMerge(lan.links),
      Layer.provideMerge(lan.discovery),
      Layer.provideMerge(lan.heartbeats),
      Layer.provideMerge(MessageQueuesBounded.layer),
      Layer.provideMerge(NodeIdentityFixed.layer({ peerId })),
      Layer.provideMerge(ClusterConfig.layer(settings)),
      Layer.provideMerge(CurrentGame.layer(game))
    )
    const context = yield* Layer.build(layer)
    const links = Context.get(context, PeerLinks)
    const queues = Context.get(context, MessageQueues)
    const heard: Puppet["heard"] = { bully: [], sync: [], progress: [], replication: [], input: [] }
    for (const conversation of heardConversations) {
      yield* Effect.forkScoped(Effect.forever(Effect.flatMap(
        queues.take(conversation),
        (envelopes) =>
          Effect.sync(() => {
            for (const { message } of envelopes) (heard[conversation] as Array<typeof message>).push(message)
          })
      )))
    }
    return {
      peerId,
      heard,
      say: (to, conversation, message) => links.send(idOf(to), conversation, message),
      follow: Context.get(context, FailureDetector).tellReign
    }
  })
