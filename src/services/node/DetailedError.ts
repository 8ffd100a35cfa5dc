/**
 * The base class for user-facing errors. Their `message` is their `detail`, which says what happened and what to do.
 */
import { Schema } from "effect"

/** Like `Schema.TaggedError`, with an added `detail` field. */
export const DetailedError =
  <Self>() => <const Tag extends string, Fields extends Schema.Struct.Fields>(tag: Tag, fields: Fields) => {
    const base = Schema.TaggedError<Self>()(tag, { ...fields, detail: Schema.String })
    Object.defineProperty((base as unknown as { readonly prototype: object }).prototype, "message", {
      get(this: { readonly detail: string }) {
        return this.detail
      },
      configurable: true
    })
    return base
  }
