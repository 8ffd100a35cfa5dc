/**
 * Names and colours for bots. Nodes do not coordinate: each starts at its own offset in the lists and skips entries in
 * use.
 */
import type { Profile } from "../../protocol/Ids.ts"
import { playerColors } from "../room/PlayerColors.ts"

const names = (
  "Ada Bo Cleo Dag Eve Finn Gus Hope Ivo June Kai Liv Mo Nia Otto Pia Quinn Rosa Sol Tess Udo Vera Wim Xena Yan Zoe "
  + "Abe Bea Cy Dot Eli Fay Gil Hal Ida Jo Kit Lou Max Nell Oz Peg Rex Sue Ted Una Val Wes Alma Bert Cora Duke Edna "
  + "Fritz Gerd Hilda Ines Juri Kira Lars Mila Nils Olga Piet"
).split(" ")

/** FNV-1a (Fowler, Noll, Vo), 32 bits. */
const hash = (text: string): number => {
  let value = 0x811c9dc5
  for (let i = 0; i < text.length; i++) value = Math.imul(value ^ text.charCodeAt(i), 0x01000193)
  return value >>> 0
}

/** The first unused entry at or after `from`, wrapping around. If all are in use, the entry at `from`. */
const free = (list: ReadonlyArray<string>, from: number, taken: ReadonlySet<string>): string => {
  const first = from % list.length
  return [...list.slice(first), ...list.slice(0, first)].find((one) => !taken.has(one)) ?? list[first]!
}

/** Chooses a profile for this node's next bot that differs from the known players. */
export const choose = (node: string, beside: ReadonlyArray<Profile>): Profile => {
  const place = hash(node)
  return {
    name: free(names, place, new Set(beside.map((profile) => profile.name))),
    color: free(playerColors, place >>> 8, new Set(beside.map((profile) => profile.color)))
  }
}
