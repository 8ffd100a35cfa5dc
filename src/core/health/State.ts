/**
 * Failure detection as data: what a node knows of the peers that it is linked with, what can happen to it, and what it
 * wants done.
 *
 * A peer is suspected when nothing came from it for `suspectAfterMs`, or when it tells for twice as long that it hears
 * nothing: then nothing else that this node sends gets there, and no stream either way. One that stays so for
 * `abandonAfterMs` loses its link. False alarms make that time longer (`Patience`).
 *
 * All times are of this node's own running time, in milliseconds (`RunningTime`): nobody is suspected for what it missed
 * itself.
 */
import type { Beat } from "../../protocol/Beat.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import type { ReignRef } from "../../protocol/Reign.ts"
import { mostMs, type Patience } from "./Patience.ts"

export interface Options {
  /** How often linked nodes beat. */
  readonly beatEveryMs: number
  /** A peer that was not heard for so long is suspected to be dead, unless there were false alarms. */
  readonly suspectAfterMs: number
  /** A peer that was suspected for so long is disconnected. */
  readonly abandonAfterMs: number
  /** Whoever lacks events of its host, and has got none for so long, is stalled. */
  readonly stalledAfterMs: number
}

/** The other side of a link, as far as it matters here. `via`: the peers that carry the link. */
export interface Linked {
  readonly peerId: PeerId
  readonly via: ReadonlyArray<PeerId>
}

/** What is known of a peer whose link is up. */
export interface Watched<P extends Linked> {
  peer: P
  heardAt: number
  readonly patience: Patience
  suspect: boolean
  /** Since when, while it is suspected. */
  suspectAt: number
  /** When each of the last beats was sent, by number modulo `rememberedBeats`. */
  readonly sentAt: Array<number>
  heardNumber: number
  heardNumberAt: number
  /** The last number too far behind that to be of a late beat; 0: none since. */
  behind: number
  /** The newest of this node's beats that the peer says it has heard. */
  echoed: number
  /** When that last rose. */
  echoedAt: number
  /** The peer's newest beat that came as a datagram. */
  direct: number
  /** When it was last to be dialled, being linked by way of others. */
  dialledAt: number
  /** The newest of this node's beats that the peer says has come as a datagram. */
  passed: number
  /** How many of the peer's beats in a row echoed nothing new. */
  unechoing: number
  /** Smoothed round trip, or null before the first measure. */
  rttMs: number | null
  /** The reign that the peer last said it had accepted. */
  reign: ReignRef | null
  /** How many events the peer's logs hold. */
  held: number
  /** How many events it lacks of its host's, where it says that it is stalled. */
  eventsBehind: number | null
  /** It has said that it is about to end. */
  leaving: boolean
  /** Whether its last beat said that it rests; and since which of this node's beats those to it say so, if they do (`Resting`). */
  rests: boolean
  offeredSince: number | null
  /** How many bytes have come by its link, and when the last of them, or since when that matters. */
  streamed: number
  streamedAt: number
}

/** Steps change it in place: beats are many, and peers may be. */
export interface State<P extends Linked> {
  readonly options: Options
  readonly peers: Map<PeerId, Watched<P>>
  /** What this node's beats say. */
  reign: ReignRef | null
  /** How many events this node's logs hold. */
  held: number
  /** When it last got one, or lacked none. */
  fedAt: number
  /** How many it lacks of its host's, where it is stalled. */
  eventsBehind: number | null
  /** It is about to end. */
  leaving: boolean
  /** The number of the last beat, to whomever: so a peer that kept count meanwhile takes none for an older one. */
  sent: number
  /** When it last looked at how long peers have been silent. */
  lookedAt: number
}

/** What is so at a look at all peers. */
export interface Sight {
  readonly now: number
  /** How many events this node's logs hold. */
  readonly held: number
  /** How many bytes have come by the peer's link. */
  readonly streamed: (peer: PeerId) => number
}

/** `now`: never less than in the step before. */
export type Input<P extends Linked> =
  /** A link is up, or another connection of it to the same process. */
  | { readonly _tag: "up"; readonly now: number; readonly peer: P }
  /** `renewed`: the process is the same, and `up` follows at once. */
  | { readonly _tag: "down"; readonly peerId: PeerId; readonly renewed: boolean }
  | {
    readonly _tag: "heard"
    readonly now: number
    readonly from: PeerId
    readonly beat: BeatContent
    readonly way: "datagram" | "link"
  }
  /** It is time to beat, and to look at who has been silent. */
  | ({ readonly _tag: "tick" } & Sight)

/** What a beat says, but for whose it is. */
export type BeatContent = Pick<
  Beat,
  "number" | "echo" | "echoAgeMs" | "passed" | "reign" | "held" | "behind" | "leaving" | "rests"
