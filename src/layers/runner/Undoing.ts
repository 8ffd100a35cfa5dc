/**
 * Follows this runner's `undoVersion`. An undo begins when the version's last runner has gone. If that version joins again,
 * it is a new deploy, unless a runner that joins after it asks for the undo too.
 */
import { Effect } from "effect"
import type { PeerId } from "../../protocol/Ids.ts"
import type { Registry } from "../../protocol/Registry.ts"
import { type LinkChange, PeerLinks } from "../../services/PeerLinks.ts"
import { KnownRegistry } from "../cluster/KnownRegistry.ts"
import { versionOf } from "../cluster/Ring.ts"
import { inline } from "../queues/Subscribers.ts"
import type { RunnerContext } from "./RunnerContext.ts"

type Stage = "waiting" | "begun" | "over"

export const make = Effect.fnUntraced(function*({ game, membership, undoVersion = 0 }: RunnerContext) {
  const [known, links] = [yield* KnownRegistry, yield* PeerLinks]
  const isCovered = (version: number): boolean => version > game.version && version <= undoVersion
  /** The linked peers that ask for this undo. */
  const asking = new Set<PeerId>()
  let stage: Stage = undoVersion > 0 ? "waiting" : "over"
  /** The number of the last member that has joined with such a version. */
  let latest = 0

  const follow = ({ members }: Registry): void => {
    const running = members.filter(({ group }) => isCovered(versionOf(group)))
    latest = Math.max(latest, ...running.map(({ number }) => number))
    const isAsked = stage === "waiting" || members.some(({ number, peerId }) => number > latest && asking.has(peerId))
    if (stage === "begun" && running.length > 0) stage = "over"
    if (isAsked && running.length === 0 && membership.me !== undefined) stage = "begun"
  }
  if (undoVersion > 0) {
    known.watch(follow)
    follow(known.now)
    yield* links.watch(inline((change: LinkChange) => {
      if (change._tag === "down") asking.delete(change.peerId)
      else if (change._tag === "up" && change.peer.undoes === undoVersion) asking.add(change.peer.peerId)
      follow(known.now)
    }))
  }

  return { undo: (): Stage => stage, isWithdrawn: (version: number): boolean => stage !== "over" && isCovered(version) }
})
