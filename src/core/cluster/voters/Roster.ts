/**
 * Changes to the roster, which lists the runners that should vote. It is replicated, so a new leader finishes a change
 * that its predecessor began.
 */
import type { PeerId } from "../../../protocol/Ids.ts"
import type { Roster, RosterEntry, Runner, VoterChange } from "../../../protocol/Voters.ts"
import { type Configuration, isVoter } from "../../raft/Configuration.ts"
import { majority } from "../../raft/Quorum.ts"
import { addressOf, labelOf, named } from "./Names.ts"

export const entryOf = (runner: Runner): RosterEntry => ({ ...runner, isLeaving: false, successor: null })

export const stays = (roster: Roster, id: PeerId): boolean => roster.some((one) => one.id === id && !one.isLeaving)

/** Whether `runner` is where a voter used to be: at its address, or under its name in `--storage`. */
export const isInPlaceOf = (voter: Runner, runner: Runner): boolean =>
  runner.peerId === voter.peerId || (runner.listedAs !== undefined && runner.listedAs === voter.listedAs)

const withRunner = (roster: Roster, runner: Runner): Roster => [
  ...roster.filter(({ id }) => id !== runner.id),
  entryOf(runner)
]

/** `runner` takes the place of `id`, and of the voter that `id` was going to replace. */
export const replaced = (roster: Roster, id: PeerId, runner: Runner): Roster =>
  withRunner(
    roster.map((one) =>
      one.id === id || one.successor === id ? { ...one, isLeaving: true, successor: runner.id } : one
    ),
    runner
  )

/** Removing a learner cancels the replacement that it was added for. */
const without = (roster: Roster, gone: ReadonlyArray<Runner>): Roster =>
  roster.map((one) =>
    gone.some(({ id }) => id === one.id)
      ? { ...one, isLeaving: true, successor: null }
      : gone.some(({ id }) => id === one.successor)
      ? entryOf(one)
      : one
  )

export const hasLiveMajority = (voters: ReadonlyArray<PeerId>, live: ReadonlyArray<Runner>): boolean =>
  live.filter(({ id }) => voters.includes(id)).length >= majority(voters.length)

/** What the leader knows. `live` are the runners that it reaches and that have a disk, including itself. */
export interface Situation {
  readonly roster: Roster
  readonly configuration: Configuration
  readonly live: ReadonlyArray<Runner>
}

/** The reason for refusing a request. */
type Refusal = string

/** All matches must be at one address. There are two while a runner that lost its disk replaces its old identity. */
const find = (among: ReadonlyArray<Runner>, text: string, missing: Refusal): ReadonlyArray<Runner> | Refusal => {
  const found = named(among, text)
  if (found.length === 0) return missing
  if (found.every(({ peerId }) => peerId === found[0]!.peerId)) return found
  return `"${text}" matches several runners: ${
    found.map((one) => addressOf(one) ?? one.id).join(", ")
  }. Name one of them.`
}

const remove = ({ configuration, live, roster }: Situation, gone: ReadonlyArray<Runner>): Roster | Refusal => {
  const next = without(roster, gone)
  const label = labelOf(gone[0]!)
  const remaining = next.flatMap(({ id, isLeaving, successor }) =>
    isVoter(configuration, id) && (!isLeaving || successor !== null) ? [id] : []
  )
  if (remaining.length === 0) return `${label} is the last voter. Add another one first.`
  return hasLiveMajority(remaining, live)
    ? next
    : `Without ${label}, no majority of the voters would be up. First remove or replace the voters that are down.`
}

const replace = (roster: Roster, old: ReadonlyArray<Runner>, runner: Runner): Roster | Refusal => {
  // A successor that was named earlier and has not been promoted gives way too.
  const earlier = roster.flatMap(({ id, successor }) =>
    successor && old.some((one) => one.id === id) ? [successor] : []
  )
  if (earlier.includes(runner.id)) return roster
  if (stays(roster, runner.id)) return `${labelOf(runner)} is already a voter. Name a runner that does not vote yet.`
  return [...old.map(({ id }) => id), ...earlier].reduce((next, id) => replaced(next, id, runner), roster)
}

/** The roster after an operator's request. */
export const change = (situation: Situation, request: VoterChange): Roster | Refusal => {
  const { live, roster } = situation
  const old = request._tag === "add"
    ? []
    : find(
      roster,
      request.voter,
      `"${request.voter}" is not a voter. The voters are ${roster.map(labelOf).join(", ")}.`
    )
  if (typeof old === "string") return old
  if (request._tag === "remove") return remove(situation, old)
  const name = request._tag === "add" ? request.runner : request.by
  const found = find(
    live,
    name,
    `The leader reaches no runner "${name}". Start "hostless runner" there, with a running voter in its --storage list.`
  )
  if (typeof found === "string") return found
  return request._tag === "add" ? withRunner(roster, found[0]!) : replace(roster, old, found[0]!)
}
