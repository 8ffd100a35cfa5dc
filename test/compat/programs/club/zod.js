import { z } from "zod"
import { club } from "./rules.js"

export default club("club-zod", {
  Int: z.int(),
  Text: z.string().max(80),
  list: z.array,
  struct: z.object,
  wrap: (/** @type {unknown} */ schema) => schema
})
