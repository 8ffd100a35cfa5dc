/** A game that writes down every action, so that a lost, repeated or reordered one shows. */
import { Schema } from "effect"
import { define, refuse } from "../../../../src/games/Game.ts"

const Notes = Schema.Record({ key: Schema.String, value: Schema.Array(Schema.Int) })
export type Notes = typeof Notes.Type

const Note = Schema.Struct({ note: Schema.Int })

/** The rules refuse every seventh note. */
export const refusalOf = (note: number): string | null => note % 7 === 0 ? `${note} is unlucky.` : null

const write = (notes: Notes, author: string, note: number) => {
  const refusal = refusalOf(note)
  return refusal === null ? { ...notes, [author]: [...notes[author] ?? [], note] } : refuse(refusal)
}

/** Notes are listed by seat or by spectator's name, and inputs under `inputs`. */
export const notebook = (ordering: "tick" | "committed") =>
  define({
    name: "notebook",
    version: 1,
    tickRate: 10,
    ordering,
    seats: { min: 1, max: 3 },
    State: Notes,
    Input: Note,
    Action: Note,
    initial: (): Notes => ({}),
    join: (notes) => notes,
    leave: (notes) => notes,
    step: (notes, inputs) =>
      inputs.length === 0
        ? notes
        : { ...notes, inputs: [...notes["inputs"] ?? [], ...inputs.map(({ input }) => input.note)] },
    onAction: (notes, { note }, seat) => write(notes, `${seat}`, note),
    onSpectatorAction: (notes, { note }, name) => write(notes, name, note),
    view: (notes) => notes,
    outcome: () => ({ standings: [], winner: null, over: false })
  })

/** The notebook with a bot that keeps writing. */
export const scribbling = (ordering: "tick" | "committed") =>
  define({
    ...notebook(ordering),
    bot: { start: 1, think: (_notes, _seat, note: number) => ({ input: null, memory: note + 1, action: { note } }) }
  })
