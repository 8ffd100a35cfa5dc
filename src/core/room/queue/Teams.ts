/** Makes the teams of one match from the parties that could play in it. */

export interface Candidate {
  readonly members: ReadonlyArray<string>
  readonly rating: number
  readonly sinceMs: number
}

/** Each team's parties. A free-for-all is one team. */
export type Teams<Party> = ReadonlyArray<ReadonlyArray<Party>>

export const sizeOf = (parties: ReadonlyArray<Candidate>): number =>
  parties.reduce((sum, { members }) => sum + members.length, 0)

const withParty = <Party>(teams: Teams<Party>, at: number, party: Party): Teams<Party> =>
  teams.with(at, [...teams[at]!, party])

/** The teams that have space for the party, emptiest first, and only one of each size. */
const openTo = (teams: Teams<Candidate>, teamSize: number, { members }: Candidate): ReadonlyArray<number> => {
  const sizes = teams.map(sizeOf)
  return [...new Set(sizes)].filter((size) => size + members.length <= teamSize).sort((a, b) => a - b)
    .map((size) => sizes.indexOf(size))
}

/** Full teams that include the first party and prefer the earlier ones, or null if there are none. */
export const fullTeams = <Party extends Candidate>(
  parties: ReadonlyArray<Party>,
  empty: Teams<Party>,
  teamSize: number
): Teams<Party> | null => {
  const seats = teamSize * empty.length
  const hopeless = new Set<string>()
  const fill = (teams: Teams<Party>, next: number, available: number): Teams<Party> | null => {
    const vacant = seats - sizeOf(teams.flat())
    if (vacant === 0) return teams
    const key = `${next} ${teams.map(sizeOf).sort((a, b) => a - b)}`
    if (available < vacant || hopeless.has(key)) return null
    hopeless.add(key)
    const party = parties[next]!
    const left = available - party.members.length
    for (const at of openTo(teams, teamSize, party)) {
      const found = fill(withParty(teams, at, party), next + 1, left)
      if (found !== null) return found
    }
    return next === 0 ? null : fill(teams, next + 1, left)
  }
  return fill(empty, 0, sizeOf(parties))
}

/** As many of the parties as fit, spread evenly. */
export const partialTeams = <Party extends Candidate>(
  parties: ReadonlyArray<Party>,
  empty: Teams<Party>,
  teamSize: number
): Teams<Party> =>
  parties.reduce((teams, party) => {
    const [at] = openTo(teams, teamSize, party)
    return at === undefined ? teams : withParty(teams, at, party)
  }, empty)

const strengthOf = (team: ReadonlyArray<Candidate>): number =>
  team.reduce((sum, { members, rating }) => sum + members.length * rating, 0)

/** The teams after the swap of two equally large parties that evens them out most, or null if none does. */
const swapped = <Party extends Candidate>(teams: Teams<Party>): Teams<Party> | null => {
  const places = teams.flatMap((team, at) => team.map((party, index) => ({ at, index, party })))
  const strengths = teams.map(strengthOf)
  let best: Teams<Party> | null = null
  let bestGain = 0
  for (const a of places) {
    for (const b of places) {
      if (a.at >= b.at || a.party.members.length !== b.party.members.length) continue
      const moved = strengthOf([a.party]) - strengthOf([b.party])
      // Half of the fall in the sum of the squared strengths.
      const gain = moved * (strengths[a.at]! - strengths[b.at]! - moved)
      if (gain <= bestGain) continue
      bestGain = gain
      best = teams.with(a.at, teams[a.at]!.with(a.index, b.party)).with(b.at, teams[b.at]!.with(b.index, a.party))
    }
  }
  return best
}

export const balanced = <Party extends Candidate>(teams: Teams<Party>): Teams<Party> => {
  const next = swapped(teams)
  return next === null ? teams : balanced(next)
}
