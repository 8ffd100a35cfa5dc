/** The rules of a private cluster's mesh: which key a node must have for its id, and which keys are admitted. */
import { Effect, Encoding, Option, Stream } from "effect"
import { setBounded } from "../../../core/data/BoundedMap.ts"
import { NoiseHandshake } from "../../../core/network/noise/Handshake.ts"
import { idOfKey, isKeyed } from "../../../core/network/noise/KeyedId.ts"
import { type KeyPair, keyPairOf } from "../../../core/network/noise/KeyPair.ts"
import type { Introduction } from "../../../protocol/Handshake.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import * as Invitation from "../../../protocol/Invitation.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { SecureRandom } from "../../../services/network/SecureRandom.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import type { Admission, Gate, Links, TurnedAway } from "../../../services/PeerLinks.ts"
import { Subscribers } from "../queues/Subscribers.ts"
import type { Link } from "./Link.ts"
import type { Refusal, Role } from "./LinkProtocol.ts"
import { isNotAdmitted, notAdmitted } from "./NotAdmitted.ts"

/** It names no protocol version, so that nodes of different versions can still explain the mismatch to each other. */
const prologue = new TextEncoder().encode("hostless link")
/** The number of ids whose first key is remembered. They fit in an identity file. */
const pinsMax = 256

/** The public key that the other end of a link has proved, in hex. */
export const keyOf = (link: Link): string => Encoding.encodeHex(link.session!.remoteKey)

export class Privacy {
  private gate: Gate = () => null
  private readonly turnedAway = new Subscribers<TurnedAway>("refusals", 64, "sliding")
  private readonly key: string

  constructor(
    private readonly self: PeerId,
    private readonly keyPair: KeyPair,
    private readonly psk: Uint8Array,
    private readonly randomBytes: (length: number) => Uint8Array,
    /** The first key seen for each id that is not the hash of a key, least recently seen first. */
    private readonly pins: Map<PeerId, string>,
    /** Called when `pins` has gained an id. */
    private readonly pinned: () => void
  ) {
    this.key = Encoding.encodeHex(keyPair.publicKey)
  }

  handshake(role: Role): NoiseHandshake {
    const { keyPair, psk, randomBytes } = this
    return new NoiseHandshake({ isInitiator: role === "dialer", keyPair, prologue, psk, randomBytes })
  }

  judgeKey(link: Link): Refusal | null {
    const key = keyOf(link)
    const reason = key === this.key ? null : this.gate({ key })
    return reason === null ? null : { reason, detail: notAdmitted[reason] }
  }

  /** Returns the reason to refuse the node that introduced itself on this link, or null. */
  judge(link: Link, { name, peerId }: Introduction): Refusal | null {
    const key = keyOf(link)
    const isOwner = isKeyed(peerId)
      ? idOfKey(link.session!.remoteKey) === peerId
      : (peerId === this.self ? this.key : this.pins.get(peerId) ?? key) === key
    if (!isOwner) {
      const detail = `the id ${peerId} belongs to another key; start ${name} with a new data directory`
      return { reason: "key", detail }
    }
    const refusal = this.judgeKey(link)
    if (refusal === null && !isKeyed(peerId)) this.pin(peerId, key)
    return refusal
  }

  /** Takes a refusal that a peer has sent. */
  refusedBy(link: Link, { reason }: Refusal): void {
    if (isNotAdmitted(reason)) this.turnedAway.publish({ key: keyOf(link), reason })
  }

  /** `expel` refuses a link that is up. */
  admission(links: ReadonlyMap<PeerId, Link>, expel: (link: Link, refusal: Refusal) => void): Admission {
    return {
      key: this.key,
      guard: (gate) =>
        Effect.sync(() => {
          this.gate = gate
          for (const link of Array.from(links.values())) {
            const refusal = link.phase === "up" ? this.judge(link, link.handshake.other!) : null
            if (refusal !== null) expel(link, refusal)
          }
        }),
      watchTurnedAway: (observer) => this.turnedAway.watch(() => [], observer)
    }
  }

  private pin(peerId: PeerId, key: string): void {
    const wasKnown = this.pins.has(peerId)
    setBounded(this.pins, peerId, key, pinsMax)
    if (!wasKnown) this.pinned()
  }
}

/** How long a guest looks for its cluster before it warns. Every node announces itself twice within this time. */
const searchMs = 5_000

/** Logs a warning unless a link has come up by then. Announcements and handshakes give a stranger no hint to report. */
export const warnIfNobodyFound = (links: Links): Effect.Effect<void> =>
  Effect.timeoutOption(Stream.runHead(links.changes), searchMs).pipe(
    Effect.zip(links.routes),
    // A node with WebRTC logs a diagnosis instead.
    Effect.flatMap(([found, routes]) =>
      Option.isSome(found) || routes !== null ? Effect.void : Effect.logWarning(
        "No node with this invitation has answered yet, so this node keeps waiting. Check that the game is running, that "
          + "this is its current invitation, and that both nodes use the same game, cluster name and transport. "
          + "If it is on another network, give its address with --peer."
      )
    )
  )

/** Undefined in an open cluster. */
export const make = Effect.fnUntraced(function*(
  fork: (effect: Effect.Effect<void>) => void
): Effect.fn.Return<Privacy | undefined, never, ClusterConfig | NodeIdentity> {
  const { invitation } = yield* ClusterConfig
  if (invitation === undefined) return undefined
  const { keyPair, peerId, pinnedBefore, pin } = yield* NodeIdentity
  const { links, topic } = Invitation.keysOf(invitation)
  const own = keyPair ?? keyPairOf(Invitation.deriveKey(links, `node key ${peerId}`))
  const pins = new Map(pinnedBefore?.topic === topic ? pinnedBefore.keys : [])
  const store = Effect.suspend(() => pin?.({ topic, keys: [...pins] }) ?? Effect.void).pipe(
    Effect.catchAll(({ detail }) => Effect.logWarning(detail))
  )
  return new Privacy(peerId, own, links, yield* SecureRandom, pins, () => fork(store))
})
