/**
 * Why nobody can play on this page now, and what to do about it: what lasts until somebody acts, or something comes back. What
 * passes by itself within seconds is the banner's to tell.
 */
import { majority } from "../../../core/raft/Quorum.ts"
import type * as NodeLink from "../../../core/screen/NodeLink.ts"
import type { Cluster } from "../../../protocol/Session.ts"
import { listed, words } from "../words/words.ts"

export interface Halt {
  readonly title: string
  /** What is so. */
  readonly because: string
  /** What to do, or what happens by itself. */
  readonly todo: string
  /** What has become of the own seat. */
  readonly seat: string | null
  /** Where a majority is missing: who is, and of how many members so many are needed. */
  readonly majority: {
    readonly missing: ReadonlyArray<string>
    readonly needed: number
    readonly of: number
  } | null
}

/** What a page knows of its node, and of the others. */
export interface Surroundings {
  readonly link: NodeLink.NodeLink
  /** The name of the page's node, or null where it has never been told. */
  readonly node: string | null
  /** Whether the page is on its node's own machine. */
  readonly isHere: boolean
  /** Names of the other nodes, as last told. */
  readonly others: ReadonlyArray<string>
  /** Whether this page plays, and how long its seat is kept. */
  readonly plays: boolean
  readonly seatKeptMs: number | null
}

const halt = (title: string, because: string, todo: string, rest: Partial<Halt> = {}): Halt => ({
  title,
  because,
  todo,
  seat: null,
  majority: null,
  ...rest
})

const open = ({ isHere }: Surroundings): string =>
  isHere
    ? words.halt.startAgain
    : words.halt.askThere

/** Who goes on without this page, as far as it was told. */
const without = ({ others }: Surroundings): string =>
  others.length === 0
    ? words.halt.nobodyElse
    : words.halt.playOn(listed(others), others.length)

const seatOf = ({ link, others, plays, seatKeptMs }: Surroundings, nowMs: number): string | null => {
  if (!plays || seatKeptMs === null || link.silentSinceMs === null || others.length === 0) return null
  const left = Math.ceil((seatKeptMs - (nowMs - link.silentSinceMs)) / 1_000)
  return left > 0 ? words.halt.seatKept(left) : words.halt.seatGone
}

const ended = (why: NodeLink.End, around: Surroundings, nowMs: number): Halt => {
  const { isHere, node } = around
  const name = isHere ? words.halt.program : node ?? words.halt.thisNode
  const seat = seatOf(around, nowMs)
  switch (why) {
    case "left":
      return halt(isHere ? words.halt.endedHere : words.halt.ended(name), without(around), open(around), { seat })
    case "gone":
      return halt(
        isHere ? words.halt.goneHere : words.halt.gone(name),
        `${words.halt.noAnswer} ${around.node === null ? "" : without(around)}`.trimEnd(),
        isHere ? open(around) : `${open(around)} ${words.halt.networkBack}`,
        { seat }
      )
    case "renewed":
      return halt(
        words.halt.renewed(name),
        words.halt.renewedBecause,
        isHere ? words.halt.keyTodo : words.halt.askThere,
        { seat }
      )
    case "key":
      return halt(
        words.halt.key,
        words.halt.keyBecause,
        words.halt.keyTodo
      )
    case "full":
      return halt(
        words.halt.full,
        words.halt.fullBecause(name),
        words.halt.fullTodo
      )
    case "walled":
      return halt(
        words.halt.walled,
        words.halt.walledBecause(name),
        words.halt.walledTodo
      )
  }
}

/** Why the link to the node does not let anybody play; null while it does, or may again in a moment. */
export const ofLink = (around: Surroundings, nowMs: number): Halt | null =>
  around.link.standing._tag === "ended" ? ended(around.link.standing.why, around, nowMs) : null

/** What the whole cluster waits for, as its node tells; null while it waits for nothing, or not for long. */
export const ofCluster = (
  { behind, host, missing, voters = 0, waitsFor }: Pick<Cluster, "behind" | "host" | "missing" | "voters" | "waitsFor">
): Halt | null => {
  if (behind !== undefined) {
    return halt(
      words.halt.behind(host?.name ?? words.halt.itsHost),
      words.halt.behindBecause(behind),
      words.halt.behindTodo
    )
  }
  if (waitsFor !== undefined) {
    return halt(
      words.halt.broker,
      words.halt.brokerBecause,
      words.halt.brokerTodo
    )
  }
  if (missing !== undefined) {
    const here = voters - missing.length
    const needed = majority(voters)
    return halt(
      words.halt.missing(listed(missing)),
      words.halt.missingBecause(needed, voters, here),
      words.halt.missingTodo,
      { majority: { missing, needed, of: voters } }
    )
  }
  return null
}
