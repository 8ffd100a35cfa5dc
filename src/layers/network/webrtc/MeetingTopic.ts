/**
 * A node's connections to the meeting servers, which can move to another topic.
 *
 * `hostless meet` carries frames only within a topic, and the nodes of a party do not all move at the same instant. So the
 * former topic still carries the frames for each peer that needed them, until that peer is heard on the new one. It carries
 * nothing else, and frames are encrypted with their session's key.
 */
import type { MeetingCommand, MeetingDriver, MeetingEvent } from "../../../browser/webrtc/Driver.ts"
import type { WitnessRequest } from "../../../protocol/Pair.ts"
import type { FrameQuota } from "../../../protocol/Routes.ts"
import type { MeetingFrames } from "../../../services/network/Meeting.ts"
import * as Endpoints from "./Endpoints.ts"
import { MeetFrames, type Owner as FramesOwner } from "./MeetFrames.ts"

interface Owner extends Omit<FramesOwner, "control" | "heard"> {
  readonly driver: MeetingDriver
  /** Takes the events of the current topic, other than frames. */
  readonly onEvent: (event: MeetingEvent) => void
  readonly after: (delayMs: number, act: () => void) => void
}

interface Subscription {
  readonly control: (command: MeetingCommand) => void
  readonly frames: MeetFrames
}

/** A session pings a route that it needs every second. */
const neededMs = 3_000
/** The moderator has given up on a tab by then. */
const formerTopicMs = 10_000

export class MeetingTopic implements MeetingFrames {
  private current: Subscription
  private former: Subscription | null = null
  /** The peers that may still be on the former topic. */
  private stragglers = new Set<string>()
  private readonly sent = new Endpoints.Table((to) => ({ to, atMs: -Infinity }))
  private readonly wills = new Map<string, Parameters<MeetingFrames["will"]>>()

  constructor(private readonly owner: Owner, topic: string) {
    this.current = this.subscribe(topic)
  }

  /** The runs of the witnesses that are connected. */
  witnesses(): ReadonlyArray<string> {
    return [...this.current.frames.witnesses.values()]
  }

  tellWitness(request: WitnessRequest): void {
    this.current.frames.tellWitness(request)
  }

  control(command: Extract<MeetingCommand, { readonly _tag: "check" | "publish" }>): void {
    this.current.control(command)
  }

  quota(url: string): FrameQuota | null {
    return this.current.frames.quota(url) ?? this.former?.frames.quota(url) ?? null
  }

  send(url: string, to: string, bytes: Uint8Array): void {
    this.sent.get(to).atMs = this.owner.nowMs()
    if (this.stragglers.has(to)) this.former?.frames.send(url, to, bytes)
    this.current.frames.send(url, to, bytes)
  }

  will(url: string, to: string, name: string, bytes: Uint8Array | null): void {
    if (bytes === null) this.wills.delete(`${url} ${name}`)
    else this.wills.set(`${url} ${name}`, [url, to, name, bytes])
    this.former?.frames.will(url, to, name, bytes)
    this.current.frames.will(url, to, name, bytes)
  }

  moveTo(topic: string): void {
    const { current: former, owner: { after, nowMs } } = this
    this.closeFormer()
    this.former = former
    this.stragglers = new Set(this.sent.values().flatMap(({ atMs, to }) => nowMs() - atMs < neededMs ? to : []))
    // A classroom behind one address has no connections to spare.
    if (this.stragglers.size === 0) this.closeFormer()
    else after(formerTopicMs, () => this.former === former && this.closeFormer())
    this.current = this.subscribe(topic)
    for (const will of this.wills.values()) this.current.frames.will(...will)
  }

  close(): void {
    this.closeFormer()
    this.current.control({ _tag: "close" })
  }

  private closeFormer(): void {
    this.former?.control({ _tag: "close" })
    this.former = null
  }

  private subscribe(topic: string): Subscription {
    const control = this.owner.driver(topic, (event) => {
      if (event._tag === "frame") return frames.receive(event.url, event.bytes)
      if (event._tag === "relay" && event.status.state !== "connected") frames.disconnected(event.status.url)
      if (this.current.frames === frames) this.owner.onEvent(event)
    })
    const heard = (from: string): void => {
      if (this.current.frames === frames && this.stragglers.delete(from) && this.stragglers.size === 0) {
        this.closeFormer()
      }
    }
    const frames: MeetFrames = new MeetFrames({ ...this.owner, control, heard })
    return { control, frames }
  }
}
