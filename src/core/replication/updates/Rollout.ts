/** Decides which rules a cluster runs while its nodes have different ones. */
import type { RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { compare } from "../../../protocol/Reign.ts"
import type { RulesId } from "../../../protocol/RulesId.ts"
import { isSame } from "../../host/RulesId.ts"
import { majority } from "../../raft/Quorum.ts"
import type { RoomProblem } from "./ClosedRoom.ts"

export interface Candidate {
  readonly peerId: PeerId
  readonly rules: RulesId
  /** The highest version that the node's operator has taken back. */
  readonly undoes?: number | undefined
}

export interface Situation {
  /** Null if there is no room yet. */
  readonly inForce: RulesId | null
  /** The reachable nodes that could host, with the deciding node first. With a majority, only the voters. */
  readonly reachable: ReadonlyArray<Candidate>
  /** The number of voters, or null without a majority. */
  readonly voters: number | null
  /** The highest version among the rooms that wait for other rules. */
  readonly closedVersion?: number
  /** Whether older rules can serve the other rooms while those of a newer version stay closed. */
  readonly mayClose: boolean
}

/** The rules that the rooms name. They differ only while a change is spreading, and then the highest version counts. */
export const inForce = (rooms: Iterable<RoomState>): RulesId | null => {
  let last: RoomState | null = null
  for (const state of rooms) {
    if (state.rules === undefined || state.ended) continue
    if (last === null || (state.rules.version - last.rules!.version || compare(state.reign, last.reign)) > 0) {
      last = state
    }
  }
  return last?.rules ?? null
}

/** Whether no reachable node can run this version's rooms. */
export const isOrphaned = ({ reachable }: Situation, version: number): boolean =>
  reachable.every(({ rules }) => rules.version < version)

/** Whether the operator has asked to undo this version. Merely starting an older one never does. */
export const mayUndo = (situation: Situation, version: number): boolean =>
  isOrphaned(situation, version) && situation.reachable.some(({ undoes = 0 }) => undoes >= version)

export const closedRooms = (version: number): string =>
  `The rooms of version ${version} are closed and intact. Deploy version ${version} or later to continue them, ` +
  `or start this version with --undo-version ${version} to discard their play since the update.`

/** The rules that should run now, or null if none of the reachable nodes may host. */
export const target = (situation: Situation): RulesId | null => {
  const { closedVersion = 0, inForce, mayClose, reachable, voters } = situation
  const all = reachable.map(({ rules }) => rules)
  const needed = voters === null ? Infinity : majority(voters)
  const isCommon = (rules: RulesId): boolean => all.filter((other) => isSame(rules, other)).length >= needed
  if (inForce === null) return all.find(isCommon) ?? all[0] ?? null
  const able = all.filter(({ version }) => version >= closedVersion && closedVersion > inForce.version)
  if (able.length > 0) return able.find(isCommon) ?? able[0]!
  const kept = all.find((rules) => isSame(rules, inForce))
  const chosen = kept !== undefined && isCommon(kept)
    ? kept
    : all.find((rules) => rules.version >= inForce.version && isCommon(rules)) ?? kept
  if (chosen !== undefined) return chosen
  if (all.length < (voters === null ? 1 : needed)) return null
  const newest = all.reduce((best, rules) => rules.version > best.version ? rules : best)
  return newest.version >= inForce.version || mayClose || mayUndo(situation, inForce.version) ? newest : null
}

/** A node's part in a deploy, for its status and its clients. */
export interface UpdateStatus {
  /** Null until the node holds a room that names its rules. */
  readonly inForce: RulesId | null
  /** False while the node only stores the rooms, because it has other rules. */
  readonly hasRules: boolean
  /** The names of the nodes that have to restart, or to return, before it can serve its players. */
  readonly waitsFor: ReadonlyArray<string>
  /** Set while rooms are closed because they belong to this newer version. */
  readonly closedVersion?: number | undefined
  /** The rooms that the replica leaves out, stranded ones included. */
  readonly opaque?: () => ReadonlyArray<RoomState>
  /** Why the room is stranded, if it is. */
  readonly problemOf: (room: RoomState["room"]) => RoomProblem | null
}
