/** What a codec's parts get from outside. A page that only reads views supplies them without Effect and without the diffs. */
import type { SchemaAST } from "effect"
import type { Foreign } from "../../../protocol/ForeignMark.ts"
import type { plainForm } from "../../../protocol/PlainForm.ts"
import type { movesOf } from "../checks/Counterparts.ts"
import type { diff } from "../Delta.ts"
import type { sourcesOf } from "../edits/Lists.ts"

type Guard = (value: unknown) => boolean

/** The members have the contracts of their namesakes in `protocol/PlainForm.ts` and `protocol/Filters.ts`. */
export interface CodecTools {
  readonly anything: SchemaAST.AST
  readonly passes: (filter: SchemaAST.Refinement, value: unknown) => boolean
  readonly guardOf: (ast: SchemaAST.AST) => Guard
  readonly exactGuardOf: (ast: SchemaAST.AST) => Guard
  /** An exact guard for the schema of another library. */
  readonly foreignGuardOf: (foreign: Foreign) => Guard
  readonly plainForm: typeof plainForm
  readonly sharingForm: typeof plainForm
  /** Only `write` and `held` call these three. */
  readonly sourcesOf: typeof sourcesOf
  readonly movesOf: typeof movesOf
  readonly diff: typeof diff
}
