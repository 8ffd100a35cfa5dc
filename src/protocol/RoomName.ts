/** Turns a room name as a person typed it into a `RoomId`. */
import { matches } from "./described/Description.ts"
import { roomId } from "./ForClients.inlined.ts"
import type { RoomId } from "./Ids.ts"
import { roomOfUuid } from "./Unlisted.ts"

/** The prefix of replay rooms. Room names entered by users never contain two consecutive hyphens. */
export const showingPrefix = "replay--"

export const isShowing = (room: string | null): boolean => room?.startsWith(showingPrefix) === true

/** Characters that leave no mark, such as soft hyphens. Joiners and tags stay, because they form emoji and words. */
const invisible = /(?!\u200c|\u200d|[\u{e0020}-\u{e007f}])\p{Default_Ignorable_Code_Point}/gu
const strayJoiners = /(^|\s)[\u200c\u200d]+|[\u200c\u200d]+(?=\s|$)/gu
const typedMax = 256

/** The distance from an ASCII character to its full-width form. */
const fullWidth = 0xfee0

/**
 * The id of the room with this name, or null if the name is empty, is longer than 32 characters, contains control
 * characters or is reserved for replays. A UUID gives the name of the room that a backend has created with that id.
 *
 * Spellings of one name give one id: letter case, Unicode normalisation, full-width forms, curly quotes and spacing
 * make no difference. Every other difference, punctuation included, gives another id. Characters that file names cannot
 * contain are replaced by their full-width forms.
 *
 * @example
 * ```ts
 * roomIdOf("Класс 7") // "класс-7"
 * roomIdOf("C++") // "c++"
 * ```
 */
export const roomIdOf = (typed: string): RoomId | null => {
  if (typed.length > typedMax) return null
  const id = typed
    .replace(invisible, "")
    .replace(strayJoiners, "$1")
    .replace(/[\uff01-\uffee]+/g, (text) => text.normalize("NFKC"))
    .toLowerCase()
    // A Turkish İ keeps its dot as a combining mark when it is lower-cased.
    .replaceAll("i\u0307", "i")
    .replace(/[‘’]/g, "'")
    .replace(/[“”]/g, "\"")
    .replace(/[\u2010-\u2014]/g, "-")
    .trim()
    .replace(/[\s-]+/g, (gap) => /\s/.test(gap) ? "-" : gap)
    .replace(/["*/:<>?\\|]/g, (sign) => String.fromCharCode(sign.charCodeAt(0) + fullWidth))
    .normalize("NFC")
  return matches(roomId, id) && !isShowing(id) ? id : roomOfUuid(id)
}
