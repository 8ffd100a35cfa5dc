/** Rooms that end during play, because the game's rules throw or a peer forged their counters. */
import { Effect, flow, Logger, LogLevel } from "effect"
import { assert, describe } from "vitest"
import type * as Room from "../../../../src/core/room/Room.ts"
import { countMax, mainRoom, type Seq } from "../../../../src/protocol/Ids.ts"
import { ref, type Reign } from "../../../../src/protocol/Reign.ts"
import { Deployment } from "../../../../src/services/host/RuleErrors.ts"
import { foldAll } from "../../../core/logs.ts"
import { inTime } from "./checks.ts"
import { advance, idOf, makeCluster, stateOf, statusOf, type TestNode } from "./cluster.ts"
import * as Puppet from "./puppet.ts"
import { raceOf } from "./race.ts"
import { tallyOf, type TallyState, tallyStep } from "./tally.ts"

const ends = ({ notices }: TestNode) => notices.filter((notice) => "ended" in notice)
const ofRules = { room: mainRoom, ended: "rules" }
/** Quiet servers that store nothing. Any other node would suspend the room. */
const quiet = flow(
  Logger.withMinimumLogLevel(LogLevel.None),
  Effect.provideService(Deployment, { hasOperator: true, isStored: false })
)

describe("without storage, a server's main room whose rules throw", () => {
  const isDue = ({ seats, ticks }: TallyState) => ticks >= 60 && ticks < 160 && Object.keys(seats).length > 0
  const thrower = (state: TallyState): TallyState => {
    if (isDue(state)) throw new RangeError("the rules of this test")
    return state
  }
  const games = {
    "as the game goes on": tallyOf({ step: (state, inputs) => tallyStep(thrower(state), inputs) }),
    "when they are asked for a view": tallyOf({ view: thrower }),
    "when they are asked for the scores": tallyOf({ scores: (state) => ({ 1: thrower(state).ticks }) })
  }
  for (const [when, game] of Object.entries(games)) {
    inTime(`${when} ends on all nodes without crashing them, and is reopened`, () =>
      Effect.gen(function*() {
        const cluster = yield* makeCluster({ game })
        yield* cluster.startAll([1, 2, 3])
        yield* cluster.addBot(cluster.node(1))
        yield* advance(12_000)
        for (const node of cluster.live()) {
          assert.deepStrictEqual(ends(node), [ofRules], `node ${node.n}`)
          const { players, role } = yield* statusOf(node)
          assert.isEmpty(players)
          assert.strictEqual(role, node.n === 3 ? "host" : "peer")
          const { clock } = yield* stateOf(node)
          yield* advance(200)
          assert.isAbove((yield* stateOf(node)).clock, clock)
        }
        // Players can join the new room.
        yield* cluster.addBot(cluster.node(2))
        yield* advance(500)
        assert.lengthOf((yield* stateOf(cluster.node(1))).seats, 1)
      }).pipe(quiet))
  }

  inTime(
    "is reopened by the next host if a majority held its end, but the old host had not shown it",
    () =>
      Effect.gen(function*() {
        const cluster = yield* makeCluster({ game: games["as the game goes on"], settings: { quorum: true } })
        yield* cluster.startAll([3, 1, 2])
        const { seed } = yield* stateOf(cluster.node(3))
        yield* cluster.addBot(cluster.node(1))
        while (ends(cluster.node(1)).length === 0) {
          if (ends(cluster.node(3)).length > 0) {
            for (const n of [1, 2]) cluster.lan.network.clog(idOf(n), idOf(3), 100)
          }
          yield* advance(1)
        }
        yield* advance(10)
        yield* cluster.kill(cluster.node(3))
        yield* advance(3_000)
        for (const node of cluster.live()) assert.notEqual((yield* stateOf(node)).seed, seed, `node ${node.n}`)
      }).pipe(quiet)
  )
})

describe("a match whose game throws when handling absent players", () => {
  inTime("ends on all nodes without crashing them", () =>
    Effect.gen(function*() {
      const absence = () => assert.fail("the rules of this test")
      const cluster = yield* makeCluster({
        game: raceOf({ goal: 5_000, absence: "bot" }, { absence }),
        settings: { preempt: false }
      })
      yield* cluster.startAll([3, 1, 2], { bots: 1 })
      yield* advance(5_000)
      yield* cluster.kill(cluster.node(1))
      yield* advance(30_000)
      for (const node of cluster.live()) assert.deepStrictEqual(ends(node), [ofRules], `node ${node.n}`)
    }).pipe(quiet))
})

describe("a room with counters near their maximum", () => {
  const reign: Reign = {
    epoch: 5 as Reign["epoch"],
    host: idOf(3),
    members: [idOf(1), idOf(3)],
    root: { epoch: 1 as Reign["epoch"], host: idOf(3) }
  }
  const given = (share: number) =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster()
      const puppet = yield* Puppet.make(cluster.lan, 3)
      const node = yield* cluster.start(1)
      yield* advance(200)
      yield* puppet.follow(ref(reign))
      yield* puppet.say(1, "bully", { _tag: "coordinator", reign, cause: "start", over: [] })
      yield* advance(20)
      const seq = Math.floor(countMax * share) as Seq
      const snapshot: Room.RoomState = {
        room: mainRoom,
        seq,
        clock: 7 as Room.RoomState["clock"],
        reign: ref(reign),
        lineage: [{ reign: ref(reign), seq: 1 as Seq, clock: 0 as Room.RoomState["clock"] }],
        seed: 1,
        options: null,
        ended: false,
        nextSeat: 1 as Room.RoomState["nextSeat"],
        seats: [],
        match: null,
        game: foldAll([{ _tag: "opened", seq: 1 as Seq, room: mainRoom, seed: 1 }]).game
      }
      yield* puppet.say(1, "replication", { _tag: "snapshot", reign: ref(reign), snapshot, shown: seq, why: "join" })
      yield* advance(50)
      return { cluster, node, seq }
    })

  inTime("is ended by the next host, which opens a new one", () =>
    Effect.gen(function*() {
      const { cluster, node, seq } = yield* given(0.6)
      assert.strictEqual((yield* stateOf(node)).seq, seq)
      yield* cluster.lan.crash(idOf(3))
      yield* advance(3_000)
      assert.deepStrictEqual(ends(node), [{ room: mainRoom, ended: "numbers" }])
      const { clock, seq: now } = yield* stateOf(node)
      assert.isBelow(now, 1_000)
      assert.isAbove(clock, 10)
    }).pipe(quiet))

  inTime("is rejected if it could not be continued", () =>
    Effect.gen(function*() {
      const { node } = yield* given(0.9)
      assert.strictEqual((yield* statusOf(node)).counters.framesRejected, 1)
      assert.strictEqual((yield* statusOf(node)).seq, 0)
    }))
})
