/** Describes game events as text, with each name in its player's colour. */
import type { RaftianHappening, RaftianPerson } from "../../../games/raftian/Schemas.ts"
import { words } from "../../words/words.ts"
import { shortened } from "../painting.ts"

export interface Word {
  readonly text: string
  /** Whether this word refers to the player on this page. */
  readonly own?: true
  /** Defaults to the normal text colour. */
  readonly color?: string
}

export type People = (seat: number) => RaftianPerson & { readonly own: boolean }

const nameOf = (people: People, seat: number, most: number): Word => {
  const { color, name, own } = people(seat)
  return own ? { text: words.raftian.you, color, own } : { text: shortened(name, most), color }
}

/** The form of a name as the object of a sentence. */
const object = (word: Word): Word => word.own ? { ...word, text: words.raftian.youToo } : word

const plain = {
  joined: words.raftian.joined,
  away: words.raftian.away,
  back: words.raftian.back,
  left: words.raftian.left,
  won: words.raftian.won,
  again: words.raftian.calls
}

/** The event's actor and target. An event without a target has the actor as both. */
const named = (happening: RaftianHappening, people: People, most: number): readonly [by: Word, on: Word] => {
  const by = nameOf(people, happening.by, most)
  return [by, "on" in happening ? nameOf(people, happening.on, most) : by]
}

/** An event as a headline. */
export const sentence = (happening: RaftianHappening, people: People): ReadonlyArray<Word> => {
  const [by, on] = named(happening, people, 16)
  switch (happening.kind) {
    case "hit":
      return [
        by,
        { text: words.raftian.hits(by.own === true) },
        object(on),
        { text: words.raftian.damage(happening.damage, happening.hp) }
      ]
    case "missed":
      return [by, { text: words.raftian.misses(by.own === true) }, object(on)]
    case "fell":
      return [on, { text: words.raftian.falls(on.own === true) }, object(by)]
    default:
      return [by, { text: plain[happening.kind](by.own === true) }]
  }
}

/** An event as a short line for the panel. */
export const entry = (happening: RaftianHappening, people: People, most: number): ReadonlyArray<Word> => {
  const [by, on] = named(happening, people, most)
  switch (happening.kind) {
    case "hit":
      return [by, { text: " → " }, on, { text: `  −${happening.damage}` }]
    case "missed":
      return [by, { text: " → " }, on, { text: `  ${words.raftian.void}` }]
    case "fell":
      return [on, { text: words.raftian.fallen(on.own === true) }]
    default:
      return [by, { text: words.raftian.brief[happening.kind](by.own === true) }]
  }
}

export const textOf = (sentence: ReadonlyArray<Word>): string => sentence.map(({ text }) => text).join("")
