/** Clusters that play a committed game, and assertions for the nodes that survive a scenario. */
import { Context, Effect } from "effect"
import { assert } from "vitest"
import { ownState } from "../../../../src/core/room/context/OwnState.ts"
import * as Room from "../../../../src/core/room/Room.ts"
import { GroupDisk } from "../../../../src/layers/consensus/group/RaftGroupStorageMemory.ts"
import type { SeatId } from "../../../../src/protocol/Ids.ts"
import { NodeStatus } from "../../../../src/services/node/NodeStatus.ts"
import { unbroken as anyUnbroken } from "../../node/mesh/checks.ts"
import {
  agreedHost,
  type Cluster,
  idOf,
  makeCluster,
  type NodeOptions,
  stateOf,
  statesOf,
  statusOf,
  type TestNode
} from "../../node/mesh/cluster.ts"
import { tallyOf, type TallyState } from "../../node/mesh/tally.ts"

/** Every input affects the state, as does their order. */
export const game = tallyOf({ seatsMax: 16, name: "committed-tally", ordering: "committed" })

export const make = (options: Omit<NonNullable<Parameters<typeof makeCluster>[0]>, "game"> = {}) =>
  makeCluster({ ...options, game })

/** Waits for a condition, and returns its value. */
export const until = <A>(
  what: string,
  look: Effect.Effect<A | null | undefined | false>,
  withinMs = 10_000
): Effect.Effect<A> =>
  Effect.flatMap(look, (found) => {
    if (found !== null && found !== undefined && found !== false) return Effect.succeed(found)
    if (withinMs <= 0) throw new Error(`waited in vain for ${what}`)
    return Effect.zipRight(Effect.sleep(5), until(what, look, withinMs - 5))
  })

const votersOf = (node: TestNode) =>
  Effect.map(Context.get(node.context, NodeStatus).status, ({ election }) => election.voters)

/** Waits until these nodes all vote and follow one of them, and returns the leader. */
export const together = (cluster: Cluster, ns: ReadonlyArray<number>) =>
  until(
    `${ns.join(", ")} to be together`,
    Effect.gen(function*() {
      const nodes = ns.map((n) => cluster.node(n))
      const leader = yield* agreedHost(nodes)
      const voters = yield* Effect.forEach(nodes, votersOf)
      const all = ns.map(idOf).sort().join()
      return leader !== null && voters.every((ids) => [...ids].sort().join() === all)
        && nodes.find(({ peerId }) => peerId === leader)
    })
  )

/** Starts these nodes in order, with disks if they will restart, and waits until they form a group. */
export const founded = Effect.fnUntraced(function*(
  cluster: Cluster,
  ns: ReadonlyArray<number>,
  each: NodeOptions = {},
  disks?: Map<number, GroupDisk>
) {
  for (const n of ns) {
    const disk = new GroupDisk()
    disks?.set(n, disk)
    yield* cluster.start(n, { ...each, disk })
  }
  const leader = yield* together(cluster, ns)
  yield* until(
    "a room on all",
    Effect.map(Effect.forEach(cluster.live(), statesOf), (all) => all.every((rooms) => rooms.length > 0))
  )
  return leader
})

/** The total number of inputs applied. */
export const countOf = (state: Room.RoomState): number =>
  Object.values((ownState(state.game) as TallyState).seats).reduce((sum, { count }) => sum + count, 0)

export const awayAt = (state: Room.RoomState, node: TestNode | number): ReadonlyArray<SeatId> => {
  const id = typeof node === "number" ? idOf(node) : node.peerId
  return state.seats.filter((record) => record.node === id && record.awaySince !== null).map(({ seat }) => seat)
}

/** Waits until every node has committed further inputs from every player present. */
export const goesOn = (nodes: ReadonlyArray<TestNode>) =>
  Effect.gen(function*() {
    const before = yield* Effect.forEach(nodes, (node) => Effect.map(stateOf(node), ({ clock }) => clock))
    yield* until(
      "play to go on",
      Effect.map(
        Effect.forEach(nodes, (node) => stateOf(node)),
        (all) =>
          all.every(({ clock, seats }, at) =>
            clock > before[at]! + 5 && seats.every(({ awaySince, lastInput }) => awaySince !== null || lastInput > 0)
          )
      )
    )
  })

/** Stops play, and waits until all nodes have the same state. */
export const same = (nodes: ReadonlyArray<TestNode>) =>
  until(
    "the same state everywhere",
    Effect.map(
      Effect.forEach(nodes, (node) => stateOf(node)),
      (all) => new Set(all.map((state) => `${state.seq} ${Room.hash(state)}`)).size === 1 && all[0]!
    )
  )

/** Holds at any moment: nodes that have applied the same number of events have the same state. */
export const agree = (nodes: ReadonlyArray<TestNode>) =>
  Effect.map(Effect.forEach(nodes, (node) => stateOf(node)), (all) => {
    const bySeq = new Map<number, number>()
    for (const state of all) {
      const hash = Room.hash(state)
      assert.strictEqual(bySeq.get(state.seq) ?? hash, hash, `at event ${state.seq}`)
      bySeq.set(state.seq, hash)
    }
  })

/** Asserts that no promise was broken on these nodes, and nothing was rolled back. */
export const unbroken = (nodes: ReadonlyArray<TestNode>) =>
  Effect.gen(function*() {
    yield* agree(nodes)
    yield* anyUnbroken(nodes)
    for (const node of nodes) {
      assert.strictEqual((yield* statusOf(node)).counters.lossesTold, 0, `on node ${node.n}`)
    }
  })
