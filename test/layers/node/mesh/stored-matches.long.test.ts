/** A stored match against one that has only just begun, and how its loss is reported. */
import { Context, Effect, Logger, LogLevel } from "effect"
import { assert, describe, it } from "vitest"
import * as Room from "../../../../src/core/room/Room.ts"
import { MemoryDisk } from "../../../../src/layers/peer/journal/JournalMemory.ts"
import { Journal } from "../../../../src/services/storage/Journal.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { advance, agreedHost, idOf, lostOf, makeCluster, stateOf, type TestNode } from "./cluster.ts"

const modes = { bully: {}, quorum: { settings: { quorum: true } }, raft: { election: "raft" } } as const

const inTime = (name: string, body: () => Parameters<typeof VirtualTime.runSync<void, unknown>>[0]) =>
  it(name, () => VirtualTime.runSync(Logger.withMinimumLogLevel(body(), LogLevel.None)))

const withJournals = Effect.fnUntraced(function*(mode: keyof typeof modes) {
  const cluster = yield* makeCluster(modes[mode])
  const disks = new Map<number, MemoryDisk>()
  const start = (n: number, options: Parameters<typeof cluster.start>[1] = {}) => {
    const journal = options.journal ?? new MemoryDisk()
    disks.set(n, journal)
    return cluster.start(n, { ...options, journal })
  }
  /** Kills a node. Returns its last state, and an effect that restarts it. */
  const kill = Effect.fnUntraced(function*(n: number) {
    const node = cluster.node(n)
    const journal = new MemoryDisk()
    for (const [name, file] of disks.get(n)!.files) journal.files.set(name, { ...file, writes: [...file.writes] })
    const [state, acceptedBefore] = [yield* stateOf(node), node.standings.at(-1)!.reign!]
    yield* cluster.kill(node)
    return { state, restart: Effect.suspend(() => start(n, { journal, acceptedBefore })) }
  })
  const allContinue = Effect.fnUntraced(function*(state: Room.RoomState) {
    assert.isNotNull(yield* agreedHost(cluster.live()))
    for (const node of cluster.live()) {
      const now = yield* stateOf(node)
      assert.isTrue(now.seed === state.seed && Room.contains(now, state), `node ${node.n}`)
    }
  })
  return { cluster, start, kill, allContinue }
})

/** Whether one of the node's replays holds the history that ended with this state. */
const hasReplayOf = Effect.fnUntraced(function*({ context }: TestNode, { seed, seq }: Room.RoomState) {
  const journal = Context.get(context, Journal)
  const replays = yield* Effect.forEach(yield* journal.recordings, ({ id }) => journal.read(id))
  return replays.some((all) => all[0]?.from?.seed === seed && Math.abs(all.at(-1)!.last - seq) < 100)
})

describe("a stored match wins over one that has only just begun", () => {
  for (const [holder, empty] of [[1, 5], [5, 1]] as const) {
    inTime(`when node ${empty} starts first with an empty directory`, () =>
      Effect.gen(function*() {
        const { allContinue, kill, start } = yield* withJournals("bully")
        yield* start(holder, { bots: 1 })
        yield* advance(8_000)
        const stored = yield* kill(holder)
        const early = yield* start(empty, { bots: 1 })
        yield* advance(3_000)
        const begun = yield* stateOf(early)
        const back = yield* stored.restart
        yield* advance(2_000)
        yield* allContinue(stored.state)
        assert.deepEqual([lostOf(early).length, lostOf(back).length], [1, 0])
        assert.isTrue(yield* hasReplayOf(early, begun))
      }))

    inTime(`when node ${empty} has stored the short match too, under a newer epoch`, () =>
      Effect.gen(function*() {
        const { allContinue, kill, start } = yield* withJournals("bully")
        yield* start(holder, { bots: 1 })
        yield* advance(8_000)
        const stored = yield* kill(holder)
        yield* start(empty, { bots: 1 })
        yield* advance(1_000)
        yield* (yield* kill(empty)).restart
        yield* advance(1_000)
        const short = yield* (yield* kill(empty)).restart
        yield* stored.restart
        yield* advance(2_000)
        yield* allContinue(stored.state)
        assert.lengthOf(lostOf(short), 1)
      }))
  }

  for (const mode of ["bully", "quorum", "raft"] as const) {
    inTime(`that has more members, when the two meet later (${mode})`, () =>
      Effect.gen(function*() {
        const { allContinue, cluster, kill, start } = yield* withJournals(mode)
        yield* start(1, { bots: 1 })
        yield* advance(10_000)
        const stored = yield* kill(1)
        yield* cluster.lan.detach(idOf(1))
        const early = [yield* start(2, { bots: 1 }), yield* start(3, { bots: 1 })]
        yield* advance(2_000)
        yield* stored.restart
        yield* advance(3_000)
        yield* cluster.lan.attach(idOf(1))
        yield* advance(4_000)
        yield* allContinue(stored.state)
        for (const node of early) assert.lengthOf(lostOf(node), 1)
      }))
  }
})

inTime(
  "a node reports and keeps stored play that gives way to a stale node's, which has played on alone",
  () =>
    Effect.gen(function*() {
      const { kill, start } = yield* withJournals("bully")
      for (const n of [1, 2]) yield* start(n, { bots: 1 })
      yield* advance(2_000)
      const stale = yield* kill(1)
      yield* advance(3_000)
      const stored = yield* kill(2)
      yield* stale.restart
      yield* advance(9_000)
      const back = yield* stored.restart
      yield* advance(1_000)
      assert.isFalse(Room.contains(yield* stateOf(back), stored.state))
      assert.closeTo(lostOf(back)[0]!.ticks, stored.state.clock - stale.state.clock, 3)
      assert.isTrue(yield* hasReplayOf(back, stored.state))
    })
)
