/** Decides which voter's log holds everything that a cluster has acknowledged. */
import { majority } from "../../core/raft/Quorum.ts"
import type { VoterLog } from "./StorageLog.ts"

export interface Found {
  readonly path: string
  readonly log: VoterLog
}

/** Whether no other runner had a vote. A log of 0.2.0 does not name its voter, but only voters had one. */
export const isSole = ({ configuration: { outgoing, voters }, label }: VoterLog): boolean => {
  const all = new Set([...voters, ...outgoing])
  return all.size === 1 && (label === null || all.has(label.voter))
}

/** How many of these voters' logs are among those found. Copies count once, by their voter id or else by their directory's name. */
const countAmong = (voters: ReadonlyArray<string>, all: ReadonlyArray<Found>): number =>
  voters.filter((voter) => all.some(({ log }) => log.label?.voter === voter)).length
  + new Set(all.flatMap(({ log, path }) => log.label === null ? [path.split(/[/\\]/).at(-1)] : [])).size

/** A log of 0.2.0 has no cluster id, but its voters could not change. */
const areOfOneCluster = (a: VoterLog, b: VoterLog): boolean =>
  a.label !== null && b.label !== null
    ? a.label.cluster === b.label.cluster
    : a.configuration.voters.join() === b.configuration.voters.join()

export type Choice =
  | { readonly _tag: "separate"; readonly paths: readonly [string, string] }
  | {
    readonly _tag: "newest"
    readonly newest: Found
    /** Set if the logs are those of no majority, so that acknowledged writes may be missing from all of them. */
    readonly minority: { readonly count: number; readonly voters: number } | null
  }

/**
 * Chooses among one or more logs as an election would (Raft paper, 5.4.1): the log whose last entry has the highest term,
 * and then the highest index, holds every committed entry if a majority of its voters has no newer one.
 */
export const choose = (all: ReadonlyArray<Found>): Choice => {
  const newest = all.reduce((best, one) => {
    const order = one.log.last.term - best.log.last.term || one.log.last.index - best.log.last.index
    return order > 0 ? one : best
  })
  const stranger = all.find(({ log }) => !areOfOneCluster(log, newest.log))
  if (stranger !== undefined) return { _tag: "separate", paths: [newest.path, stranger.path] }
  const { outgoing, voters } = newest.log.configuration
  // While the voters were changing, a majority of both the old and the new ones is needed.
  const minority = [voters, outgoing].map((set) => ({ count: countAmong(set, all), voters: set.length }))
    .find(({ count, voters }) => voters > 0 && count < majority(voters))
  return { _tag: "newest", newest, minority: minority ?? null }
}
