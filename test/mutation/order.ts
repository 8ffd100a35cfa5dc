/** The order in which a run with a time limit tries the mutants. */
import { drawFor } from "../../.ci/longSelection.js"
import type { Listed } from "./all.ts"

/** Mutants of the changed files come first. The commit shuffles the rest, so that each has its turn. */
export const inOrder = <M extends Pick<Listed, "name" | "edits">>(
  mutants: ReadonlyArray<M>,
  { changed, commit }: { readonly commit: string; readonly changed: ReadonlyArray<string> }
): ReadonlyArray<M> => {
  const rank = ({ edits }: M): number => edits.some(({ file }) => changed.includes(`src/${file}`)) ? 0 : 1
  return mutants.toSorted((a, b) => rank(a) - rank(b) || drawFor(commit, a.name) - drawFor(commit, b.name))
}
