/** Encodes the reigns that leaders record in their group's log. */
import { Either, Schema } from "effect"
import type { Declared } from "../../../core/election/group/Reigning.ts"
import { Declaration } from "../../../protocol/Reign.ts"
import type { Note } from "../../../services/consensus/RaftGroup.ts"

const Body = Schema.parseJson(Declaration)

const decode = Schema.decodeUnknownEither(Body)
const encode = Schema.encodeSync(Body)

export const bodyOf = (declaration: Declaration): Uint8Array => new TextEncoder().encode(encode(declaration))

/** Returns null if the note is not a valid reign. */
export const parse = ({ body, term }: Note): Declared | null => {
  const found = decode(new TextDecoder().decode(body))
  return Either.isRight(found) ? { ...found.right, term } : null
}
