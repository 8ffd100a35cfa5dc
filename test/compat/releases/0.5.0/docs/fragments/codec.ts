/** A code block from docs/wire.md, with the declarations needed to type-check it. */
import type { Schema } from "effect"

declare const View: Schema.Schema<{ readonly x: number }>
declare const view: typeof View.Type, base: typeof View.Type
declare const bytes: Uint8Array
declare const send: (bytes: Uint8Array) => void

import { BitWriter, Codec, readAll } from "hostless/core"

const codec = Codec.compile(View) // compile the schema once
const out = new BitWriter() // reuse for all messages

out.clear()
if (codec.write(out, view, base)) send(out.taken()) // false if nothing changed

const received = readAll(bytes, (from) => codec.read(from, base)) // a view or `Unreadable`; never throws

export { received }
