/**
 * Decodes heartbeat datagrams on any transport. Anything that is not a heartbeat for this node is counted and dropped.
 * Each datagram ends with a four-byte checksum, because one corrupted sequence number would make all later heartbeats
 * look old. In a private cluster it is encrypted and authenticated instead.
 */
import { Chunk, Effect, Mailbox } from "effect"
import { crc32c } from "../../../core/network/udp/Crc32c.ts"
import { viewOf } from "../../../core/network/udp/Packet.ts"
import { protocolVersion } from "../../../protocol/Discovery.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import { Heartbeat, heartbeatBytesMax } from "../../../protocol/Heartbeat.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import type { HeartbeatSeals } from "../../../services/network/BeatChannel.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"

/** The maximum number of queued heartbeats. Further ones are dropped. */
const waitingMax = 1_024

const readHeartbeat = bodyReader(Heartbeat)

const sumBytes = 4

/** Appends the checksum to a body. */
export const sealed = (body: Uint8Array): Uint8Array => {
  const datagram = new Uint8Array(body.length + sumBytes)
  datagram.set(body)
  viewOf(datagram).setUint32(body.length, crc32c(body, body.length))
  return datagram
}

/** Returns the body, or null if the checksum does not match. */
const opened = (datagram: Uint8Array): Uint8Array | null => {
  const length = datagram.length - sumBytes
  if (length < 0 || viewOf(datagram).getUint32(length) !== crc32c(datagram, length)) return null
  return datagram.subarray(0, length)
}

/** Encodes a heartbeat as a datagram. */
export const encode = (heartbeat: Heartbeat): Uint8Array => sealed(encodeBody(heartbeat, "msgpack"))

export const make = Effect.gen(function*() {
  const { peerId } = yield* NodeIdentity
  const { cluster, invitation } = yield* ClusterConfig
  const inbox = yield* Mailbox.make<Heartbeat>({ capacity: waitingMax, strategy: "dropping" })
  let rejected = 0
  let seals: HeartbeatSeals | null = null

  const privateHeartbeatOf = (datagram: Uint8Array): Heartbeat | null => {
    const proven = seals?.open(datagram) ?? null
    const heartbeat = proven && readHeartbeat(proven.body)
    return heartbeat?.from === proven?.from ? heartbeat : null
  }

  const heartbeatOf = (datagram: Uint8Array): Heartbeat | null => {
    if (invitation !== undefined) return privateHeartbeatOf(datagram)
    if (datagram.length > heartbeatBytesMax) return null
    const body = opened(datagram)
    return body && readHeartbeat(body)
  }

  return {
    protect: (given: HeartbeatSeals): void => {
      seals = given
    },
    /** The datagram for a heartbeat, or null if it cannot be encrypted for that peer. */
    encode: (to: PeerId, heartbeat: Heartbeat): Uint8Array | null =>
      invitation === undefined ? encode(heartbeat) : seals?.seal(to, encodeBody(heartbeat, "msgpack")) ?? null,
    /** Handles any received datagram. */
    receive: (datagram: Uint8Array): void => {
      const heartbeat = heartbeatOf(datagram)
      if (
        heartbeat === null || heartbeat.hostless !== protocolVersion || heartbeat.cluster !== cluster ||
        heartbeat.to !== peerId ||
        heartbeat.from === peerId
      ) rejected += 1
      else inbox.unsafeOffer(heartbeat)
    },
    take: Effect.map(inbox.takeAll, ([heartbeats]) => Chunk.toReadonlyArray(heartbeats)),
    rejected: Effect.sync(() => rejected)
  }
})
