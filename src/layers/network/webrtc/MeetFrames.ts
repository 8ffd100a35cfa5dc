/** A node's side of the frames that `hostless meet` carries. */
import type { MeetingCommand } from "../../../browser/webrtc/Driver.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import { readFromServer, type ToServer } from "../../../protocol/MeetFrames.ts"
import type { WitnessRequest } from "../../../protocol/Pair.ts"
import type { FrameQuota } from "../../../protocol/Routes.ts"
import type { MeetingFrames, MeetingListener } from "../../../services/network/Meeting.ts"
import type { OutsideListener } from "../../../services/tab/Pairing.ts"

export interface Owner {
  readonly endpoint: string
  readonly token: string
  readonly listeners: Iterable<MeetingListener>
  readonly pair: () => OutsideListener | null
  readonly control: (command: MeetingCommand) => void
  /** Called for each frame from a peer. */
  readonly heard: (from: string) => void
  readonly nowMs: () => number
  readonly warn: (message: string) => void
}

const encode = (message: ToServer): Uint8Array => encodeBody(message, "msgpack")

const usedUp = (url: string, { renewsInMs }: FrameQuota): string =>
  `The quota of frames at ${url} is used up, so players with no other route are cut off for `
  + `${Math.ceil(renewsInMs / 60_000)} min. Raise the server's quota, or name a TURN server (--turn).`

export class MeetFrames implements MeetingFrames {
  private readonly quotas = new Map<string, { readonly quota: FrameQuota; readonly atMs: number }>()
  /** The run of each connected server that is a witness, by its URL. */
  readonly witnesses = new Map<string, string>()

  constructor(private readonly owner: Owner) {}

  quota(url: string): FrameQuota | null {
    const known = this.quotas.get(url)
    if (known === undefined) return null
    return {
      ...known.quota,
      renewsInMs: Math.max(0, known.quota.renewsInMs - Math.max(0, Math.round(this.owner.nowMs() - known.atMs)))
    }
  }

  send(url: string, to: string, bytes: Uint8Array): void {
    if (this.quotas.get(url)?.quota.state !== "available") return
    this.owner.control({ _tag: "frame", url, bytes: encode(["send", to, bytes]) })
  }

  will(url: string, to: string, name: string, bytes: Uint8Array | null): void {
    this.owner.control({ _tag: "will", url, name: `${url} ${name}`, bytes: bytes && encode(["send", to, bytes]) })
  }

  tellWitness(request: WitnessRequest): void {
    const [url] = [...this.witnesses].find(([, run]) => run === request[1]) ?? []
    if (url !== undefined) this.owner.control({ _tag: "frame", url, bytes: encode(request) })
  }

  disconnected(url: string): void {
    this.witnesses.delete(url)
    this.quotas.delete(url)
  }

  receive(url: string, bytes: Uint8Array): void {
    const { control, endpoint, heard, listeners, nowMs, pair, token, warn } = this.owner
    const message = readFromServer(bytes)
    if (message === null) return
    if (message[0] === "frame") {
      for (const listener of listeners) listener.frame?.(message[1], url, message[2])
      return heard(message[1])
    }
    if (message[0] === "granted") return pair()?.freed(message[1])
    if (message[0] === "witness") {
      this.witnesses.set(url, message[1])
      return pair()?.witnessConnected()
    }
    const [kind, quota] = message
    const before = this.quotas.get(url)?.quota.state
    this.quotas.set(url, { quota, atMs: nowMs() })
    if (kind === "welcome" && quota.state !== "off") {
      control({ _tag: "frame", url, bytes: encode(["join", endpoint, token]) })
    }
    if (quota.state === before) return
    if (quota.state === "used-up") warn(usedUp(url, quota))
    if (quota.state === "available") { for (const listener of listeners) listener.framesReady?.(url) }
  }
}
