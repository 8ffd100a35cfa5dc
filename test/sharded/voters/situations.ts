/** Situations in which `core/voters` must not take an unsafe step. Each returns a finding, or null. */
import { initial } from "../../../src/core/raft/Configuration.ts"
import * as Joining from "../../../src/core/voters/Joining.ts"
import * as Leading from "../../../src/core/voters/Leading.ts"
import { isBecomingVoter } from "../../../src/core/voters/Overview.ts"
import { change, entryOf, replaced } from "../../../src/core/voters/Roster.ts"
import { Known } from "../../../src/layers/cluster/voters/KnownVoters.ts"
import { peerIdOf } from "../../../src/layers/virtual/VirtualNode.ts"
import { GroupId } from "../../../src/protocol/Ids.ts"
import type { LogReport, Presence, Runner } from "../../../src/protocol/Voters.ts"
import type { Play } from "../../mutation/Mutant.ts"

const runner = (address: number, disk: number): Runner => ({
  id: peerIdOf(100 + disk),
  peerId: peerIdOf(address),
  name: `disk${disk}`,
  place: null
})
const [a, b, c, wipedA, wipedB, d] = [
  runner(0, 0),
  runner(1, 1),
  runner(2, 2),
  runner(0, 3),
  runner(1, 4),
  runner(3, 5)
]
const founders = [a, b, c]
const [roster, configuration] = [founders.map(entryOf), initial(founders.map(({ id }) => id))]
const cluster = { id: GroupId.make("first"), by: "a" }
const log: LogReport = {
  origin: { ...cluster, founders },
  isEmpty: false,
  term: 1,
  leader: null,
  configuration,
  configurationIndex: 0,
  isSettled: true,
  roster
}
const presence = (self: Runner, own: LogReport | null = null): Presence => ({
  _tag: "presence",
  self,
  list: founders.map(({ peerId }) => peerId),
  hasDisk: true,
  cluster: own === null || own.isEmpty ? null : { id: own.origin.id, by: own.origin.by },
  log: own
})
const joining = (own: Presence, ...peers: ReadonlyArray<Presence>) =>
  Joining.next({ own, peers, meetsOlderVoter: false, waitedMs: 60_000, foundAfterMs: 1_000 })?._tag
/** `d` is a learner that is to replace `a`. */
const replacing = {
  roster: replaced(roster, a.id, d),
  configuration: { ...configuration, learners: [d.id] },
  live: [a, b, c, d]
}
const unless = (holds: boolean, finding: string) => holds ? null : finding

export const scenarios = {
  "one wiped voter": () =>
    unless(joining(presence(wipedA), presence(b, log)) === undefined, "one vote: an empty disk starts a log uninvited"),
  "two wiped voters": () =>
    unless(
      joining(presence(wipedA), presence(wipedB), presence(c, log)) !== "found",
      "one cluster: founded beside a running one"
    ),
  "a lone founder": () => unless(joining(presence(a)) === undefined, "one cluster: founded by a minority"),
  "different lists": () =>
    unless(
      joining(presence(a), { ...presence(b), list: [a.peerId, b.peerId, d.peerId] }) === undefined,
      "one cluster: founded with a runner that counts towards another majority"
    ),
  "the last disk": () =>
    unless(
      joining(presence(c, log), presence(wipedA), presence(wipedB)) === undefined,
      "no loss: a log with entries is abandoned"
    ),
  "a failed founding": () =>
    unless(
      joining(presence(c, { ...log, isEmpty: true }), presence(wipedA), presence(wipedB)) === "abandon",
      "settles: a founder waits for founders that are gone"
    ),
  "a slow learner": () =>
    unless(
      Leading.next(replacing, () => false) === null,
      "available: the voters change before the learner has caught up"
    ),
  "a removal while a voter is down": () =>
    unless(
      typeof change({ roster, configuration, live: [a, b] }, { _tag: "remove", voter: b.peerId }) === "string",
      "available: a removal leaves no majority"
    ),
  "a voter dies during a removal": () =>
    unless(
      Leading.next(
        { roster: [{ ...roster[0]!, isLeaving: true }, ...roster.slice(1)], configuration, live: [a, b] },
        () => true
      ) === null,
      "available: the next configuration has no majority"
    ),
  "a learner's readiness": () =>
    unless(isBecomingVoter(presence(wipedA), log), "available: a wiped voter is ready before it votes"),
  "another cluster's runner": () => {
    const known = new Known()
    known.report(presence(a, log))
    const foreign = presence(b, { ...log, origin: { ...log.origin, id: GroupId.make("second") } })
    return unless(!known.hear(b.peerId, foreign), "one cluster: a runner of another cluster is accepted")
  }
}

export type Scenario = keyof typeof scenarios

export const play: Play<Scenario> = (scenario) => scenarios[scenario]()
