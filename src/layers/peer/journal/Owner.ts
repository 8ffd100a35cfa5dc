/** The node and cluster that a write-ahead log belongs to. No other may continue its matches. */
import { Effect, Option, Schema } from "effect"
import { hash } from "../../../core/data/StateHash.ts"
import { wordToHex } from "../../../protocol/Bytes.ts"
import type { Disk } from "./Disk.ts"

export const fileName = "owner"

const Owner = Schema.Struct({
  cluster: Schema.String,
  peerId: Schema.NullOr(Schema.String),
  /** The public name of a private cluster (see `Invitation.keysOf`). */
  topic: Schema.optional(Schema.String),
  /** Its tags before it took its matches to this invitation. Files that were set aside or blocked then still have them. */
  formerTags: Schema.optional(Schema.Array(Schema.String))
})
export type Owner = typeof Owner.Type

const decode = Schema.decodeOption(Schema.parseJson(Owner))

/** A short form for file names. */
export const tagOf = ({ cluster, peerId, topic }: Owner): string =>
  wordToHex(hash(topic === undefined ? [cluster, peerId] : [cluster, peerId, topic]))

export const tagsOf = (owner: Owner): ReadonlyArray<string> => [tagOf(owner), ...owner.formerTags ?? []]

/** Null if unknown: earlier releases did not write this file. */
export const read = (disk: Disk) =>
  Effect.map(disk.read(fileName), (bytes) => Option.getOrNull(decode(new TextDecoder().decode(bytes))))

export const encode = (owner: Owner): Uint8Array => new TextEncoder().encode(`${JSON.stringify(owner)}\n`)
