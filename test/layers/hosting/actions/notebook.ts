/** A game that writes down every move, so that a lost, repeated or reordered one shows. */
import { type Draft, game, moveForEveryone, type PlayerContext, Schema } from "../../../../src/entries/games.ts"
import type { Definition } from "../../../setup/definition.ts"

export const Notes = Schema.Record({ key: Schema.String, value: Schema.Array(Schema.Int) })
export type Notes = typeof Notes.Type

export const Note = Schema.Struct({ note: Schema.Int })

/** The rules refuse every seventh note. */
export const refusalOf = (note: number): string | null => note % 7 === 0 ? `${note} is unlucky.` : null

type Author = Pick<PlayerContext, "name" | "refuse"> & { readonly seat: number | null }

export const write = (notes: Draft<Notes>, { note }: typeof Note.Type, ctx: Author): void => {
  const refusal = refusalOf(note)
  if (refusal !== null) return ctx.refuse(refusal)
  const author = ctx.seat ?? ctx.name
  notes[author] ??= []
  notes[author].push(note)
}

/** The move as it is sent. */
export const writing = (note: number) => ({ move: "write", arg: { note } }) as const

/** Notes are listed by seat or by spectator's name, and inputs under `inputs`. */
export const notebook = (ordering: "tick" | "committed", changes: Definition = {}) =>
  game({
    name: "notebook",
    tickRate: 10,
    ordering,
    players: { max: 3 },
    State: Notes,
    Input: Note,
    setup: () => ({}),
    step: (notes, inputs) => {
      for (const { input } of inputs) (notes["inputs"] ??= []).push(input.note)
    },
    rateLimit: false,
    moves: { write: moveForEveryone(Note, write) },
    ...changes as {}
  })

/** The notebook with a bot that keeps writing. */
export const scribbling = (ordering: "tick" | "committed", changes: Definition = {}) =>
  notebook(ordering, {
    bot: ({ memory }) => {
      memory["note"] = (memory["note"] ?? 0) + 1
      return writing(memory["note"])
    },
    ...changes
  })
