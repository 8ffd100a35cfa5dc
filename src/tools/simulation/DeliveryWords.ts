/** Describes a delivered packet in one readable line. */
import * as Chunks from "../../core/network/udp/Chunks.ts"
import * as Packet from "../../core/network/udp/Packet.ts"
import type { Delivery } from "../../layers/node/virtual/VirtualNetwork.ts"
import { formatSealed, FrameError, lengthBytes } from "../../protocol/Frame.ts"
import { decodeLinkBody } from "../../protocol/LinkBody.ts"
import { toJson } from "../../protocol/PlainData.ts"
import { isPackedView, readFromNode } from "../../protocol/ViewBits.ts"

export const wordsOf = ({ bytes, kind }: Delivery): string => {
  if (kind === "link") return `link ${datagram(bytes)}`
  return `${kind} ${body(kind === "frame" ? bytes.subarray(lengthBytes) : bytes) ?? undecodable(bytes)}`
}

const undecodable = ({ length }: Uint8Array): string => `(${length} undecodable bytes)`

const body = (bytes: Uint8Array): string | null => {
  if (bytes[0] === formatSealed) return `(${bytes.length} encrypted bytes)`
  if (isPackedView(bytes)) {
    const view = readFromNode(bytes)
    if (view?._tag !== "view") return null
    return `view ${view.number}${
      view.base === null ? "" : ` after ${view.base}`
    } of epoch ${view.epoch}, ${view.bits.length} bytes`
  }
  try {
    return toJson(decodeLinkBody(bytes))
  } catch (error) {
    if (!(error instanceof FrameError)) throw error
    return null
  }
}

const datagram = (bytes: Uint8Array): string => {
  const packet = Packet.parse(bytes)
  if (packet === null) return undecodable(bytes)
  if (packet._tag !== "data") return packet._tag
  const chunks = Chunks.parse(packet.body)
  if (chunks === null) return undecodable(bytes)
  return [`#${packet.number}`, ...chunks.map(chunkWords)].join(" · ")
}

const chunkWords = (chunk: Chunks.Chunk): string => {
  switch (chunk._tag) {
    case "ack": {
      const missing = chunk.missing.map(([from, to]) => from === to ? `${from}` : `${from}-${to}`)
      return `ack ${chunk.largest}${missing.length === 0 ? "" : ` without ${missing.join(", ")}`}`
    }
    case "segment":
      return `segment ${chunk.seq}${chunk.last ? ", the last" : ""} ${frames(chunk.bytes)}`
    case "fragment": {
      const whole = chunk.count === 1 ? body(chunk.bytes) : null
      return `newest ${chunk.key} ${whole ?? `${chunk.index + 1}/${chunk.count} of ${chunk.bytes.length} bytes`}`
    }
  }
}

/** Describes the complete frames in a stream segment, if it starts at a frame boundary. */
const frames = (bytes: Uint8Array): string => {
  const whole: Array<string> = []
  let rest = bytes
  while (rest.length > lengthBytes) {
    const end = lengthBytes + new DataView(rest.buffer, rest.byteOffset).getUint32(0)
    const words = end <= rest.length ? body(rest.subarray(lengthBytes, end)) : null
    if (words === null) break
    whole.push(words)
    rest = rest.subarray(end)
  }
  return [...whole, ...(rest.length > 0 ? [`${rest.length} bytes`] : [])].join(" ")
}
