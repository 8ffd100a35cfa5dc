/** Describes packets on the virtual network, using the program's own decoders. */
import { logsCodec, unpackHeld } from "../../core/codec/Logs.ts"
import { detailOf, nameOf, tagOf } from "../../core/trace/Words.ts"
import { Gather } from "../../games/Gather.ts"
import { decodeBody, lengthBytes } from "../../protocol/Frame.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import { decodeLinkBody } from "../../protocol/LinkBody.ts"
import type { Entry } from "../../protocol/Trace.ts"
import { wordsOf } from "../../simulation/DeliveryWords.ts"

type Read = Pick<Entry, "detail" | "kind" | "label">

const checksumBytes = 4

const messageOf = (kind: string, bytes: Uint8Array): readonly [conversation: string, tag: string, message: unknown] => {
  if (kind === "beat") return ["beat", "beat", decodeBody(bytes.subarray(0, -checksumBytes))]
  if (kind === "announcement") {
    const said = JSON.parse(new TextDecoder().decode(bytes))
    return ["discovery", said.kind ?? "server query", said]
  }
  const [conversation, message] = decodeLinkBody(bytes.subarray(lengthBytes)) as [string, { readonly bits: Uint8Array }]
  const tag = tagOf(message)
  return [
    conversation,
    tag,
    tag === "packed"
      ? logsCodec(Gather.Input).unpack(message.bits)
      : tag === "holds"
      ? unpackHeld(message.bits)
      : message
  ]
}

export const reader = (names: ReadonlyMap<string, string>) => {
  /** Caches the last result, because a broadcast sends the same bytes to every peer. */
  let last: { readonly bytes: Uint8Array; readonly read: Read } | undefined
  return (kind: string, from: PeerId, to: PeerId, bytes: Uint8Array): Read => {
    if (last?.bytes === bytes) return last.read
    if (kind === "link") {
      const detail = wordsOf({ kind, from, to, bytes }).slice(0, 600)
      return detail.includes("\"inputs\"") ?
        { kind: "input", label: "inputs", detail }
        : detail.includes(" view ")
        ? { kind: "log", label: "view", detail }
        : { kind: "beat", label: "datagram", detail }
    }
    const [conversation, tag, message] = messageOf(kind, bytes)
    last = { bytes, read: { ...nameOf(conversation, tag), detail: detailOf(message, names) } }
    return last.read
  }
}
