import type { Form } from "../../src/games/form/Form.ts"

/** Members of the object that `game` takes. A test's game spreads them over its own, so that a test can vary it. */
export type Definition = { readonly [Name in keyof Form]?: Form[Name] | undefined }
