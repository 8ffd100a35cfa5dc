/**
 * A ring buffer of a node's recent messages. Each takes three numbers in one array: its time, its number (the same at
 * both ends), and its peer, tag and direction combined. Recording one therefore allocates and retains nothing.
 */
import type { PeerId } from "../../../protocol/Ids.ts"
import type { NodeRecord } from "../../../protocol/Trace.ts"
import { captionOf } from "./Captions.ts"
import { detailOf, tagOf } from "./Words.ts"

/** Enough for 30 s on a host with eight followers. */
const capacity = 40_000
const width = 3
const tagsMax = 256
const peersMax = 256
const detailsMax = 1_024

/** Only election messages are kept in full. The others are too numerous or contain seat secrets. */
const isKeptWhole = (conversation: string, tag: string): boolean =>
  conversation === "bully" || tag === "sync-request" || tag.includes("vote")

export class MessageRing {
  private readonly numbers = new Float64Array(capacity * width)
  private count = 0
  private readonly peers = new Map<PeerId, number>()
  private readonly tags: Array<readonly [string, string]> = []
  private readonly codes = new Map<string, Map<string, { readonly code: number; readonly isWhole: boolean }>>()
  private readonly whole = new Map<number, object>()

  add(atMs: number, isSent: boolean, peer: PeerId, number: number, conversation: string, message: object): void {
    const tag = tagOf(message)
    const { code, isWhole } = this.codes.get(conversation)?.get(tag) ?? this.learn(conversation, tag)
    const who = this.peers.get(peer) ?? this.meet(peer)
    const at = this.count % capacity * width
    this.numbers[at] = atMs
    this.numbers[at + 1] = number
    this.numbers[at + 2] = (who * tagsMax + code) * 2 + Number(isSent)
    if (isWhole && this.whole.set(this.count, message).size > detailsMax) {
      this.whole.delete(this.whole.keys().next().value!)
    }
    this.count++
  }

  since(
    fromMs: number,
    names: ReadonlyMap<PeerId, string>
  ): Pick<NodeRecord, "captions" | "details" | "messages" | "peers" | "tags"> {
    const { count, numbers, peers, tags, whole } = this
    let first = count
    while (first > Math.max(0, count - capacity) && numbers[(first - 1) % capacity * width]! >= fromMs) first--
    const taken = new Float64Array((count - first) * width)
    const head = numbers.subarray(first % capacity * width).subarray(0, taken.length)
    taken.set(head)
    taken.set(numbers.subarray(0, taken.length - head.length), head.length)
    const kept = [...whole].filter(([at]) => at >= first)
    const conversationAt = (at: number): string => tags[(numbers[at % capacity * width + 2]! >>> 1) % tagsMax]![0]
    return {
      tags,
      peers: [...new Set([...peers.keys(), ...names.keys()])].map((
        peer
      ) => [peer, names.get(peer) ?? peer.slice(0, 8)]),
      messages: new Uint8Array(taken.buffer),
      details: kept.map(([at, message]) => [at - first, detailOf(message, names)]),
      captions: kept.flatMap(([at, message]) => {
        const caption = captionOf(conversationAt(at), message)
        return caption === undefined ? [] : [[at - first, caption] as const]
      })
    }
  }

  private learn(conversation: string, tag: string) {
    const known = { code: this.tags.push([conversation, tag]) - 1, isWhole: isKeptWhole(conversation, tag) }
    this.codes.set(conversation, (this.codes.get(conversation) ?? new Map()).set(tag, known))
    return known
  }

  /** Assigns an index to a new peer. When the indices run out, the ring is cleared. */
  private meet(peer: PeerId): number {
    if (this.peers.size === peersMax) {
      this.peers.clear()
      this.whole.clear()
      this.count = 0
    }
    return this.peers.set(peer, this.peers.size).size - 1
  }
}

export interface Seen {
  readonly atMs: number
  readonly isSent: boolean
  readonly peer: PeerId
  readonly number: number
  readonly tag: readonly [conversation: string, tag: string]
  readonly detail: string
  readonly caption: string | undefined
}

/** Yields a record's messages, skipping invalid ones. */
export function* messagesOf({ captions, details, messages, peers, tags }: NodeRecord): Generator<Seen> {
  const view = new DataView(messages.buffer, messages.byteOffset, messages.length)
  const detailAt = new Map(details)
  const captionAt = new Map(captions)
  for (let at = 0; (at + 1) * width * 8 <= messages.length; at++) {
    const field = (index: number) => view.getFloat64((at * width + index) * 8, true)
    const atMs = field(0)
    const code = field(2) >>> 1
    const peer = peers[Math.floor(code / tagsMax)]?.[0]
    const tag = tags[code % tagsMax]
    if (peer && tag && Number.isFinite(atMs)) {
      yield {
        atMs,
        peer,
        tag,
        isSent: field(2) % 2 === 1,
        number: field(1),
        detail: detailAt.get(at) ?? "",
        caption: captionAt.get(at)
      }
    }
  }
}
