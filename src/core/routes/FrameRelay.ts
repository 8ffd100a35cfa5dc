/**
 * The rules by which `hostless meet` carries encrypted frames between the members of a room. Anybody can make up a
 * room, so each address and the whole server have a quota too.
 */
import type { FromServer, ToServer } from "../../protocol/MeetFrames.ts"
import type { FrameQuota } from "../../protocol/Routes.ts"
import { TokenBucket } from "../admission/TokenBucket.ts"
import { subscribersMax } from "../MeetRelay.ts"
import { HourlyQuota, type Usage } from "./HourlyQuota.ts"

/** One address may use this many rooms' quotas. */
export const roomsPerAddress = 4
/** A frame counts as this much larger, for its headers. */
export const overheadBytes = 64
/** The rate limit on one client's messages. A host sends about 100 a second to each peer. */
export const framesPerSecond = 4_000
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
  readonly disconnect: () => void
}

export interface Session {
  /** The client has subscribed to a topic, and asked whether this server carries frames. */
  readonly welcome: (topic: string, nowMs: number) => void
  /** `read` returns null if the message is invalid. */
  readonly receive: (read: () => ToServer | null, nowMs: number) => void
  readonly close: () => void
}

interface Member {
  readonly client: Client
  readonly topic: string
  readonly endpoint: string
  readonly token: string
  reported: { readonly state: FrameQuota["state"]; readonly atMs: number }
}

export class FrameRelay {
  private readonly rooms = new Map<string, Set<Member>>()
  private readonly quotas: readonly [room: HourlyQuota, address: HourlyQuota, total: HourlyQuota]

  /** `onUsedUp` is called when a frame takes the last of a quota. */
  constructor(
    private readonly limits: Limits,
    private readonly onUsedUp: (quota: "room" | "address" | "total") => void = () => {}
  ) {
    const { roomBytes, totalBytes } = limits
    this.quotas = [
      new HourlyQuota(roomBytes),
      new HourlyQuota(roomsPerAddress * roomBytes),
      new HourlyQuota(totalBytes)
    ]
  }

  open(client: Client, openedAtMs: number): Session {
    const rate = new TokenBucket(framesPerSecond, 2 * framesPerSecond, openedAtMs)
    const faults = new TokenBucket(faultsPerSecond, 10 * faultsPerSecond, openedAtMs)
    let welcomed: { readonly topic: string; readonly reported: Member["reported"] } | null = null
    let member: Member | null = null
    const close = (): void => {
      if (member !== null) this.leave(member)
      member = null
    }
    const handle = (message: ToServer | null, nowMs: number): boolean => {
      if (message?.[0] === "send" && member !== null) {
        this.forward(member, message[1], message[2], nowMs)
      } else if (message?.[0] === "join" && welcomed !== null && member === null) {
        member = this.join({ client, ...welcomed, endpoint: message[1], token: message[2] })
      } else return false
      return true
    }
    return {
      welcome: (topic, nowMs) => {
        close()
        const quota = this.quotaOf(topic, client, nowMs)
        welcomed = { topic, reported: { state: quota.state, atMs: nowMs } }
        client.send(["welcome", quota])
      },
      receive: (read, nowMs) => {
        if (!(rate.take(1, nowMs) && handle(read(), nowMs)) && !faults.take(1, nowMs)) client.disconnect()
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
  private join(member: Member): Member | null {
    for (const old of this.rooms.get(member.topic) ?? []) {
      if (old.token !== member.token) continue
      this.leave(old)
      old.client.disconnect()
    }
    const members = this.rooms.get(member.topic) ?? new Set()
    if (members.size >= subscribersMax) return null
    this.rooms.set(member.topic, members.add(member))
    return member
  }

  private leave(member: Member): void {
    const members = this.rooms.get(member.topic)
    members?.delete(member)
    if (members?.size === 0) this.rooms.delete(member.topic)
  }

  private forward({ client, endpoint, topic }: Member, to: string, frame: Uint8Array, nowMs: number): void {
    const usages = this.usagesOf(topic, client, nowMs)
    const isUsedUp = ({ usedBytes }: Usage, at: number): boolean => usedBytes >= this.quotas[at]!.limitBytes
    for (const member of this.rooms.get(topic) ?? []) {
      if (member.endpoint !== to || usages.some(isUsedUp)) continue
      for (const usage of usages) usage.usedBytes += frame.length + overheadBytes
      member.client.send(["frame", endpoint, frame])
      const usedUp = (["room", "address", "total"] as const)[usages.findIndex(isUsedUp)]
      if (usedUp !== undefined) this.onUsedUp(usedUp)
    }
  }

  private usagesOf(topic: string, { address }: Client, nowMs: number): ReadonlyArray<Usage> {
    return [topic, address, ""].map((key, at) => this.quotas[at]!.usage(key, nowMs))
  }

  private quotaOf(topic: string, client: Client, nowMs: number): FrameQuota {
    const limitBytes = this.limits.roomBytes
    if (limitBytes === 0) return { state: "off", usedBytes: 0, limitBytes, renewsInMs: 0 }
    const usages = this.usagesOf(topic, client, nowMs)
    const usedUp = usages.filter(({ usedBytes }, at) => usedBytes >= this.quotas[at]!.limitBytes)
    const renewsAt = Math.max(...(usedUp.length > 0 ? usedUp : [usages[0]!]).map((usage) => usage.renewsAt))
    return {
      state: usedUp.length > 0 ? "used-up" : "available",
      usedBytes: Math.min(usages[0]!.usedBytes, limitBytes),
      limitBytes,
      renewsInMs: Math.ceil(renewsAt - nowMs)
    }
  }
}
