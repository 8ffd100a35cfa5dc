/** Small scenarios for single rules, in states that the simulator's faults seldom arrange. Each returns its finding. */
import { Effect, Logger, LogLevel } from "effect"
import { Electing, mayChange } from "../../../../src/core/election/group/Electing.ts"
import { accepts } from "../../../../src/core/election/group/Regrouping.ts"
import { attempt } from "../../../../src/core/host/faults/TimeLimit.ts"
import { BlockedRooms } from "../../../../src/core/replication/replica/BlockedRooms.ts"
import { RoomStore } from "../../../../src/core/replication/RoomStore.ts"
import * as Room from "../../../../src/core/room/Room.ts"
import { Reapplying } from "../../../../src/core/storage/journal/Restoring.ts"
import * as Sync from "../../../../src/core/sync/Sync.ts"
import * as LoopTimer from "../../../../src/core/tab/LoopTimer.ts"
import * as Following from "../../../../src/layers/peer/ticking/Following.ts"
import type { HostContext } from "../../../../src/layers/peer/ticking/HostContext.ts"
import { Hosting } from "../../../../src/layers/peer/ticking/Hosting.ts"
import * as UnusableCopies from "../../../../src/layers/peer/ticking/UnusableCopies.ts"
import { type Epoch, mainRoom, type PeerId, type Seq } from "../../../../src/protocol/Ids.ts"
import type { Reign } from "../../../../src/protocol/Reign.ts"
import { Gather } from "../../../../src/showcase/games/gather/Gather.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { advance, idOf, makeCluster } from "../../../layers/node/mesh/cluster.ts"
import { varied } from "../../../setup/definition.ts"
import type { Rule } from "./scenario.ts"

type Nodes = ReadonlyArray<PeerId>

const [self, other] = [idOf(1), idOf(2)]
const three = [1, 2, 3].map(idOf)
const reignOf = (epoch: number, members: Nodes): Reign => ({
  epoch: epoch as Epoch,
  host: self,
  members,
  root: { epoch: 1 as Epoch, host: self }
})

const subsets = (nodes: Nodes): ReadonlyArray<Nodes> =>
  Array.from({ length: 2 ** nodes.length }, (_, mask) => nodes.filter((_, at) => (mask >> at) % 2 === 1))
const majorities = (nodes: Nodes) => subsets(nodes).filter((some) => 2 * some.length > nodes.length)
const overlap = (a: Nodes, b: Nodes): boolean => a.some((node) => b.includes(node))

const flawOf = (members: Nodes, voters: Nodes, holders: Nodes): string | null =>
  majorities(voters).some((next) => majorities(members).some((last) => !overlap(last, next)))
    ? "majority: the old and the new members have disjoint majorities"
    : voters.some((node) => !members.includes(node) && !holders.includes(node))
    ? "majority: a node votes without the log"
    : majorities(voters).some((next) => !overlap(next, holders))
    ? "majority: the next host could sync with no holder of the acknowledged events"
    : null

/** Whether a sync completes after these inputs. */
const begins = (quorum: Sync.Quorum, forgot: boolean, inputs: ReadonlyArray<Sync.Input>): boolean => {
  const context = { nowMs: 0, health: new Map(), head: () => undefined }
  const first = Sync.initial({ self, quorum, deposed: null, sinceMs: 0, forgot })
  return inputs.reduce((state, input) => Sync.step(state, input, context).state, first).stage === "over"
}

