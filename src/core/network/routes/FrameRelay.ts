/**
 * The rules by which `hostless meet` carries encrypted frames between the members of a room. Anybody can make up a
 * room, so each address and the whole server have a quota too.
 */
import type { FromServer, ToServer } from "../../../protocol/MeetFrames.ts"
import type { FrameQuota } from "../../../protocol/Routes.ts"
import { SourceBuckets } from "../admission/SourceBuckets.ts"
import { TokenBucket } from "../admission/TokenBucket.ts"
import type { Witness } from "../Witness.ts"
import { HourlyQuota, SharedQuota } from "./HourlyQuota.ts"

/** One address may use this many rooms' quotas. */
export const roomsPerAddress = 4
/** The share of a room's quota that one address may use while the room has members at other addresses. */
const roomShare = 0.75
/** A frame counts as this much larger, for its headers. */
export const overheadBytes = 64
/** The rate limit on one client's messages. A host sends about 100 a second to each peer. */
export const framesPerSecond = 4_000
/** The same for all clients at one address. */
export const addressFramesPerSecond = 4 * framesPerSecond
/** The rate limit on messages that are invalid or too frequent. A client that exceeds it is disconnected. */
const faultsPerSecond = 20
/** Members learn how much of the quota is left at this interval, and at once if its state changes. */
const reportEveryMs = 10_000

/** In bytes per hour. With a `roomBytes` of 0, no frames are carried. */
export interface Limits {
  readonly roomBytes: number
  readonly totalBytes: number
}

export interface Client {
  readonly address: string
  readonly send: (message: FromServer) => void
  /** Whether the client is too far behind to be sent frames. Nodes resend lost frames. */
  readonly isBehind?: () => boolean
  readonly disconnect: (reason: string) => void
}

export interface Session {
  /** The client has subscribed to a topic, and asked whether this server carries frames. */
  readonly welcome: (topic: string, nowMs: number) => void
  /** `read` returns null if the message is invalid. */
  readonly receive: (read: () => ToServer | null, nowMs: number) => void
  /** The subscription has ended. It is what gives a client its place in the room. */
  readonly close: () => void
}

interface Member {
  readonly client: Client
  readonly topic: string
  readonly endpoint: string
  readonly token: string
  reported: { readonly state: FrameQuota["state"]; readonly atMs: number }
}

export type QuotaName = "room" | "share" | "address" | "total"

export class FrameRelay {
  private readonly rooms = new Map<string, Set<Member>>()
  private readonly roomQuota: HourlyQuota
  private readonly shareQuota: HourlyQuota
  private readonly serverQuota: SharedQuota
  private readonly rates = new SourceBuckets(addressFramesPerSecond, 2 * addressFramesPerSecond)

  /** The `witness` answers on the same connections. `onUsedUp` is called when a frame takes the last of a quota. */
  constructor(
    private readonly limits: Limits,
    private readonly witness: Witness | null = null,
    private readonly onUsedUp: (quota: QuotaName, address: string) => void = () => {}
  ) {
    const { roomBytes, totalBytes } = limits
    this.roomQuota = new HourlyQuota(roomBytes)
    this.shareQuota = new HourlyQuota(roomShare * roomBytes)
    this.serverQuota = new SharedQuota(roomsPerAddress * roomBytes, totalBytes)
  }

  open(client: Client, openedAtMs: number): Session {
    const rate = new TokenBucket(framesPerSecond, 2 * framesPerSecond, openedAtMs)
    const faults = new TokenBucket(faultsPerSecond, 10 * faultsPerSecond, openedAtMs)
    let welcomed: { readonly topic: string; readonly reported: Member["reported"] } | null = null
    let member: Member | null = null
    const close = (): void => {
      if (member !== null) this.leave(member)
      member = welcomed = null
    }
    const handle = (message: ToServer | null, nowMs: number): boolean => {
      if (message?.[0] === "send" && member !== null) {
        this.forward(member, message[1], message[2], nowMs)
      } else if (message?.[0] === "join" && welcomed !== null && member === null) {
        member = this.join({ client, ...welcomed, endpoint: message[1], token: message[2] })
      } else if (message?.length === 4 && welcomed !== null) {
        if (this.witness?.receive(client.address, message, nowMs)) client.send(["granted", message[2]])
      } else return false
      return true
    }
    return {
      welcome: (topic, nowMs) => {
        close()
        const quota = this.quotaOf(topic, client, nowMs)
        welcomed = { topic, reported: { state: quota.state, atMs: nowMs } }
        client.send(["welcome", quota])
        if (this.witness !== null) client.send(["witness", this.witness.run])
      },
      receive: (read, nowMs) => {
        const isAllowed = rate.take(1, nowMs) && this.rates.take(client.address, 1, nowMs)
        if ((isAllowed && handle(read(), nowMs)) || faults.take(1, nowMs)) return
        client.disconnect(isAllowed ? "invalid: too many invalid frames" : "rate-limited: too many frames")
      },
      close
    }
  }

