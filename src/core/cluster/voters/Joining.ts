/**
 * Decides when a runner founds a cluster, and when it starts a copy of a cluster's log.
 *
 * A runner with an empty disk cannot know whether it has voted before, so it draws a new voter id and starts a log only
 * when a cluster lists that id. A new cluster's first configuration has one place for each runner in `--storage`. An id
 * enters one cluster only, so of two clusters founded from the same list at the same time, at most one elects a leader.
 * The members of the other abandon it.
 */
import type { OtherProtocol } from "../../../protocol/Discovery.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { LogReport, Origin, Presence, Runner } from "../../../protocol/Voters.ts"
import { majority } from "../../raft/Quorum.ts"
import type { Match } from "./Listed.ts"
import { addressOf, labelOf } from "./Names.ts"
import { stays } from "./Roster.ts"

export interface Situation {
  readonly own: Presence
  readonly peers: ReadonlyArray<Presence>
  /** Whether a listed runner is linked but has not reported what its disk holds, which may be a cluster's last log. */
  readonly meetsStartingRunner: boolean
  /** The nodes that have refused a link because of their protocol version. They may hold a cluster. */
  readonly otherProtocols: ReadonlyArray<OtherProtocol>
  readonly waitedMs: number
  /** How long to wait before founding, so that a running cluster can dial this address first. */
  readonly foundAfterMs: number
}

export type Step =
  /** `present` are the runners that take part. The rest of the list join later, like voters that lost their disk. */
  | { readonly _tag: "found"; readonly present: ReadonlyArray<Runner> }
  | { readonly _tag: "enter"; readonly origin: Origin }
  | { readonly _tag: "abandon" }

/** A founding without all listed runners waits this many times as long. */
const incompleteFactor = 3

const isSameList = (a: ReadonlyArray<PeerId>, b: ReadonlyArray<PeerId>): boolean => a.join() === b.join()

const mayFound = ({ cluster, hasDisk, list, log, self }: Presence): boolean =>
  hasDisk && log === null && cluster === null && list.includes(self.peerId)

const fellowFounders = ({ own, peers }: Situation): ReadonlyArray<Runner> =>
  peers.filter((peer) => mayFound(peer) && isSameList(peer.list, own.list)).map(({ self }) => self)

const found = (situation: Situation): Step | null => {
  const { foundAfterMs, own, peers, waitedMs } = situation
  if (!mayFound(own) || peers.some(({ log }) => log !== null)) return null
  if (situation.meetsStartingRunner) return null
  const present = [own.self, ...fellowFounders(situation)]
  if (present.length < majority(own.list.length) || present.some(({ peerId }) => peerId < own.self.peerId)) return null
  const waitMs = foundAfterMs * (present.length < own.list.length ? incompleteFactor : 1)
  return waitedMs >= waitMs ? { _tag: "found", present } : null
}

/** Whether too many founders are known to have gone elsewhere for the rest to elect a leader. */
const hasFailed = ({ origin }: LogReport, { own, peers }: Situation): boolean => {
  if (own.cluster !== null) return own.cluster.id !== origin.id
  const left = origin.founders.filter(({ id, peerId }) =>
    !peers.some(({ log, self }) =>
      self.id === id ? log !== null && log.origin.id !== origin.id : self.peerId === peerId
    )
  )
  return left.length < majority(origin.founders.length)
}

export const next = (situation: Situation): Step | null => {
  const { own: { cluster, hasDisk, log, self }, peers } = situation
  if (log !== null) return log.isEmpty && hasFailed(log, situation) ? { _tag: "abandon" } : null
  const inviting = peers.find(({ log }) =>
    log !== null && stays(log.roster, self.id) && (cluster === null || cluster.id === log.origin.id)
  )
  return hasDisk && inviting !== undefined ? { _tag: "enter", origin: inviting.log!.origin } : found(situation)
}

const causeOf = ({ meetsStartingRunner, own, peers }: Situation, { runners, unresolved }: Match): string => {
  if (unresolved.length > 0) {
    return `these names in --storage do not resolve to an address of their own yet: ${unresolved.join(", ")}`
  }
  if (meetsStartingRunner) return "a runner listed in --storage is still starting, or does not use Raft storage"
  const other = peers.find((peer) => peer.log === null && !isSameList(peer.list, own.list))
  const absent = runners.filter(({ peerId }) => ![own, ...peers].some(({ self }) => self.peerId === peerId))
  const names = absent.map(labelOf).join(", ")
  if (peers.length === 0 && absent.length > 0) {
    return `no other runner listed in --storage is reachable (waiting for ${names}; if they have been replaced, list a current voter)`
  }
  if (runners.length - absent.length < majority(runners.length)) {
    return `a majority of the runners listed in --storage is unreachable (waiting for ${names})`
  }
  return other === undefined
    ? "the runners listed in --storage are still founding their cluster"
    : `no cluster has been founded, because the --storage list of ${labelOf(other.self)} differs from this runner's`
}

/** Why a runner that belongs to no cluster has not founded one, and what its operator can do. */
export const obstacle = (situation: Situation, list: Match): string => {
  const [other] = situation.otherProtocols
  if (other !== undefined) {
    return `the node at ${other.address} uses protocol version ${other.protocol}. Run the same release of hostless on all runners`
  }
  const { self } = situation.own
  const isUnlisted = list.unresolved.length === 0 && !list.runners.some(({ peerId }) => peerId === self.peerId)
  return [
    causeOf(situation, list),
    ...isUnlisted ? [`This runner, ${addressOf(self)}, is not in the list; behind NAT, it needs --advertise`] : [],
    `To found a new, empty cluster on purpose, start this runner with --storage raft:${
      self.listedAs ?? addressOf(self)
    }`
  ].join(". ")
}
