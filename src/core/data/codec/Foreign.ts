/**
 * The fallback for schemas that have no bit encoding: values are sent as MessagePack, and changes as `Delta` patches.
 */
import type { Schema, SchemaAST } from "effect"
import { decodeBody, encodeBody } from "../../../protocol/Frame.ts"
import * as Delta from "../Delta.ts"
import { shapeHash } from "../Shape.ts"
import { type BitReader, type BitWriter, Unreadable } from "./Bits.ts"
import { readWhole, writeWhole } from "./Numbers.ts"
import type { Part } from "./Part.ts"
import type { CodecTools } from "./Tools.ts"
import { weightOf } from "./Weight.ts"

/** Writes any plain data as length-prefixed MessagePack. */
export const writeBody = (out: BitWriter, value: unknown): void => {
  const body = encodeBody(value, "msgpack")
  writeWhole(out, body.length, 0)
  for (const byte of body) out.bits(byte, 8)
}

/** Reads what `writeBody` wrote, without decoding it. */
export const readBytes = (from: BitReader): Uint8Array => {
  const length = readWhole(from, 0)
  if (length < 0 || length * 8 > from.left) throw new Unreadable("declared length exceeds the message")
  const body = new Uint8Array(length)
  for (let at = 0; at < length; at++) body[at] = from.bits(8)
  return body
}

/** A patch may hold any number, because the schema decides whether it must be finite. */
const isNumber = (value: unknown): boolean => typeof value === "number"

export const foreign = (ast: SchemaAST.AST, { diff, plainForm, sharingForm }: CodecTools): Part => {
  const forms = { stored: plainForm(ast), edits: sharingForm(ast) }
  const patches = {
    write: (out: BitWriter, value: unknown, base: unknown): boolean => {
      const { of } = forms[out.encoding]
      const patch = diff(of(base), of(value), out.encoding)
      if (patch === Delta.empty) return false
      writeBody(out, patch)
      return true
    }
  }
  return {
    shape: `foreign(${shapeHash([{ ast } as Schema.Schema.All])})`,
    write: (out, value, base) => {
      if (base !== undefined) return out.memo?.write(patches, out, value, base) ?? patches.write(out, value, base)
      writeBody(out, forms[out.encoding].of(value))
      return true
    },
    read: (from, base) => {
      const { back, of } = forms[from.encoding]
      const body = decodeBody(readBytes(from))
      if (base === undefined) return back(body)
      if (!Delta.isPatch(body, isNumber)) throw new Unreadable("invalid patch")
      const before = of(base)
      // A schema visits the whole value, and without one only the patched parts are copied.
      const isVisited = from.encoding === "edits" && ast._tag !== "UnknownKeyword" && ast._tag !== "AnyKeyword"
      if (isVisited) from.copies(weightOf(before))
      return back(Delta.apply(before, body, isVisited ? undefined : (bytes) => from.copies(bytes)))
    }
  }
}
