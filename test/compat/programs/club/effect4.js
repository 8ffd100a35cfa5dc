// @ts-nocheck -- checking the declarations of a second Effect would slow down every type check.
import { Schema } from "effect4"
import { club } from "./rules.js"

export default club("club-effect4", {
  Int: Schema.Int,
  Text: Schema.String.check(Schema.isMaxLength(80)),
  list: Schema.Array,
  struct: Schema.Struct,
  wrap: Schema.toStandardSchemaV1
})
