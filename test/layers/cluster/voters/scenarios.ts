/** Founding a cluster, replacing its voters and recovering it, with real runners in virtual time. */
import { Effect, type Scope } from "effect"
import { initial } from "../../../../src/core/raft/Configuration.ts"
import { fresh } from "../../../../src/core/raft/Entry.ts"
import { Disk } from "../../../../src/layers/consensus/raft/RaftStorageMemory.ts"
import { peerIdOf } from "../../../../src/layers/node/virtual/VirtualNode.ts"
import { check, eventually, machines, voting } from "./machines.ts"
import { twins } from "./twins.ts"

/** A running cluster of three voters. */
const three = Effect.gen(function*() {
  const start = yield* machines
  const [a, b, c] = yield* Effect.all([start(0), start(1), start(2)])
  for (const one of [a, b, c]) yield* eventually(one.isReady, "a founder is not ready")
  return { start, a, b, c, before: yield* voting(a, [0, 1, 2]) }
})

const detailOf = (start: Effect.Effect<unknown, unknown, Scope.Scope>) =>
  Effect.match(start, { onSuccess: () => "", onFailure: (error) => (error as { readonly detail: string }).detail })

export const scenarios = {
  ...twins,

  "each voter loses its disk in turn": Effect.gen(function*() {
    const { a, b, before, c, start } = yield* three
    let last = a
    for (const [rank, old] of [a, b, c].entries()) {
      yield* old.kill
      last = yield* start(rank)
      yield* eventually(last.isReady, "a wiped voter is not ready")
    }
    const after = yield* voting(last, [0, 1, 2])
    yield* check(after.cluster === before.cluster, "one cluster: the cluster was founded again")
    yield* check(!after.ids.some((id) => before.ids.includes(id)), "one vote: an empty disk has an old voter id")
  }),

  "two voters lose their disks, and the third is recovered": Effect.gen(function*() {
    const { a, b, before, c, start } = yield* three
    const { epoch } = yield* c.status
    yield* Effect.all([a.kill, b.kill])
    const wiped = yield* Effect.all([start(0), start(1)])
    yield* Effect.sleep(4_000)
    const stuck = wiped[0].voters.status()
    yield* check(stuck?.cluster === before.cluster, "one cluster: founded beside a running one")
    yield* check(stuck?.leader === null && !(yield* wiped[0].isReady), "one vote: empty disks have voted")

    yield* c.kill
    const recover = before.cluster.slice(0, 8)
    const [other, empty] = [
      yield* detailOf(start(2, { disk: c.disk, recover: "0" })),
      yield* detailOf(start(5, { recover }))
    ]
    yield* check(other.includes(`belongs to cluster ${recover}`), "no loss: another cluster is recovered")
    yield* check(empty.includes("no log to recover"), "no loss: an empty disk is recovered")
    const alone = yield* start(2, { disk: c.disk, recover })
    const after = yield* voting(alone, [2])
    yield* check(after.cluster !== before.cluster, "one cluster: the lost voters could still join")
    for (const one of wiped) {
      yield* check((yield* one.stopsWithin(5_000)).includes("Restart all"), "settles: a runner keeps its old cluster")
      yield* one.kill
    }
    yield* eventually(alone.isReady, "the recovered runner is not ready")
    yield* check((yield* alone.status).epoch > epoch, "no loss: the registry starts again")
    for (const one of yield* Effect.all([start(0), start(1)])) {
      yield* eventually(one.isReady, "an empty runner is not ready")
      yield* alone.voters.change({ _tag: "add", runner: one.peerId })
    }
    yield* voting(alone, [0, 1, 2])
    yield* alone.kill
    // The operator has left the option in place.
    const again = yield* voting(yield* start(2, { disk: c.disk, recover }), [0, 1, 2])
    yield* check(again.cluster === after.cluster, "one cluster: recovered twice")
  }),

  "two voters lose their disks, and the third is slow to read its own": Effect.gen(function*() {
    const { a, b, before, c, start } = yield* three
    yield* Effect.all([a.kill, b.kill, c.kill])
    const slow = yield* Effect.fork(start(2, { disk: c.disk, loadMs: 6_000 }))
    yield* Effect.sleep(10)
    const wiped = yield* Effect.all([start(0), start(1)])
    yield* slow
    yield* Effect.sleep(2_000)
    for (const { voters } of wiped) {
      yield* check(voters.status()?.cluster === before.cluster, "one cluster: founded beside a starting voter")
    }
  }),

  "an operator grows a cluster, replaces its leader and removes a dead voter": Effect.gen(function*() {
    const start = yield* machines
    const list = [0]
    const [a, b, c, d] = yield* Effect.all([
      start(0, { list }),
      start(1, { list }),
      start(2, { list }),
      start(3, { list })
    ])
    for (const one of [a, b, c, d]) yield* eventually(one.isReady, "a runner is not ready")
    const refuses = (change: Parameters<typeof b.refusalOf>[0], reason: string) =>
      Effect.flatMap(
        b.refusalOf(change),
        (detail) => check(detail.includes(reason), `available: not refused with "${reason}"`)
      )
    yield* refuses({ _tag: "remove", voter: a.peerId }, "is the last voter")
    yield* refuses({ _tag: "add", runner: "nobody" }, "reaches no runner")
    for (const { peerId } of [b, c]) yield* d.voters.change({ _tag: "add", runner: peerId })
    yield* check((yield* voting(d, [0, 1, 2])).survives === 1, "available: three voters survive no failure")
    yield* refuses({ _tag: "replace", voter: a.peerId, by: b.peerId }, "is already a voter")
    yield* a.voters.change({ _tag: "replace", voter: a.peerId, by: d.peerId })
    yield* voting(a, [1, 2, 3])
    yield* c.kill
    yield* Effect.sleep(1_000)
    yield* refuses({ _tag: "remove", voter: d.peerId }, "no majority of the voters would be up")
    yield* b.voters.change({ _tag: "remove", voter: c.peerId })
    yield* voting(b, [1, 3])
  }),

  "a successor's disk stalls, and the operator cancels the replacement": Effect.gen(function*() {
    const { a, b, start } = yield* three
    let writes = 0
    const d = yield* start(3, {
      disk: new Disk({ sync: Effect.suspend(() => writes++ === 0 ? Effect.void : Effect.never) })
    })
    yield* eventually(d.isReady, "a runner is not ready")
    yield* b.voters.change({ _tag: "replace", voter: a.peerId, by: d.peerId })
    yield* Effect.sleep(2_000)
    const roles = [a, d].map(({ peerId }) => b.voters.status()!.members.find((one) => one.peerId === peerId)?.role)
    yield* check(roles.join() === "voter,learner", "available: the voters change before the learner has caught up")
    yield* b.voters.change({ _tag: "remove", voter: d.peerId })
    yield* voting(b, [0, 1, 2])
  }),

  "a majority founds the cluster, a late voter joins it, moves, and is copied": Effect.gen(function*() {
    const start = yield* machines
    const a = yield* start(0)
    yield* Effect.sleep(4_000)
    yield* check(a.voters.status() === null, "one cluster: founded by a minority")
    yield* eventually((yield* start(1)).isReady, "two of three found no cluster")
    const c = yield* start(2)
    const before = yield* voting(a, [0, 1, 2])
    yield* eventually(c.isReady, "the late voter is not ready")
    yield* c.kill
    yield* start(5, { list: [0], disk: c.disk })
    const after = yield* voting(a, [0, 1, 5])
    yield* check(after.ids.join() === before.ids.join(), "no loss: a moved disk lost its vote")
    yield* Effect.sleep(500)
    const copy = yield* start(6, { disk: c.disk.copy() })
    yield* check((yield* copy.stopsWithin(3_000)).includes("is a copy"), "one vote: a copy of a voter's disk runs")
    yield* voting(a, [0, 1, 5])
  }),

  "founders have different lists": Effect.gen(function*() {
    const start = yield* machines
    const [a] = yield* Effect.all([start(0), start(1, { list: [0, 1, 3] })])
    yield* Effect.sleep(4_000)
    yield* check(a.voters.status() === null, "one cluster: founded with a runner that counts towards another majority")
  }),

  "a listed name does not resolve": Effect.gen(function*() {
    const start = yield* machines
    const incomplete = { list: [0], unresolved: ["two.example"] }
    const alone = yield* start(0, incomplete)
    yield* check((yield* alone.stopsWithin(15_000)) === "", "settles: a runner gives up on a name")
    yield* check(alone.voters.status() === null, "one cluster: founded from a part of the list")
    yield* check(
      /do not resolve.*two\.example/.test((yield* alone.status).waitsFor!),
      "settles: the name is not reported"
    )
    yield* alone.kill
    yield* start(0, { list: [0] })
    yield* eventually((yield* start(1, incomplete)).isReady, "the other names do not find the cluster")
  }),

  "names resolve late and wrongly, and a wiped voter returns at another address": Effect.gen(function*() {
    const startAt = yield* machines
    const placeOf = (rank: number) => ({ address: `10.0.0.${rank}`, port: 1 })
    let ranks: ReadonlyArray<number | null> = [null, null, null]
    const entries = () =>
      ranks.map((rank, at) => ({
        listedAs: `game-${at}:1`,
        ...rank === null ? { peerId: null, place: null } : { peerId: peerIdOf(rank), place: placeOf(rank) }
      }))
    const start = (rank: number) => startAt(rank, { entries, advertised: placeOf(rank) })
    const a = yield* start(0)
    ranks = [0, 0, 0]
    yield* Effect.sleep(5_000)
    yield* check(a.voters.status() === null, "one cluster: one runner counts as three")
    ranks = [0, 1, 9]
    const b = yield* start(1)
    yield* eventually(b.isReady, "two of three found no cluster")
    yield* start(2)
    ranks = [0, 1, 2]
    yield* voting(a, [0, 1, 2])
    yield* b.kill
    yield* start(4)
    ranks = [0, 4, 2]
    yield* voting(a, [0, 2, 4])
  }),

  "separately founded clusters meet": Effect.gen(function*() {
    const start = yield* machines
    const alone = yield* start(0, { list: [0] })
    const first = yield* voting(alone, [0])
    yield* alone.kill
    const other = yield* start(1, { list: [1] })
    const second = yield* voting(other, [1])
    const back = yield* start(0, { list: [0, 1], disk: alone.disk })
    yield* Effect.sleep(3_000)
    for (const [one, { cluster }] of [[back, first], [other, second]] as const) {
      const { peers, sharding } = yield* one.status
      yield* check(peers.length === 0 && sharding!.voters!.cluster === cluster, "one cluster: two clusters are linked")
      yield* eventually(one.isReady, "a runner is not ready")
      const namesBoth = [first, second].every((each) => sharding!.voters!.conflict?.includes(each.cluster.slice(0, 8)))
      yield* check(namesBoth, "settles: the conflict is not reported")
    }
    yield* other.kill
    yield* Effect.sleep(17_000)
    yield* check(back.voters.status()!.conflict === undefined, "settles: a past conflict is still reported")
  }),

  "logs of an earlier release keep their ids, and a voter is replaced": Effect.gen(function*() {
    const start = yield* machines
    const ids = [0, 1, 2].map(peerIdOf)
    const [a] = yield* Effect.forEach([0, 1, 2], (rank) => {
      const disk = new Disk()
      return Effect.zipRight(disk.open().write([{ ...fresh(initial(ids)), keepTo: 0 }]), start(rank, { disk }))
    })
    yield* check((yield* voting(a!, [0, 1, 2])).ids.join() === ids.join(), "no loss: the voters have new ids")
    const d = yield* start(3)
    yield* eventually(d.isReady, "a runner is not ready")
    yield* d.voters.change({ _tag: "replace", voter: ids[1]!, by: d.peerId })
    yield* voting(a!, [0, 2, 3])
  })
}