  /** Call about once a second. */
  report(nowMs: number): void {
    for (const members of this.rooms.values()) {
      for (const member of members) {
        const quota = this.quotaOf(member.topic, member.client, nowMs)
        if (quota.state === member.reported.state && nowMs - member.reported.atMs < reportEveryMs) continue
        member.reported = { state: quota.state, atMs: nowMs }
        member.client.send(["quota", quota])
      }
    }
  }

  /**
   * A member that reconnects proves itself with its token, and replaces its half-open connection. Without the token,
   * claiming an endpoint only yields copies of frames that cannot be read.
   */
  private join(member: Member): Member {
    for (const old of this.rooms.get(member.topic) ?? []) {
      if (old.token !== member.token) continue
      this.leave(old)
      old.client.disconnect("duplicate: replaced by a newer connection")
    }
    this.rooms.set(member.topic, (this.rooms.get(member.topic) ?? new Set()).add(member))
    return member
  }

  private leave(member: Member): void {
    const members = this.rooms.get(member.topic)
    members?.delete(member)
    if (members?.size === 0) this.rooms.delete(member.topic)
  }

  /** The sender pays for one copy. If more members claim the endpoint, they pay for their own copies. */
  private forward(sender: Member, to: string, frame: Uint8Array, nowMs: number): void {
    const { endpoint, topic } = sender
    if (this.usedUp(topic, sender.client, nowMs).length > 0) return
    let copies = 0
    for (const { client, endpoint: claimed } of this.rooms.get(topic) ?? []) {
      if (claimed !== to || client.isBehind?.() === true) continue
      const isExtra = copies++ > 0
      if (isExtra && (!this.rates.take(client.address, 1, nowMs) || this.usedUp(topic, client, nowMs).length > 0)) {
        continue
      }
      this.charge(topic, isExtra ? client : sender.client, frame.length + overheadBytes, nowMs)
      client.send(["frame", endpoint, frame])
    }
  }

  private charge(topic: string, client: Client, bytes: number, nowMs: number): void {
    this.roomQuota.usage(topic, nowMs).usedBytes += bytes
    this.shareQuota.usage(`${client.address} ${topic}`, nowMs).usedBytes += bytes
    this.serverQuota.charge(client.address, bytes, nowMs)
    const [first] = this.usedUp(topic, client, nowMs)
    if (first !== undefined) this.onUsedUp(first.quota, client.address)
  }

  /** The quotas that keep a client from sending frames in a room. */
  private usedUp(
    topic: string,
    { address }: Client,
    nowMs: number
  ): ReadonlyArray<{ readonly quota: QuotaName; readonly renewsAt: number }> {
    const room = this.roomQuota.usage(topic, nowMs)
    const share = this.shareQuota.usage(`${address} ${topic}`, nowMs)
    const server = this.serverQuota.exhausted(address, nowMs)
    const isOverShare = share.usedBytes >= this.shareQuota.limitBytes
      && Array.from(this.rooms.get(topic) ?? []).some(({ client }) => client.address !== address)
    return [
      ...room.usedBytes >= this.roomQuota.limitBytes ? [{ quota: "room", renewsAt: room.renewsAt } as const] : [],
      ...isOverShare ? [{ quota: "share", renewsAt: share.renewsAt } as const] : [],
      ...server === null ? [] : [server]
    ]
  }

  private quotaOf(topic: string, client: Client, nowMs: number): FrameQuota {
    const limitBytes = this.limits.roomBytes
    if (limitBytes === 0) return { state: "off", usedBytes: 0, limitBytes, renewsInMs: 0 }
    const room = this.roomQuota.usage(topic, nowMs)
    const usedUp = this.usedUp(topic, client, nowMs)
    const renewsAt = Math.max(...(usedUp.length > 0 ? usedUp : [room]).map((one) => one.renewsAt))
    return {
      state: usedUp.length > 0 ? "used-up" : "available",
      usedBytes: Math.min(room.usedBytes, limitBytes),
      limitBytes,
      renewsInMs: Math.ceil(renewsAt - nowMs)
    }
  }
}
