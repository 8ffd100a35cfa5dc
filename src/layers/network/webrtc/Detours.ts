/**
 * The routes around a missing direct connection: through another player, and through `hostless meet`. A player forwards
 * only from one direct connection to another, keeps no state for it, and cannot read the packets. Unlike on a relayed
 * link, heartbeats stay on the lossy channel, and the link outlives the player who forwards.
 */
import { SourceBuckets } from "../../../core/network/admission/SourceBuckets.ts"
import { encode, type Packet, PacketKind } from "../../../core/network/routes/Packets.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import { Forwarded } from "../../../protocol/Meeting.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import type { MeetingService } from "../../../services/network/Meeting.ts"
import type { RtcConnection } from "./RtcConnection.ts"

/** The rate limit on the bytes that are forwarded for one neighbour. */
const forwardedBytesPerSecond = 2 * 1024 * 1024

const readForwarded = bodyReader(Forwarded)

const wrapped = (kind: PacketKind, endpoint: string, sealed: Uint8Array): Uint8Array =>
  encode({ kind, number: 0, received: 0, payload: encodeBody([endpoint, sealed], "msgpack") })

export interface DetourOwner {
  readonly meeting: MeetingService
  readonly nowMs: () => number
  /** The endpoints to which this node has a session. */
  readonly remotes: () => Iterable<string>
  /** The direct connection to an endpoint, if that is its route. */
  readonly directTo: (endpoint: string) => RtcConnection | undefined
  readonly deliver: (from: string, through: string, sealed: Uint8Array) => void
}

/** A detour is named by the endpoint of its player, or the URL of its server. */
export class Detours {
  private readonly allowances = new SourceBuckets(forwardedBytesPerSecond, 2 * forwardedBytesPerSecond)

  constructor(private readonly owner: DetourOwner) {}

  /** The detours that may lead to an endpoint. */
  to(remote: string): ReadonlyMap<string, "player" | "meet"> {
    const { directTo, meeting, remotes } = this.owner
    const detours = new Map<string, "player" | "meet">()
    const lightClients = meeting.presence.lightClients()
    // Light clients do not link with each other.
    const useless = lightClients.includes(remote) ? lightClients : [remote]
    for (const other of remotes()) {
      if (!useless.includes(other) && directTo(other) !== undefined) detours.set(other, "player")
    }
    for (const { url } of meeting.relays()) {
      if (meeting.frames?.quota(url)?.state === "available") detours.set(url, "meet")
    }
    return detours
  }

  send(through: string, to: string, sealed: Uint8Array, isReliable: boolean): void {
    const player = this.owner.directTo(through)
    if (player === undefined) this.owner.meeting.frames?.send(through, to, sealed)
    else player.path.send(wrapped(PacketKind.forward, to, sealed), isReliable)
  }

  /** Leaves a packet to be sent if the page closes. Null withdraws it. */
  will(through: string, to: string, name: string, sealed: Uint8Array | null): void {
    const player = this.owner.directTo(through)
    if (player === undefined) this.owner.meeting.frames?.will(through, to, name, sealed)
    else player.control({ _tag: "will", name, bytes: sealed && wrapped(PacketKind.forward, to, sealed) })
  }

  /** Handles a `forward` or `forwarded` packet from a neighbour. */
  receive(neighbour: string, { kind, payload }: Packet, isReliable: boolean): void {
    const { deliver, directTo, nowMs } = this.owner
    const message = readForwarded(payload)
    if (message === null) return
    const [endpoint, sealed] = message
    if (kind === PacketKind.forwarded) return deliver(endpoint, neighbour, sealed)
    if (directTo(neighbour) === undefined || !this.allowances.take(neighbour, payload.length, nowMs())) return
    directTo(endpoint)?.path.send(wrapped(PacketKind.forwarded, neighbour, sealed), isReliable)
  }
}
