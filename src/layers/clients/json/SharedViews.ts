/**
 * Encodes the game's view, and each patch between two views, once for all JSON clients of a room. They hold the same immutable
 * objects (see `SessionSocket.shareView`), so the bytes are cached by identity and freed with the view.
 */
import { jsonPatch } from "../../../core/data/JsonPatch.ts"
import { isContainer } from "../../../core/data/StateHash.ts"
import { toJson } from "../../../protocol/PlainData.ts"

const utf8 = new TextEncoder()

const texts = new WeakMap<object, Uint8Array>()
const patches = new WeakMap<object, WeakMap<object, Uint8Array>>()
const unchanged = new Uint8Array()

/** The view as JSON. */
export const textOf = (view: unknown): Uint8Array => {
  const encode = (): Uint8Array => utf8.encode(toJson(view))
  return isContainer(view) ? texts.getOrInsertComputed(view, encode) : encode()
}

/** The operations that change a state's `view`, as JSON without the list's brackets. Empty if there are none. */
export const patchOf = (before: unknown, view: unknown): Uint8Array => {
  if (before === view) return unchanged
  const encode = (): Uint8Array => utf8.encode(toJson(jsonPatch({ view: before }, { view })).slice(1, -1))
  if (!isContainer(before) || !isContainer(view)) return encode()
  return patches.getOrInsertComputed(view, () => new WeakMap()).getOrInsertComputed(before, encode)
}
