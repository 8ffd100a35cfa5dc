/** Lets the synchronous parts of a runner or gateway send messages and check their peers' health. */
import { Effect } from "effect"
import type { MessageOf } from "../../../protocol/Conversation.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { InputMessage } from "../../../protocol/Input.ts"
import type { ShardMessage } from "../../../protocol/Shards.ts"
import { FailureDetector } from "../../../services/network/FailureDetector.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { PeerLinks } from "../../../services/PeerLinks.ts"
import * as ClusterActivity from "../../hosting/ClusterActivity.ts"
import { queued } from "../../network/queues/HandleEach.ts"
import { KnownRegistry } from "./KnownRegistry.ts"
import { OwnLink } from "./OwnLink.ts"

const waitingMax = 65_536

export type Post = Effect.Effect.Success<typeof make>

export const make = Effect.gen(function*() {
  const links = yield* PeerLinks
  const detector = yield* FailureDetector
  const known = yield* KnownRegistry
  const ownLink = yield* OwnLink
  const clock = yield* Effect.clock
  const activity = yield* ClusterActivity.service
  known.watch(activity.stir)
  const run = yield* queued("shard message sender", waitingMax)
  const health = new Map<PeerId, "up" | "suspect">()
  /** The registry version that each peer is known to have, reset with each new link. */
  const versions = new Map<PeerId, number>()
  const send = <C extends "shards" | "input">(to: PeerId, conversation: C, message: MessageOf<C>): void => {
    if (run.isIdle()) links.sendNow(to, conversation, message)
    else run(links.send(to, conversation, message))
  }

  return {
    health: health as ReadonlyMap<PeerId, "up" | "suspect">,
    versions,
    activity,
    /** Whether the peer is the runner or gateway in this same process. */
    isOwn: (peer: PeerId): boolean => peer === ownLink?.peer?.peerId,
    /** Monotonic time. */
    nowMs: () => Monotonic.nowMs(clock),
    /** Milliseconds since 1970. */
    wallMs: () => clock.unsafeCurrentTimeMillis(),
    /** Runs a short effect, in order with outgoing messages. */
    run,
    /** The message is dropped if there is no link to the peer. */
    send: (to: PeerId, message: ShardMessage): void => send(to, "shards", message),
    sendInput: (to: PeerId, message: InputMessage): void => send(to, "input", message),
    /** Sends the registry to every peer that has an older one. */
    spread: (): void => {
      const { now: registry } = known
      const behind = [...health.keys()].filter((peer) => (versions.get(peer) ?? 0) < registry.version)
      for (const peer of behind) versions.set(peer, registry.version)
      if (behind.length > 0) run(links.broadcast(behind, "shards", known.message))
    },
    /**
     * Starts tracking `health`. `isFresh` means that the peer has a new link, so messages in flight may have been lost.
     */
    watch: (changed: (peer: PeerId, isFresh: boolean) => void) =>
      detector.watch((change) =>
        Effect.sync(() => {
          const { _tag } = change
          if (_tag === "reported" || _tag === "leaving" || _tag === "stalled") return
          const peer = _tag === "up" ? change.peer.peerId : change.peerId
          if (_tag === "up" || _tag === "down") versions.delete(peer)
          if (_tag !== "down") health.set(peer, _tag === "suspected" ? "suspect" : "up")
          else if (change.reason !== "renewed") health.delete(peer)
          changed(peer, _tag === "up")
        })
      )
  }
})
