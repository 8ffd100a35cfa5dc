/**
 * What the leaders of durable servers have decided about the voters. It is kept in the group's log, so the next leader
 * finishes a change that its predecessor began.
 */
import type { Roster, RosterChange } from "../../../protocol/Group.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { membersMax } from "../../../protocol/Reign.ts"
import { majority } from "../../raft/Quorum.ts"

export type Server = Roster["servers"][number]

/** Missing voters are not removed below this number, because they may return and be needed. */
export const votersKept = 3

export const empty: Roster = { servers: [], nonVoters: [], replacing: null }

export interface Members {
  readonly voters: ReadonlyArray<PeerId>
  readonly learners: ReadonlyArray<PeerId>
  readonly isUp: (node: PeerId) => boolean
  readonly serverOf: (node: PeerId) => Server
}

const without = (nodes: ReadonlyArray<PeerId>, node: PeerId): ReadonlyArray<PeerId> => nodes.filter((id) => id !== node)

export const hasMajority = (voters: ReadonlyArray<PeerId>, isUp: Members["isUp"]): boolean =>
  voters.filter(isUp).length >= majority(voters.length)

/** Ends a replacement that is complete or has lost its purpose, and records new names. Returns `roster` if nothing is due. */
export const tidied = (roster: Roster, { isUp, learners, serverOf, voters }: Members): Roster => {
  const { nonVoters, replacing, servers } = roster
  const members = [...voters, ...learners]
  if (replacing !== null) {
    const { by, voter } = replacing
    const isComplete = voters.includes(by) && !voters.includes(voter)
    const isNeedless = !nonVoters.includes(voter) && (isUp(voter) || !isUp(by))
    if (isComplete || isNeedless) return { ...roster, replacing: null }
    if (!members.includes(by)) return { ...roster, nonVoters: without(nonVoters, voter), replacing: null }
  }
  const named = members.map(serverOf)
  const isRecorded = (one: Server): boolean => servers.some(({ id, name }) => id === one.id && name === one.name)
  return named.every(isRecorded) ? roster : { ...roster, servers: named }
}

/**
 * A newcomer takes the place of an absent voter. Otherwise a replaced disk would leave four voters of which one never
 * returns, and the next failure would stop the cluster. `absent` starts with the voter that has been gone longest.
 */
export const beforePromoting = (
  roster: Roster,
  by: PeerId,
  absent: ReadonlyArray<PeerId>,
  { serverOf, voters }: Members
): Roster => {
  const { nonVoters, replacing } = roster
  const isDecided = replacing !== null && (replacing.by === by || nonVoters.includes(replacing.voter))
  const voter = absent.find((id) => serverOf(id).name === serverOf(by).name) ?? absent[0]
  return isDecided || voter === undefined || voters.length < votersKept
    ? roster
    : { ...roster, replacing: { voter, by } }
}

/**
 * The voters that are to lose their vote now. One that is down goes just before its successor is promoted: in the other
 * order, a successor that fails in between would leave two of four voters.
 */
export const retiring = (
  { nonVoters, replacing }: Roster,
  { isUp, voters }: Pick<Members, "isUp" | "voters">,
  hasCaughtUp: (node: PeerId) => boolean
): ReadonlyArray<PeerId> =>
  voters.filter((id) =>
    id === replacing?.voter
      ? voters.includes(replacing.by) || (!isUp(id) && isUp(replacing.by) && hasCaughtUp(replacing.by))
      : nonVoters.includes(id)
  )

/** The voters as operators see them. A replacement takes two changes, and shows once both are committed. */
export const reported = ({ replacing }: Roster, voters: ReadonlyArray<PeerId>): ReadonlyArray<PeerId> =>
  replacing === null ? voters : [...new Set([...without(voters, replacing.by), replacing.voter])].sort()

export const includes = ({ nonVoters }: Roster, { add, remove }: RosterChange): boolean =>
  (add === null || !nonVoters.includes(add)) && (remove === null || nonVoters.includes(remove))

/** The roster after an operator's change, or the reason to refuse it. */
export const changed = (roster: Roster, { add, remove }: RosterChange, members: Members): Roster | string => {
  const { isUp, serverOf, voters } = members
  if (add === remove) return "A server cannot replace itself."
  if (add !== null && !isUp(add)) return `${serverOf(add).name} is not running, or cannot be reached.`
  const nonVoters = roster.nonVoters.filter((id) => id !== add && id !== remove)
  if (remove === null) return { ...roster, nonVoters }
  if (roster.replacing !== null) return "A voter is being replaced. Try again when that has finished."
  const rest = [...new Set([...voters, add ?? remove])].filter((id) => id !== remove && !nonVoters.includes(id))
  const { name } = serverOf(remove)
  if (rest.length === 0) return `${name} is the last voter.`
  if (!hasMajority(rest, isUp)) {
    const down = rest.filter((id) => !isUp(id)).map((id) => serverOf(id).name)
    return `Without ${name}, too few voters would be running. First start or remove ${down.join(", ")}.`
  }
  const replacing = add === null || voters.includes(add) || !voters.includes(remove) ? null : { voter: remove, by: add }
  return { ...roster, nonVoters: [...nonVoters, remove].slice(-membersMax), replacing }
}

/** The server that a name, an address or an id refers to, or the reason why there is not exactly one. */
export const find = (servers: ReadonlyArray<Server>, text: string): Server | string => {
  const found = servers.filter(({ address, id, name }) => [name, address, id, id.slice(0, 8)].includes(text))
  if (found.length === 1) return found[0]!
  const listed = (found.length === 0 ? servers : found).map(({ id, name }) => `${name} (${id.slice(0, 8)})`).join(", ")
  return found.length === 0
    ? `No server of this cluster has the name, address or id "${text}". The servers are ${listed}.`
    : `"${text}" matches several servers: ${listed}. Give an id instead.`
}
