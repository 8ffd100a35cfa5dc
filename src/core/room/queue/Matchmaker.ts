/**
 * Makes matches among the parties of the queue, and keeps them sorted in between. Its work comes in small steps, so that a
 * driver can let ticks run. A node only proposes the matches, and the main room decides.
 */
import type { RoomId } from "../../../protocol/Ids.ts"
import type { RoomOptions } from "../../../protocol/Match.ts"
import type { Pairing } from "../../../protocol/Queue.ts"
import type { AnyRules, QueueRules } from "../Rules.ts"
import { limit } from "../Seats.ts"
import { partyMax } from "./Lineups.ts"
import { Pool, type PoolRules } from "./Pool.ts"
import { type Candidate, sizeOf, type Teams } from "./Teams.ts"

export interface Searcher extends Candidate {
  readonly from: RoomId
  readonly options: RoomOptions
}

export type Proposal = Omit<Pairing, "room">

/** Few parties play against their own members, so after this wait they accept a match with empty seats. */
export const shortHandedAfterMs = 10_000

/** Reading this many searchers costs about as much as sorting one in. */
const readPerStep = 4

/** Whether a party of this size would play against itself for ratings. */
export const areOpponents = ({ isRated, teams }: QueueRules, size: number): boolean =>
  isRated && teams === null && size > 1

const playersMinOf = (rules: AnyRules, options: RoomOptions): number => {
  try {
    return rules.match?.players(options).min ?? 1
  } catch {
    return Infinity
  }
}

export const keyOfOptions = (options: RoomOptions): string => JSON.stringify(options, Object.keys(options).sort())

export const poolRulesOf = (rules: AnyRules, options: RoomOptions, isUnrated = false): PoolRules => {
  const { botsAfterMs, gap, gapPerSecond, isRated, teams } = rules.queue!
  const maySkipSeats = isUnrated && botsAfterMs === null
  return {
    teams: teams ?? 1,
    teamSize: partyMax(rules, options),
    gap: isRated && !isUnrated ? { first: gap, perSecond: gapPerSecond } : null,
    partialAfterMs: maySkipSeats ? shortHandedAfterMs : botsAfterMs ?? Infinity,
    playersMin: maySkipSeats ? playersMinOf(rules, options) : 1
  }
}

export const proposalOf = ({ queue }: AnyRules, teams: Teams<Searcher>, atMs: number): Proposal => {
  const parties = teams.flatMap((team, at) =>
    team.map(({ from, members, sinceMs }) => ({ members, ...queue!.teams !== null && { team: at + 1 }, from, sinceMs }))
  )
  return { options: teams.flat()[0]!.options, lineup: { atMs, parties } }
}

/** The game must have a queue. Finish one generator before you start the next. */
export class Matchmaker {
  private readonly pools = new Map<string, Pool<Searcher>>()
  private readonly poolOf = new Map<Searcher, Pool<Searcher>>()

  constructor(private readonly rules: AnyRules) {}

  /** These are the searchers now. One that has not changed keeps its identity, and its place. */
  *update(all: Iterable<Searcher>): Generator<null> {
    const searchers = new Set<Searcher>()
    for (const searcher of all) {
      searchers.add(searcher)
      if (searchers.size % readPerStep === 0) yield null
    }
    for (const [searcher, pool] of this.poolOf) {
      if (searchers.has(searcher)) continue
      pool.remove(searcher)
      this.poolOf.delete(searcher)
      yield null
    }
    for (const [key, pool] of this.pools) if (pool.size === 0) this.pools.delete(key)
    for (const searcher of searchers) {
      if (this.poolOf.has(searcher)) continue
      const isUnrated = areOpponents(this.rules.queue!, searcher.members.length)
      const key = `${isUnrated} ${keyOfOptions(searcher.options)}`
      const pool = this.pools.get(key) ?? new Pool<Searcher>(poolRulesOf(this.rules, searcher.options, isUnrated))
      pool.add(searcher)
      this.pools.set(key, pool)
      this.poolOf.set(searcher, pool)
      yield null
    }
  }

  /** Yields each match that can be made now, and null for any other step. Its parties are out until the next `update`. */
  *look(atMs: number): Generator<Proposal | null> {
    for (const pool of this.pools.values()) {
      for (const teams of pool.look(atMs)) yield teams && this.propose(teams, atMs)
    }
  }

  private propose(teams: Teams<Searcher>, atMs: number): Proposal {
    const { rules } = this
    const parties = teams.flat()
    for (const party of parties) this.poolOf.delete(party)
    const { lineup, options } = proposalOf(rules, teams, atMs)
    const isUnrated = areOpponents(rules.queue!, parties[0]!.members.length)
    const isShortHanded = rules.queue!.botsAfterMs === null && sizeOf(parties) < limit(rules, options)
    return {
      options,
      lineup: { ...lineup, ...isUnrated && { isUnrated }, ...isUnrated && isShortHanded && { isShortHanded } }
    }
  }
}
