/**
 * Finds the mistakes with which new play would lose or reveal something. `game` accepts such rules, because the replays and
 * the storages that they have written can only be read with them.
 */

/** The parts of a game that these checks read. */
export interface Played {
  readonly name: string
  readonly version: number
  readonly migrations?: object | undefined
  readonly startsAfreshAt?: number | undefined
  readonly definition: { readonly prediction?: unknown; readonly view?: unknown }
}

const versionProblem = ({ migrations = {}, startsAfreshAt = 1, version }: Played): string | null => {
  // Migrations have no gaps.
  const oldest = Math.min(version, ...Object.keys(migrations).map(Number))
  if (oldest <= startsAfreshAt) return null
  const lost = oldest - 1
  return `it has version ${version} and no migration from version ${lost}, whose players would find their rooms empty. `
    + `To continue those matches, add migrations: { ${lost}: (old) => … }, which returns the new state. `
    + `To give them up, or if there are none, add startsAfreshAt: ${oldest}.`
}

const predictionProblem = ({ definition: { prediction, view } }: Played): string | null =>
  !prediction || view === undefined
    ? null
    : "prediction sends the whole state to every client, including what view leaves out. To keep that hidden, remove "
      + "prediction. If the state has no secrets, remove view and View, and compute the view in the page. "
      + "Stored matches continue either way."

/** Why the game must not be built, tested or served, or null. */
export const playProblem = (game: Played): string | null => {
  const problem = versionProblem(game) ?? predictionProblem(game)
  return problem && `Cannot run the game "${game.name}": ${problem}`
}
