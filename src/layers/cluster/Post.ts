/** How the synchronous parts of a runner or gateway reach their peers, and know who is there. */
import { Effect } from "effect"
import type { PeerId } from "../../protocol/Ids.ts"
import type { InputMessage } from "../../protocol/Input.ts"
import type { ShardMessage } from "../../protocol/Shards.ts"
import { FailureDetector } from "../../services/FailureDetector.ts"
import { PeerLinks } from "../../services/PeerLinks.ts"
import { queued } from "../queues/HandleEach.ts"
import { KnownRegistry } from "./KnownRegistry.ts"

const waitingMax = 65_536

export type Post = Effect.Effect.Success<typeof make>

export const make = Effect.gen(function*() {
  const links = yield* PeerLinks
  const detector = yield* FailureDetector
  const known = yield* KnownRegistry
  const clock = yield* Effect.clock
  const run = yield* queued("what is said of shards", waitingMax)
  const health = new Map<PeerId, "up" | "suspect">()
  /** The version of the registry that each peer has, as far as its present link tells. */
  const versions = new Map<PeerId, number>()

  return {
    health: health as ReadonlyMap<PeerId, "up" | "suspect">,
    versions,
    /** Monotonic. */
    nowMs: () => Number(clock.unsafeCurrentTimeNanos()) / 1e6,
    /** In order with all that is sent. It must not take long. */
    run,
    /** Lost where there is no link. */
    send: (to: PeerId, message: ShardMessage): void => run(links.send(to, "shards", message)),
    sendInput: (to: PeerId, message: InputMessage): void => run(links.send(to, "input", message)),
    /** Sends the registry to all who lack it. */
    spread: (): void => {
      const { now: registry } = known
      const behind = [...health.keys()].filter((peer) => (versions.get(peer) ?? 0) < registry.version)
      for (const peer of behind) versions.set(peer, registry.version)
      if (behind.length > 0) run(links.broadcast(behind, "shards", known.message))
    },
    /** Keeps `health` up to date from now on. `isFresh`: the peer has a new link, and what was on its way may be lost. */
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
