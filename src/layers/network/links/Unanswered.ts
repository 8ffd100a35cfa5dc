/** Tracks nodes that announce themselves but do not answer dials. Each is logged once, and listed until it answers. */
import { Effect } from "effect"
import * as Advice from "../../../core/diagnosis/Advice.ts"
import type { Unanswered } from "../../../protocol/Discovery.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { Place } from "../../../services/Discovery.ts"
import * as Networks from "../sockets/Networks.ts"

/**
 * A node that is still announcing this long after dials began to fail is probably behind a firewall. A busy node can
 * take a few seconds.
 */
const unansweredMs = 5_000
/**
 * The longer limit for a node that accepts connections but sends nothing. It is overloaded, or the network passes only
 * small packets.
 */
const unspokenMs = 30_000
/** A node is listed only if its last announcement is at most this old. */
const announcedMs = 5_000
/** The maximum number of unanswered nodes that are logged. */
const loggedMax = 256

/** The state of an address that is being dialled. */
export interface Dialled {
  readonly place: Place
  /** The node announced at this address, if any. */
  readonly expected: PeerId | null
  readonly name: string
  heardAtNanos: bigint
  /** When the current run of failed dials began, or null. */
  failingSinceNanos: bigint | null
  /** Whether the last dial at least connected, or this node was stalled and cannot tell. */
  isReached: boolean
}

/** `reaches` says whether a peer has any link, direct or relayed. `here` is where this node accepts links. */
export const make = (
  dialled: () => Iterable<Dialled>,
  { here, nowNanos, reaches }: {
    readonly here: Place
    readonly nowNanos: () => bigint
    readonly reaches: (peerId: PeerId) => boolean
  }
) => {
  const logged = new Set<PeerId>()
  const found = (
    { expected, failingSinceNanos, heardAtNanos, isReached, name, place: { address } }: Dialled
  ): Unanswered | null =>
    expected === null || failingSinceNanos === null || reaches(expected)
      || heardAtNanos - failingSinceNanos < BigInt(isReached ? unspokenMs : unansweredMs) * 1_000_000n
      || nowNanos() - heardAtNanos > BigInt(announcedMs) * 1_000_000n
      ? null
      : {
        name,
        address,
        here: Networks.withPort(Networks.addressTowards(here.address, address), here.port),
        connects: isReached
      }
  return {
    all: (): ReadonlyArray<Unanswered> => Array.from(dialled(), found).filter((one) => one !== null),
    /** Records a failed dial. `isReached` says whether it connected before failing. */
    failed: (target: Dialled, beganAtNanos: bigint, isReached: boolean): Effect.Effect<void> =>
      Effect.suspend(() => {
        // The peer is linked through another connection, so this failure means nothing.
        if (target.expected !== null && reaches(target.expected)) return Effect.void
        target.failingSinceNanos ??= beganAtNanos
        target.isReached = isReached
        const one = found(target)
        if (one === null || logged.has(target.expected!) || logged.size >= loggedMax) return Effect.void
        logged.add(target.expected!)
        return Effect.logWarning(Advice.ofUnanswered(one))
      }),
    answered: (peerId: PeerId): void => {
      logged.delete(peerId)
      for (const target of dialled()) if (target.expected === peerId) target.failingSinceNanos = null
    }
  }
}
