/**
 * The leader's next step towards a Raft configuration that matches the roster. A new voter is a learner until it has
 * caught up, and then takes its predecessor's place through a joint configuration (Ongaro's dissertation, 4.2.1 and 4.3).
 */
import type { PeerId } from "../../../protocol/Ids.ts"
import type { Roster, Runner } from "../../../protocol/Voters.ts"
import { members } from "../../raft/Configuration.ts"
import type { Change, ChangeRequest } from "../../raft/ConfigurationChange.ts"
import { addressOf } from "./Names.ts"
import { entryOf, hasLiveMajority, isInPlaceOf, replaced, type Situation, stays } from "./Roster.ts"

export type Step =
  | { readonly _tag: "record"; readonly roster: Roster }
  | { readonly _tag: "configure"; readonly request: ChangeRequest }

const hasMoved = (entry: Runner, found: Runner): boolean =>
  found.peerId !== entry.peerId || found.name !== entry.name || addressOf(found) !== addressOf(entry)
  || (found.listedAs !== undefined && found.listedAs !== entry.listedAs)

/** The roster after one correction for what the leader sees, or null if it needs none. */
const corrected = ({ configuration, live, roster }: Situation): Roster | null => {
  const configured = members(configuration)
  for (const entry of roster) {
    if (entry.isLeaving && !configured.has(entry.id)) {
      return roster.filter((one) => one !== entry)
    }
    const found = live.find(({ id }) => id === entry.id)
    if (found === undefined) {
      // Another disk at a voter's address: the machine was wiped or swapped.
      const heir = live.find((one) => isInPlaceOf(entry, one) && !stays(roster, one.id))
      if (heir !== undefined && !entry.isLeaving) return replaced(roster, entry.id, heir)
    } else if (hasMoved(entry, found)) {
      return roster.map((one) => one === entry ? { ...entry, ...found } : one)
    }
  }
  // A snapshot taken by an earlier release has no roster.
  const unlisted = [...configured].find((id) => !roster.some((one) => one.id === id))
  return unlisted === undefined
    ? null
    : [...roster, entryOf({ id: unlisted, peerId: unlisted, name: null, place: null })]
}

const as = (_tag: Change["_tag"]) => ({ id }: { readonly id: PeerId }): Change => ({ _tag, node: id })

/** Call only while the configuration is committed and not joint, and the latest roster has been applied. */
export const next = (situation: Situation, hasCaughtUp: (id: PeerId) => boolean): Step | null => {
  const { configuration: { learners, voters }, live, roster } = situation
  const correction = corrected(situation)
  if (correction !== null) return { _tag: "record", roster: correction }

  const learnerChanges = [
    ...roster.filter(({ id, isLeaving }) => isLeaving && learners.includes(id)).map(as("remove")),
    ...roster.filter(({ id }) => !learners.includes(id) && !voters.includes(id)).map(as("learner"))
  ]
  if (learnerChanges.length > 0) return { _tag: "configure", request: { _tag: "simple", changes: learnerChanges } }

  const promoted = roster.filter(({ id }) => learners.includes(id) && hasCaughtUp(id))
  const enlarged = [...voters, ...promoted.map(({ id }) => id)]
  const retired = roster.filter(({ isLeaving, successor }) =>
    isLeaving && (successor === null || enlarged.includes(successor) || !stays(roster, successor))
  )
  const after = enlarged.filter((id) => !retired.some((one) => one.id === id))
  const changes = [...promoted.map(as("voter")), ...retired.map(as("remove"))]
  return changes.length > 0 && hasLiveMajority(after, live)
    ? { _tag: "configure", request: { _tag: "enter-joint", changes, autoLeave: true } }
    : null
}
