/** Describes packets on the virtual network, using the program's own decoders. */
import { Unreadable } from "../../../core/data/codec/Bits.ts"
import { logsCodec, unpackHeld } from "../../../core/data/codec/Logs.ts"
import { captionOf, numbered } from "../../../core/diagnosis/trace/Captions.ts"
import { detailOf, nameOf, tagOf } from "../../../core/diagnosis/trace/Words.ts"
import { decodeBody, lengthBytes } from "../../../protocol/Frame.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { decodeLinkBody } from "../../../protocol/LinkBody.ts"
import type { Entry } from "../../../protocol/Trace.ts"
import { wordsOf } from "../../../tools/simulation/DeliveryWords.ts"
import { Gather } from "../../games/gather/Gather.ts"

export type Read = Pick<Entry, "caption" | "detail" | "kind" | "label">

const checksumBytes = 4

/** Replaces a bit-packed message by its plain form. */
export const unpacked = (message: object): object => {
  const { _tag, bits } = message as { readonly _tag?: string; readonly bits: Uint8Array }
  const plain = _tag === "packed" ? logsCodec(Gather.Input).unpack(bits) : _tag === "holds" ? unpackHeld(bits) : null
  return plain === null || plain instanceof Unreadable
    ? message
    : { _tag: _tag === "packed" ? "events" : "held", reign: { epoch: plain.epoch }, logs: plain.logs }
}

const messageOf = (kind: string, bytes: Uint8Array): readonly [conversation: string, tag: string, message: object] => {
  if (kind === "beat") return ["beat", "beat", decodeBody(bytes.subarray(0, -checksumBytes)) as object]
  if (kind === "announcement") {
    const said = JSON.parse(new TextDecoder().decode(bytes))
    return ["discovery", said.kind ?? "server query", said]
  }
  const [conversation, message] = decodeLinkBody(bytes.subarray(lengthBytes)) as [string, object]
  return [conversation, tagOf(message), unpacked(message)]
}

/** Describes a datagram between a node and the thin client. */
const readDatagram = (words: string): Read => {
  const detail = words.slice(0, 600)
  const inputs = Array.from(
    words.split("\"inputs\":").at(1)?.matchAll(/\[(\d+),/g) ?? [],
    ([, number]) => Number(number)
  )
  if (inputs.length > 0) return { kind: "input", label: "inputs", caption: numbered("input", inputs)!, detail }
  return words.includes(" view ") ? { kind: "log", label: "view", detail } : { kind: "beat", label: "datagram", detail }
}

export const reader = (names: ReadonlyMap<string, string>) => {
  /** Caches the last result, because a broadcast sends the same bytes to every peer. */
  let last: { readonly bytes: Uint8Array; readonly read: Read } | undefined
  return (kind: string, from: PeerId, to: PeerId, bytes: Uint8Array): Read => {
    if (last?.bytes === bytes) return last.read
    if (kind === "link") return readDatagram(wordsOf({ kind, from, to, bytes }))
    const [conversation, tag, message] = messageOf(kind, bytes)
    const caption = captionOf(conversation, message)
    last = {
      bytes,
      read: { ...nameOf(conversation, tag), detail: detailOf(message, names), ...(caption && { caption }) }
    }
    return last.read
  }
}