>

/** To be carried out in order. */
export type Output<P extends Linked> =
  /**
   * `way`: `both` where datagrams may not pass; the link then carries beats before the peer suspects anything. Where a peer
   * takes no datagrams, the link is the way of `datagram` too.
   */
  | {
    readonly _tag: "beat"
    readonly to: P
    readonly beat: BeatContent
    readonly way: "datagram" | "both"
  }
  /** `deafMs`: how long it has told that it hears nothing, if it is suspected for that; else null. */
  | {
    readonly _tag: "suspected"
    readonly peerId: PeerId
    readonly silentMs: number
    readonly deafMs: number | null
  }
  | { readonly _tag: "recovered"; readonly peerId: PeerId }
  /** The peer's accepted reign is another than before, or is to be believed anew. */
  | { readonly _tag: "reported"; readonly peerId: PeerId; readonly reign: ReignRef | null }
  /** A peer, or this node (null), is stalled, so many events behind; or is so no more (null). */
  | { readonly _tag: "stalled"; readonly peerId: PeerId | null; readonly behind: number | null }
  /** The peer is about to end. */
  | { readonly _tag: "leaving"; readonly peerId: PeerId }
  /** The peer is to be told over its link that this node is here, so that there is something to come. */
  | { readonly _tag: "here"; readonly peerId: PeerId }
  /**
   * There was a cut, or nothing comes by its link: the peer's stream may wait for its next retransmission for long. Or others
   * carry its link, and there is a direct one to be had.
   */
  | { readonly _tag: "renew"; readonly peerId: PeerId }
  /** Suspected for too long, or heard while nothing comes by its link: that is to be closed. */
  | { readonly _tag: "abandon"; readonly peerId: PeerId }
  /** When the next tick is due. */
  | { readonly _tag: "wake"; readonly afterMs: number }

/** Beats of which the sending time is remembered, for the round trip. */
export const rememberedBeats = 64

export const initial = <P extends Linked>(options: Options, reign: ReignRef | null): State<P> => ({
  options,
  peers: new Map(),
  reign,
  held: 0,
  fedAt: -Infinity,
  eventsBehind: null,
  leaving: false,
  sent: 0,
  lookedAt: -Infinity
})

/** How much longer than its silence a peer's deafness is borne: its echo takes a beat there and one back. */
export const deafFactor = 2

/** Both have said that they need few beats of each other: silence says nothing meanwhile. */
export const isAtRest = <P extends Linked>({ offeredSince, rests }: Watched<P>): boolean =>
  rests && offeredSince !== null

export const isSilent = <P extends Linked>({ heardAt, patience }: Watched<P>, now: number): boolean =>
  now - heardAt >= patience.ms

/** Whether the peer has told for too long that it hears nothing. */
export const isDeaf = <P extends Linked>({ echoedAt, patience }: Watched<P>, now: number): boolean =>
  now - echoedAt >= patience.ms * deafFactor

/** What does not hold that must hold after every step; empty where all is well. */
export const invariants = <P extends Linked>(state: State<P>): ReadonlyArray<string> => {
  const { eventsBehind, fedAt, lookedAt, options: { stalledAfterMs, suspectAfterMs }, peers } = state
  const broken: Array<string> = []
  if (eventsBehind !== null && (eventsBehind <= 0 || lookedAt - fedAt < stalledAfterMs)) {
    broken.push("this node is stalled only where it lacks events, and has got none for long")
  }
  for (const [id, entry] of peers) {
    const must = (holds: boolean, what: string): unknown => holds || broken.push(`${id} ${what}`)
    const { echoed, echoedAt, heardAt, heardNumber, patience, peer, rttMs, sentAt, suspect, suspectAt } = entry
    must(peer.peerId === id, "is known by its id")
    must(sentAt.length <= rememberedBeats, "has no more beats remembered than are of use")
    must(heardNumber >= 0 && echoed >= 0, "counts beats up from 0, and so does this node")
    must(echoedAt <= heardAt, "echoes only by what is heard of it")
    must(rttMs === null || (rttMs >= 0 && rttMs < Infinity), "is as far away as a time says")
    must(patience.ms >= suspectAfterMs && patience.ms <= mostMs(suspectAfterMs), "is borne with within bounds")
    if (suspect) {
      must(suspectAt <= lookedAt, "is suspected by a look")
      must(suspectAt - echoedAt >= suspectAfterMs, "is suspected for its own silence")
    } else {must(
        !isSilent(entry, lookedAt) && !isDeaf(entry, lookedAt),
        "is suspected once it was silent or deaf for too long"
      )}
  }
  return broken
}
