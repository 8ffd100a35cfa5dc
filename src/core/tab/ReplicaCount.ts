/** The setting `replicas`: how many tabs run the engine and hold the match. */

export type ReplicaCount = number | "all"

export const usualReplicas: ReplicaCount = 3

/** What is wrong with the setting, as the rest of a sentence that begins with its name. Null if it is valid or unset. */
export const problemOfReplicas = (
  value: unknown,
  game?: { readonly name: string; readonly ordering?: string | undefined }
): string | null => {
  if (value === undefined || value === "all") return null
  if (!Number.isSafeInteger(value) || (value as number) < 1) return "must be a whole number of at least 1, or \"all\"."
  return game?.ordering !== "committed"
    ? null
    : `cannot be ${value} for ${game.name}: in a committed game every tab votes, and so is a replica. Remove it.`
}
