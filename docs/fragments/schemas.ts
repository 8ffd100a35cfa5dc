import { Schema } from "hostless/games"
import * as v from "valibot"
import { z } from "zod"

export const WithEffect = Schema.Struct({
  cell: Schema.Int.pipe(Schema.between(0, 8)),
  note: Schema.NullOr(Schema.String.pipe(Schema.maxLength(40)))
})

export const WithZod = z.object({
  cell: z.int().min(0).max(8),
  note: z.string().max(40).nullable()
})

export const WithValibot = v.object({
  cell: v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(8)),
  note: v.nullable(v.pipe(v.string(), v.maxLength(40)))
})
