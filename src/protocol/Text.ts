/** Cleans and checks the text of names. */

/** Latin and Cyrillic letters and their accents. These ranges have no gaps, so every engine normalises them alike. */
const settledRuns = /[ -\u036f\u0400-\u052f\u1e00-\u1eff]+/g

/** Whether the text is in normalisation form C. The answer depends on the engine, so ask only where text enters. */
export const isNormalised = (text: string): boolean => text === text.normalize("NFC")

/** Whether any version of Unicode may take the text for normalisation form C. */
export const mayBeNormalised = (text: string): boolean =>
  isNormalised(text) || (text.match(settledRuns) ?? []).every(isNormalised)

/**
 * The zero-width joiner and non-joiner, used in emoji sequences and in Persian. They are allowed only between two
 * characters: anywhere else they are invisible and would let different names look the same.
 */
export const joiner = "[\\u200c\\u200d]"
const outOfPlace = new RegExp(`^${joiner}+|${joiner}+(?=${joiner}|$)`, "gu")
const unprintable = new RegExp(`(?!${joiner})\\p{C}`, "gu")

/** Replaces unprintable characters with `?`, so that remote text cannot inject terminal control sequences. */
export const readable = (text: string): string => text.replace(unprintable, "?")

/** Whether this engine knows all the characters as printable. Engines differ, so ask only where text enters. */
export const isReadable = (text: string): boolean => readable(text) === text

/** Turns text into a valid name of at most `most` characters. The result is empty if no valid characters remain. */
export const nameOf = (text: string, most: number): string =>
  Array.from(text.replace(unprintable, "").trim().replace(outOfPlace, "")).slice(0, most).join("").replace(
    outOfPlace,
    ""
  )
