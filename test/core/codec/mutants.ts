/** Mutants of the encoding `edits`. */
import { type Edit, edit, type Mutant } from "../../mutation/Mutant.ts"
import type { Rule } from "./rules.ts"

const edits: Record<Rule, Edit> = {
  "reuses bits only for the same base": edit("core/data/codec/Memo.ts", "known.base !== base || ", ""),
  "reuses bits only for the same schema": edit("core/data/codec/Memo.ts", " || known.writer !== writer", ""),
  "does not reveal how equal objects were shuffled": edit(
    "core/data/edits/Similarity.ts",
    "return count === 0",
    "return false"
  ),
  "rejects edits that multiply their base": edit("core/data/codec/Edited.ts", "reused > known", "false"),
  "rejects patches that multiply their base": edit(
    "core/data/Delta.ts",
    "isUsed[from + step]++",
    "isUsed[from + step]"
  ),
  "limits what a short message copies": edit("core/data/codec/Bits.ts", "this.copiedBytes > copiedBytesMax", "false")
}

export const mutants: ReadonlyArray<Mutant<Rule>> = Object.entries(edits).map(([rule, one]) => ({
  lacks: `an encoding that ${rule}`,
  edits: [one],
  scenario: rule as Rule,
  caughtBy: /^broken/
}))
