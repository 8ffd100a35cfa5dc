/**
 * Keeps each peer's sleeping rooms equal to its host's.
 *
 * A sync compares only the rooms that are awake. So the host ignores a peer's answer until it has fetched the sleeping
 * rooms that are newer there, and has sent those that are newer here. Whatever a sync or a quorum guarantees of a
 * follower's logs then holds for its sleeping rooms too. From then on, the host sends each file that it stores.
 */
import { Effect, FiberId } from "effect"
import type { PeerId, RoomId } from "../../protocol/Ids.ts"
import type { SyncAnswer } from "../../protocol/Replication.ts"
import type { Hosting } from "../ticking/Hosting.ts"
import { Exchange, loop } from "./Exchange.ts"
import type { Parts } from "./Parts.ts"

export type Copying = ReturnType<typeof make>

/** `ended` records the end of a room that a peer reports. */
export const make = (parts: Parts, ended: (head: typeof SyncAnswer.Type["heads"][number]) => void) => {
  const { context, run, stored: { index }, syncing } = parts
  const exchanges = new Map<PeerId, Exchange>()
  const all = (hosting: Hosting | null): ReadonlyArray<Exchange> =>
    [...exchanges.values()].filter((one) => one.hosting === hosting)
  const of = (hosting: Hosting, peer: PeerId): Exchange | undefined => all(hosting).find((one) => one.peer === peer)

  const gone = (peer: PeerId): void => {
    exchanges.get(peer)?.fiber?.unsafeInterruptAsFork(FiberId.none)
    exchanges.delete(peer)
  }

  const fetched = (source: Exchange, room: RoomId): Effect.Effect<unknown> => {
    const { hosting } = source
    const others = all(hosting).filter((one) => one !== source)
    for (const other of others) other.owe(room)
    // Answers that have counted may list an older copy as awake.
    const outdated = hosting.hasBegun ? [] : others.filter(({ isAdmitted }) => isAdmitted)
    for (const other of outdated) other.isAdmitted = false
    return Effect.forEach(outdated, ({ peer }) => syncing.step(hosting, { _tag: "unusable", from: peer }))
  }

  const begin = (hosting: Hosting, peer: PeerId): Exchange => {
    for (const old of exchanges.values()) if (old.hosting !== hosting) gone(old.peer)
    const exchange = new Exchange(parts, hosting, peer, fetched)
    exchanges.set(peer, exchange)
    exchange.fiber = run(loop(exchange))
    return exchange
  }

  return {
    gone,
    admits: (hosting: Hosting, peer: PeerId, { heads, sleeps }: typeof SyncAnswer.Type): boolean => {
      for (const head of heads) if (head.ended === true) ended(head)
      if (sleeps !== true) return true
      const exchange = of(hosting, peer) ?? begin(hosting, peer)
      for (const { ended, room } of exchange.hasFetched ? heads : []) {
        if (ended === true || context.store.get(room) !== undefined || index.get(room) === undefined) continue
        if (!exchange.offered.has(room)) exchange.owe(room)
        exchange.offered.add(room)
      }
      return exchange.isAdmitted ||= exchange.isInStep
    },
    /** The host has stored a newer file of the room. */
    changed: (room: RoomId): void => all(context.hosting).forEach((exchange) => exchange.owe(room)),
    /** A file has turned out to be damaged, and a peer may have it. */
    compareAgain: (): void => {
      for (const exchange of all(context.hosting)) {
        exchange.hasFetched = false
        exchange.work.unsafeOpen()
      }
    },
    owes: (hosting: Hosting, peer: PeerId): boolean => of(hosting, peer)?.isInStep === false,
    /** Whether every follower stores sleeping rooms. */
    isShared: (hosting: Hosting): boolean =>
      [...hosting.followers.peers].every((peer) => exchanges.get(peer)?.hosting === hosting),
    /** Whether a peer may have a newer file than the host. After a sync with a quorum, none that was acknowledged. */
    isBehind: (hosting: Hosting): boolean =>
      !context.config.quorum && all(hosting).some(({ hasFetched }) => !hasFetched)
  }
}
