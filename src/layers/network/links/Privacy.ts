/** The rules of an encrypted mesh: which key a node must have for its id, and which keys are admitted. */
import { Effect, Encoding, Option, Stream } from "effect"
import { setBounded } from "../../../core/data/BoundedMap.ts"
import { NoiseHandshake } from "../../../core/network/noise/Handshake.ts"
import { idOfKey, isKeyed } from "../../../core/network/noise/KeyedId.ts"
import { keyBytes, type KeyPair, keyPairOf } from "../../../core/network/noise/KeyPair.ts"
import type { Introduction } from "../../../protocol/Handshake.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import * as Invitation from "../../../protocol/Invitation.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { SecureRandom } from "../../../services/network/SecureRandom.ts"
import { TrustedKeys, type TrustedKeysService } from "../../../services/network/TrustedKeys.ts"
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

/** Stands in for an invitation's pre-shared key. The handshake then proves only each side's own key, as `Noise_XX` does. */
const noSecret = new Uint8Array(keyBytes)

const unregistered: Readonly<Record<"pending" | "stranger", Refusal>> = {
  pending: { reason: "later", detail: "the key has not been looked up in the database yet" },
  stranger: {
    reason: "key",
    detail:
      "the two processes use different databases, as on a restored copy; to link them, give both the same --storage"
  }
}

/** The public key that the other end of a link has proved, in hex. */
export const keyOf = (link: Link): string => Encoding.encodeHex(link.session!.remoteKey)

export class Privacy {
  private gate: Gate = () => null
  private readonly turnedAway = new Subscribers<TurnedAway>("refusals", 64, "sliding")
  private readonly key: string

  constructor(
    private readonly self: PeerId,
    private readonly keyPair: KeyPair,
    /** The invitation's pre-shared key. It is null only if there are `trusted` keys. */
    private psk: Uint8Array | null,
    private readonly trusted: TrustedKeysService | null,
    private readonly randomBytes: (length: number) => Uint8Array,
    /** The first key seen for each id that is not the hash of a key, least recently seen first. */
    private readonly pins: Map<PeerId, string>,
    /** Called when `pins` has gained an id. */
    private readonly pinned: () => void
  ) {
    this.key = Encoding.encodeHex(keyPair.publicKey)
  }

  /** A peer that saw this node's key before it is registered would take the node for a stranger. */
  get mayLink(): boolean {
    return this.trusted?.has(this.key) ?? true
  }

  /** Later handshakes need this invitation. Links that are up have keys of their own. */
  moveTo(invitation: Invitation.Invitation): void {
    this.psk = Invitation.keysOf(invitation).links
  }

  handshake(role: Role): NoiseHandshake {
    const { keyPair, randomBytes } = this
    const psk = this.psk ?? noSecret
    return new NoiseHandshake({ isInitiator: role === "dialer", keyPair, prologue, psk, randomBytes })
  }

  judgeKey(link: Link): Refusal | null {
    const key = keyOf(link)
    const reason = key === this.key ? null : this.gate({ key })
    if (reason !== null) return { reason, detail: notAdmitted[reason] }
    return this.psk === null ? this.lookUp(key) : null
  }

  /** Returns the reason to refuse the node that introduced itself on this link, or null. */
  judge(link: Link, { hasDatabase, name, peerId }: Introduction): Refusal | null {
    const key = keyOf(link)
    const isOwner = isKeyed(peerId)
      ? idOfKey(link.session!.remoteKey) === peerId
      : (peerId === this.self ? this.key : this.pins.get(peerId) ?? key) === key
    if (!isOwner) {
      const detail = `the id ${peerId} belongs to another key; start ${name} with a new data directory`
      return { reason: "key", detail }
    }
    // An invitation admits a gateway without a database, but not a server whose settings were copied along with a dump.
    const refusal = this.judgeKey(link) ?? (hasDatabase ? this.lookUp(key) : null)
    if (refusal === null && !isKeyed(peerId)) this.pin(peerId, key)
    return refusal
  }

  /** Takes a refusal that a peer has sent. */
  refusedBy(link: Link, { reason }: Refusal): void {
    if (isNotAdmitted(reason)) this.turnedAway.publish({ key: keyOf(link), reason })
    else if (reason === "key") this.trusted?.recheck()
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

  private lookUp(key: string): Refusal | null {
    const verdict = this.trusted?.judge(key) ?? "trusted"
    return verdict === "trusted" ? null : unregistered[verdict]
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
  const trusted = yield* TrustedKeys
  if (invitation === undefined && trusted === null) return undefined
  const { keyPair, peerId, pinnedBefore, pin } = yield* NodeIdentity
  const randomBytes = yield* SecureRandom
  // A node with trusted keys has registered its key pair.
  if (invitation === undefined) return new Privacy(peerId, keyPair!, null, trusted, randomBytes, new Map(), () => {})
  const { links, topic } = Invitation.keysOf(invitation)
  const own = keyPair ?? keyPairOf(Invitation.deriveKey(links, `node key ${peerId}`))
  const pins = new Map(pinnedBefore?.topic === topic ? pinnedBefore.keys : [])
  const store = Effect.suspend(() => pin?.({ topic, keys: [...pins] }) ?? Effect.void).pipe(
    Effect.catchAll(({ detail }) => Effect.logWarning(detail))
  )
  return new Privacy(peerId, own, links, trusted, randomBytes, pins, () => fork(store))
})
