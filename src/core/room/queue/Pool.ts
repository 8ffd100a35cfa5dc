/**
 * The parties that may play with each other. The one that has waited longest chooses first. It accepts every party whose rating
 * is within its gap, prefers the closest, and gets a match whenever those can fill the teams.
 *
 * Parties of one size are interchangeable, so a match never needs more of them than would fill it. A party therefore looks only
 * at its neighbours by rating in each size, and looks again only after an arrival, or when its gap reaches another neighbour.
 */
import { balanced, type Candidate, fullTeams, partialTeams, sizeOf, type Teams } from "./Teams.ts"

export interface PoolRules {
  readonly teams: number
  readonly teamSize: number
  /** Null if ratings do not matter. */
  readonly gap: { readonly first: number; readonly perSecond: number } | null
  /** After this wait, a party accepts a match that is not full, if it has `playersMin`. */
  readonly partialAfterMs: number
  readonly playersMin: number
}

interface Searcher<Party> {
  readonly party: Party
  readonly rating: number
  /** Orders the parties that have waited equally long. */
  readonly serial: number
  /** Without an arrival, the party has no match before this time. */
  dueAtMs: number
}

type Any = Searcher<Candidate>

const byAge = (a: Any, b: Any): number => a.party.sinceMs - b.party.sinceMs || a.serial - b.serial

const byRating = (a: Any, b: Any): number => a.rating - b.rating || byAge(a, b)

/** The number of items at the start of a sorted list for which `isBefore` holds. */
const countBefore = <A>(sorted: ReadonlyArray<A>, isBefore: (item: A) => boolean): number => {
  let low = 0
  for (let high = sorted.length; low < high;) {
    const middle = low + high >> 1
    if (isBefore(sorted[middle]!)) low = middle + 1
    else high = middle
  }
  return low
}

const indexIn = (sorted: ReadonlyArray<Any>, compare: typeof byAge, one: Any): number =>
  countBefore(sorted, (other) => compare(other, one) < 0)

/** The `count` searchers on each side of the rating. Among equal ratings, the oldest are taken. */
const around = <One extends Any>(sorted: ReadonlyArray<One>, rating: number, count: number): Array<One> => {
  let end = countBefore(sorted, (one) => one.rating < rating)
  const found = sorted.slice(end, end + count)
  for (const wanted = found.length + count; end > 0 && found.length < wanted;) {
    const lower = sorted[end - 1]!.rating
    const start = sorted[end - 2]?.rating === lower ? countBefore(sorted, (one) => one.rating < lower) : end - 1
    for (let at = start; at < end && found.length < wanted; at++) found.push(sorted[at]!)
    end = start
  }
  return found
}

export class Pool<Party extends Candidate> {
  private readonly searchers = new Map<Party, Searcher<Party>>()
  private readonly oldestFirst: Array<Searcher<Party>> = []
  /** For each size of party, its searchers by rating. */
  private readonly ranked = new Map<number, Array<Searcher<Party>>>()
  /** The lists of sizes with which no teams can be filled. It is emptied with each look, which bounds it. */
  private readonly hopeless = new Set<string>()
  private readonly empty: Teams<Party>
  private serial = 0
  private hasArrivals = false
  private dueAtMs = Infinity

  constructor(private readonly rules: PoolRules) {
    this.empty = Array.from({ length: rules.teams }, () => [])
  }

  get size(): number {
    return this.searchers.size
  }

  /** No player may be in two parties. A party that is larger than a team is ignored. */
  add(party: Party): void {
    const size = party.members.length
    if (size > this.rules.teamSize) return
    const searcher = { party, rating: this.rules.gap ? party.rating : 0, serial: this.serial++, dueAtMs: 0 }
    const ranked = this.ranked.get(size) ?? []
    ranked.splice(indexIn(ranked, byRating, searcher), 0, searcher)
    this.ranked.set(size, ranked)
    this.oldestFirst.splice(indexIn(this.oldestFirst, byAge, searcher), 0, searcher)
    this.searchers.set(party, searcher)
    this.hasArrivals = true
  }

  remove(party: Party): void {
    const searcher = this.searchers.get(party)
    if (searcher === undefined) return
    const ranked = this.ranked.get(party.members.length)!
    ranked.splice(indexIn(ranked, byRating, searcher), 1)
    this.oldestFirst.splice(indexIn(this.oldestFirst, byAge, searcher), 1)
    this.searchers.delete(party)
  }

  /** Yields the match of each party that is due to look, or null if it has none. A match's parties leave the pool. */
  *look(atMs: number): Generator<Teams<Party> | null> {
    const { hasArrivals } = this
    if (!hasArrivals && atMs < this.dueAtMs) return
    this.hasArrivals = false
    this.hopeless.clear()
    for (const searcher of this.oldestFirst.filter(({ dueAtMs }) => hasArrivals || dueAtMs <= atMs)) {
      if (!this.searchers.has(searcher.party)) continue
      const teams = this.matchOf(searcher, atMs)
      for (const party of teams?.flat() ?? []) this.remove(party)
      yield teams && balanced(teams)
    }
    this.dueAtMs = this.oldestFirst.reduce((soonest, { dueAtMs }) => Math.min(soonest, dueAtMs), Infinity)
  }

  /** The searchers that could be of use to the first one, closest first. */
  private neighboursOf(first: Searcher<Party>): ReadonlyArray<Searcher<Party>> {
    const seats = this.rules.teams * this.rules.teamSize
    const byDistance = (a: Any, b: Any): number =>
      Math.abs(a.rating - first.rating) - Math.abs(b.rating - first.rating) || byAge(a, b)
    const all: Array<Searcher<Party>> = []
    for (const [size, ranked] of this.ranked) {
      const count = Math.floor(seats / size)
      const others = around(ranked, first.rating, count).filter((one) => one !== first).sort(byDistance)
      all.push(...others.slice(0, size === first.party.members.length ? count - 1 : count))
    }
    return all.sort(byDistance)
  }

  private matchOf(first: Searcher<Party>, atMs: number): Teams<Party> | null {
    const { gap, partialAfterMs, playersMin, teamSize } = this.rules
    const { sinceMs } = first.party
    const waitedMs = atMs - sinceMs
    const allowed = gap === null ? Infinity : gap.first + gap.perSecond * Math.max(0, waitedMs) / 1_000
    const distance = ({ rating }: Any): number => Math.abs(rating - first.rating)
    const neighbours = this.neighboursOf(first)
    const accepted = [first.party, ...neighbours.filter((one) => distance(one) <= allowed).map(({ party }) => party)]
    const full = this.fullTeamsOf(accepted)
    if (full !== null) return full
    const partial = waitedMs >= partialAfterMs ? partialTeams(accepted, this.empty, teamSize) : null
    if (partial !== null && sizeOf(partial.flat()) >= playersMin) return partial
    const next = neighbours[accepted.length - 1]
    const reachesNextMs = gap === null || next === undefined
      ? Infinity
      : (distance(next) - gap.first) / gap.perSecond * 1_000
    first.dueAtMs = sinceMs + Math.min(reachesNextMs, partial === null ? partialAfterMs : Infinity)
    return null
  }

  private fullTeamsOf(parties: ReadonlyArray<Party>): Teams<Party> | null {
    const { teams, teamSize } = this.rules
    if (sizeOf(parties) < teams * teamSize) return null
    const [own, ...others] = parties.map(({ members }) => members.length)
    const key = `${own} ${others.sort((a, b) => a - b)}`
    const found = this.hopeless.has(key) ? null : fullTeams(parties, this.empty, teamSize)
    if (found === null) this.hopeless.add(key)
    return found
  }
}
