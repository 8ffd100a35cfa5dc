/** Chooses the mutants that CI runs for a commit. */
import { drawFor } from "../../.ci/longSelection.js"
import type { Listed } from "./all.ts"

/** One in this many of the other mutants runs. */
const parts = 12

/** The mutants of the files that the commit changed, and a share of the rest. */
export const shareOf = (
  mutants: ReadonlyArray<Listed>,
  { changed, commit }: { readonly commit: string; readonly changed: ReadonlyArray<string> }
): ReadonlyArray<Listed> =>
  mutants.filter(({ edits }, index) =>
    edits.some(({ file }) => changed.includes(`src/${file}`)) || index % parts === drawFor(commit, "mutants") % parts
  )
