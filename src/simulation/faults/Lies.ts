/** What a peer says that cannot be: its own messages with other numbers in them. They still parse. */
import { stepMax } from "../../core/Believed.ts"
import { encodeFrame, lengthBytes } from "../../protocol/Frame.ts"
import { countMax } from "../../protocol/Ids.ts"
import { decodeLinkBody } from "../../protocol/LinkBody.ts"

/**
 * What a node says of itself and others that may be wrong without anybody's game being lost by it. A host's word, a vote
 * and what a node says that it holds are taken for true: against lies about those only signatures help.
 */
const harmless: Readonly<Record<string, ReadonlyArray<string>>> = {
  bully: ["election", "hosted", "ok", "refused", "reign-answer"],
  progress: ["sync-answer", "missing"],
  beat: ["beat"]
}

/** The same frame with some of its numbers replaced, where it is one of those. */
export const lieIn = (frame: Uint8Array, chance: () => number): Uint8Array => {
  const said = decodeLinkBody(frame.subarray(lengthBytes)) as readonly [string, { readonly _tag?: string }]
  const [conversation, message] = said
  if (harmless[conversation]?.includes(message._tag ?? conversation) !== true) return frame
  return encodeFrame([conversation, lie(message, chance)], "msgpack")
}

/** Around a true number, and around the bounds of what is counted and believed. */
const liesAbout = (truth: number): ReadonlyArray<number> => [
  0,
  truth + 1,
  truth + 1000,
  truth + stepMax,
  countMax / 2,
  countMax / 2 + stepMax,
  countMax - 1,
  countMax
]

/**
 * The same data with each whole number replaced, or not, by chance (0 ≤ r < 1). The `root` of a reign stays: a host that
 * tells each member of another line than the others parts them for good, and only signatures could show that up.
 */
export const lie = (value: unknown, chance: () => number): unknown => {
  if (typeof value === "number") {
    const lies = liesAbout(value)
    return Number.isInteger(value) && chance() < 0.5 ? lies[Math.floor(chance() * lies.length)] : value
  }
  if (Array.isArray(value)) return value.map((one) => lie(one, chance))
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return value
  return Object.fromEntries(
    Object.entries(value).map(([name, one]) => [name, name === "root" ? one : lie(one, chance)])
  )
}
