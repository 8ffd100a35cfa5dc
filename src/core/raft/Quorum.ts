/**
 * Majority calculations. In a joint configuration, every decision needs a majority of both the old and the new voters
 * (section 6 of the Raft paper).
 */
import type { PeerId } from "../../protocol/Ids.ts"
import type { Configuration } from "./Configuration.ts"

type Voters = ReadonlyArray<PeerId>

/** A vote is `won` or `lost` once the missing answers cannot change the result. */
export type Verdict = "won" | "lost" | "pending"

/** The size of a majority of `voters`. */
export const majority = (voters: number): number => Math.floor(voters / 2) + 1

/** The highest number that a majority has reached. Infinity for an empty set, so that it never limits the result. */
const reachedBy = (voters: Voters, numberOf: (voter: PeerId) => number): number => {
  if (voters.length === 0) return Infinity
  if (voters.length === 1) return numberOf(voters[0]!)
  const numbers: Array<number> = []
  for (const voter of voters) {
    const number = numberOf(voter)
    // Insertion sort in descending order, since there are few voters.
    let at = numbers.length
    while (at > 0 && numbers[at - 1]! < number) at--
    numbers.splice(at, 0, number)
  }
  return numbers[majority(voters.length) - 1]!
}

/**
 * The highest number that a quorum has reached. Given match indices, this is the highest index that may be committed.
 */
export const reached = (
  { outgoing, voters }: Pick<Configuration, "voters" | "outgoing">,
  numberOf: (voter: PeerId) => number
): number => Math.min(reachedBy(voters, numberOf), reachedBy(outgoing, numberOf))

const voteAmong = (voters: Voters, voteOf: (voter: PeerId) => boolean | undefined): Verdict => {
  let granted = 0
  let refused = 0
  for (const voter of voters) {
    const vote = voteOf(voter)
    if (vote === true) granted++
    else if (vote === false) refused++
  }
  const needed = majority(voters.length)
  if (voters.length === 0 || granted >= needed) return "won"
  return voters.length - refused < needed ? "lost" : "pending"
}

/** The state of a vote. `voteOf` returns undefined for a voter that has not answered. */
export const verdict = (
  { outgoing, voters }: Pick<Configuration, "voters" | "outgoing">,
  voteOf: (voter: PeerId) => boolean | undefined
): Verdict => {
  const ours = voteAmong(voters, voteOf)
  const theirs = voteAmong(outgoing, voteOf)
  if (ours === theirs) return ours
  return ours === "lost" || theirs === "lost" ? "lost" : "pending"
}