export const rules: Record<Rule["rule"], () => string | null> = {
  /** Every change among four nodes that the rule allows. */
  changes: () => {
    const sets = subsets([...three, idOf(4)]).slice(1)
    const flaws = sets.flatMap((members) =>
      sets.flatMap((voters) =>
        sets.flatMap((holders) =>
          mayChange(members, voters, new Set(holders)) && flawOf(members, voters, holders) || []
        )
      )
    )
    return flaws[0] ?? null
  },

  sync: () =>
    begins({ self, members: three }, false, [{ _tag: "accepted", whole: false }])
      ? "majority: a new host orders events although no other member has answered"
      : null,

  /** This node stored epoch 1 together with node 3, which then left. Node 2 has nothing from epoch 2. */
  removal: () =>
    begins({ self, members: [self, other], removed: { peer: idOf(3), epoch: 2 as Epoch } }, true, [
        { _tag: "accepted", whole: false },
        { _tag: "answered", from: other, heads: [], forgot: false }
      ])
      ? "majority: a host orders events although only the removed member has its lost log"
      : null,

  handover: () =>
    begins({ self, members: three }, false, [{ _tag: "accepted", whole: true }])
      ? "majority: a successor orders events although no other member has answered"
      : null,

  offer: () => {
    const electing = new Electing(self, null)
    const place = { term: 1, leader: self, isEstablished: true, voters: three, isSettled: true, followsAnother: false }
    electing.accept(electing.look(place, { term: 1, reign: reignOf(1, three), cause: "start", over: [] })!)
    electing.offered(other, 500)
    electing.expire(500)
    return electing.role === "host" ? "majority: a host resumes the epoch that it has offered" : null
  },

  /** Failed claims gave an old list of members a high epoch, while the cluster grew. */
  invitation: () =>
    accepts({ reign: reignOf(5, [...three, idOf(4), idOf(5)]), held: 5 }, { reign: reignOf(9, three), held: 3 })
      ? "majority: a node enters a group with an outdated list of members"
      : null,

  /** The snapshot that should replace this node's log of epoch 1 has not arrived. */
  shown: () => {
    const [reign, shown] = [reignOf(2, three), [] as Array<number>]
    const follow = Following.make({
      game: Gather,
      election: { now: () => ({ role: "peer", reign }) },
      logApplier: { rooms: { head: () => ({ reign: reignOf(1, three), seq: 9 }) } },
      stored: { show: (_: string, seq: number) => shown.push(seq) }
    } as unknown as Following.Dependencies)
    Effect.runSync(follow(self, { _tag: "shown", reign, logs: [{ room: mainRoom, seq: 9 as Seq }] }))
    return shown.length > 0 ? "seen: a follower shows events that no majority holds" : null
  },

  /** A member cannot load event 9 of a room. The new host has no copy, and another member's ends at event 8. */
  blocked: () => {
    const [reign, rooms] = [reignOf(2, three), new BlockedRooms(true)]
    const head = { room: mainRoom, reign: reignOf(1, three), seq: 9 as Seq }
    const context = {
      rooms: { blocking: { rooms, block: () => Effect.sync(() => rooms.add(head)) } },
      store: new RoomStore(Gather),
      links: { broadcast: () => Effect.void }
    } as unknown as HostContext
    const mine = new Hosting({
      self,
      reign,
      cause: "start",
      needsQuorum: true,
      deposed: null,
      forgot: false,
      knownStall: 0,
      sinceMs: 0
    })
    const { answered, isUnusable } = UnusableCopies.make(context)
    Effect.runSync(answered(mine, other, { _tag: "sync-answer", reign, forgot: false, heads: [], blocked: [head] }))
    if (!rooms.isClosed(mainRoom)) return "lost: a new room may replace a blocked one"
    return isUnusable(mine, idOf(3), { ...head, seq: 8 as Seq }) ? null : "lost: an outdated copy continues"
  },

  replay: () => {
    const opened = Room.numbered({ _tag: "opened", room: mainRoom, seed: 1, isTried: true }, null)
    const state = Room.apply(Gather, null, opened, reignOf(1, three)) as Room.RoomState
    const events = [Room.numbered({ _tag: "tick", inputs: [] }, state)]
    const applied = new Reapplying().apply(varied(Gather, { step: () => JSON.parse("") }), state, events)
    return applied.at(-1)?.state.ended ? "lost: edited rules end a stored match" : null
  },

  frozen: () => {
    let nowMs = 0
    const { onIteration, run } = LoopTimer.make(2_000, () => nowMs += 60_000)
    return run(() => attempt(() => Array.from({ length: 5 }, onIteration)), 1, 2_000, () => {})
      && "loops: a frozen tab suspends its room"
  },

  caught: () => {
    let nowMs = 0
    const { onIteration, run } = LoopTimer.make(2_000, () => nowMs += 100)
    return run(() => attempt(() => Array.from({ length: 99 }, onIteration)), 1, 2_000, () => {}) === null
      ? "loops: the result of an interrupted rule counts"
      : null
  },

  restart: () =>
    VirtualTime.runSync(
      Effect.gen(function*() {
        const cluster = yield* makeCluster({ settings: { quorum: true } })
        const { standings } = yield* cluster.start(1, { acceptedBefore: reignOf(4, three) })
        yield* advance(2_000)
        return standings.some(({ role }) => role === "host") ? "majority: one of three members hosts alone" : null
      }).pipe(Logger.withMinimumLogLevel(LogLevel.None))
    )
}
