import { type AnyGame, game } from "../../src/entries/games.ts"
import type { Form } from "../../src/games/form/Form.ts"

/** Members of the object that `game` takes. A test's game spreads them over its own, so that a test can vary it. */
export type Definition = { readonly [Name in keyof Form]?: Form[Name] | undefined }

/** A game with some other members. */
export const varied = ({ definition }: AnyGame, changes: Definition): AnyGame =>
  game({ ...definition, ...changes } as never)
