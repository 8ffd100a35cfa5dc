/** A block of docs/wire.md, with what it takes for granted, for the compiler to check. */
import type { Schema } from "effect"

declare const View: Schema.Schema<{ readonly x: number }>
declare const view: typeof View.Type, base: typeof View.Type
declare const bytes: Uint8Array
declare const send: (bytes: Uint8Array) => void

import { BitWriter, Codec, readAll } from "hostless/core"

const codec = Codec.compile(View) // once; an Effect Schema
const out = new BitWriter() // one for all messages

out.clear()
if (codec.write(out, view, base)) send(out.taken()) // false: view and base are the same

const received = readAll(bytes, (from) => codec.read(from, base)) // a view, or `Unreadable`: it never throws

export { received }
