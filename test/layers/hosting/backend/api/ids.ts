/** Ids for created rooms, which sort like the words that they are made from. */
import { roomOfUuid } from "../../../../../src/protocol/Unlisted.ts"

export const uuidOf = (word: string | number) =>
  Buffer.from(`${word}`).toString("hex").padEnd(32, "0").replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-")

export const roomOf = (word: string | number) => roomOfUuid(uuidOf(word))!
