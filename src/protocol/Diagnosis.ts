/** Why a node cannot connect over the internet, as its status and its clients receive it. */
import { Schema } from "effect"
import { Name } from "./Ids.ts"

/** Codes and routes are plain strings here, so that a later release can add some. */
export const Label = Schema.String.pipe(Schema.maxLength(32))

export const Diagnosis = Schema.Struct({
  /** The cause to fix first. The codes are listed in docs/internet.md. */
  code: Label,
  /** Every step that failed, in the order in which routes are tried. */
  causes: Schema.Array(Label),
  /** The name of the node that cannot be reached, or null if none was found. */
  peer: Schema.NullOr(Name)
})
export type Diagnosis = typeof Diagnosis.Type
