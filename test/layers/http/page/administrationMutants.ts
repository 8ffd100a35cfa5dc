/** Mutants of the rule that administration needs a secret. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"

const without = (lacks: string, to: string): Mutant<null> => ({
  lacks,
  edits: [edit("layers/http/page/PageAccess.ts", "hasKey(headers, ownKey)", to)],
  scenario: null,
  caughtBy: /^admitted:/
})

export const mutants: ReadonlyArray<Mutant<null>> = [
  without("distrusting this machine", "String(headers.host).startsWith(\"127.\")"),
  without("telling the players' key from the owner's", "keyHeader in headers")
]
