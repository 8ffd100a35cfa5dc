/** Situations of `core/cluster/voters` that last too briefly for a scenario to hit. Each returns a finding, or null. */
import * as Joining from "../../../../src/core/cluster/voters/Joining.ts"
import * as Leading from "../../../../src/core/cluster/voters/Leading.ts"
import { isBecomingVoter } from "../../../../src/core/cluster/voters/Overview.ts"
import { entryOf } from "../../../../src/core/cluster/voters/Roster.ts"
import { initial } from "../../../../src/core/raft/Configuration.ts"
import { peerIdOf } from "../../../../src/layers/node/virtual/VirtualNode.ts"
import { GroupId } from "../../../../src/protocol/Ids.ts"
import type { LogReport, Presence, Runner } from "../../../../src/protocol/Voters.ts"

const runner = (address: number, disk: number): Runner => ({
  id: peerIdOf(100 + disk),
  peerId: peerIdOf(address),
  name: `disk${disk}`,
  place: null
})
const [a, b, c, wipedA, wipedB] = [
  runner(0, 0),
  runner(1, 1),
  runner(2, 2),
  runner(0, 3),
  runner(1, 4)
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
  Joining.next({
    own,
    peers,
    meetsStartingRunner: false,
    otherProtocols: [],
    waitedMs: 60_000,
    foundAfterMs: 1_000
  })?._tag
const unless = (holds: boolean, finding: string) => holds ? null : finding

export const situations = {
  "one wiped voter": () =>
    unless(joining(presence(wipedA), presence(b, log)) === undefined, "one vote: an empty disk starts a log uninvited"),
  "a runner of another release": () => {
    const otherProtocols = [{ address: "10.0.0.2", name: null, protocol: 2 }]
    const times = { waitedMs: 60_000, foundAfterMs: 1_000 }
    const situation = { own: presence(wipedA), peers: [], meetsStartingRunner: false, otherProtocols, ...times }
    const obstacle = Joining.obstacle(situation, { runners: founders, unresolved: [] })
    return unless(
      /protocol version 2/.test(obstacle) && !/reachable|empty cluster/.test(obstacle),
      `cause: ${obstacle}`
    )
  },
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
  "a voter dies during a removal": () =>
    unless(
      Leading.next(
        { roster: [{ ...roster[0]!, isLeaving: true }, ...roster.slice(1)], configuration, live: [a, b] },
        () => true
      ) === null,
      "available: the next configuration has no majority"
    ),
  "a learner's readiness": () =>
    unless(isBecomingVoter(presence(wipedA), log), "available: a wiped voter is ready before it votes")
}
