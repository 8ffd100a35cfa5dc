/**
 * A newcomer joins three Raft voters, and the leader and another voter die at an arbitrary moment. No node ever
 * continues from a state older than one that a live node holds.
 */
import { Context, Effect } from "effect"
import { assert, describe, it } from "vitest"
import { mainRoom } from "../../../../src/protocol/Ids.ts"
import { Replica } from "../../../../src/services/host/Replica.ts"
import { Chance } from "../../../../src/tools/simulation/time/Chance.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { testSeed } from "../../../setup/chance.ts"
import { soaked } from "../../../setup/soak.ts"
import { advance, agreedHost, lostOf, makeCluster, setbacks, stateOf, statusOf, unlawfulReigns } from "./cluster.ts"
import { tallyOf } from "./tally.ts"

const schedules = Number(process.env["SCHEDULES"] ?? soaked(8, 60))
const first = testSeed

const game = tallyOf({ tickRate: 5 })

/** Runs one schedule and returns its outcome, for the statistics. */
const run = Effect.fnUntraced(function*(chance: Chance) {
  const cluster = yield* makeCluster({ election: "raft", game })
  const comer = 1 + chance.below(4)
  for (const n of [1, 2, 3, 4]) if (n !== comer) yield* cluster.start(n)
  yield* advance(900 + chance.below(100))
  const voters = cluster.live()
  const host = yield* agreedHost(voters)
  const leader = voters.find(({ peerId }) => peerId === host)
  assert.isDefined(leader, "three that start have a host")
  const [gone, left] = chance.shuffled(voters.filter((node) => node !== leader))
  const { seed } = yield* stateOf(leader!)

  // A newcomer is admitted within a few milliseconds, and becomes a voter a little later.
  const spanMs = chance.pick([20, 100, 500, 2_000])
  const deaths = [leader!, gone!].map((node) => ({ node, atMs: chance.float() * spanMs }))
  deaths.sort((a, b) => a.atMs - b.atMs)
  const newcomer = yield* cluster.start(comer)
  let atMs = 0
  for (const death of deaths) {
    yield* advance(death.atMs - atMs)
    atMs = death.atMs
    yield* cluster.kill(death.node)
  }
  yield* advance(2_500)

  const both = [left!, newcomer]
  for (const node of both) {
    assert.isNull((yield* statusOf(node)).behind, `node ${node.n} waits, and is not stalled`)
    assert.deepStrictEqual([setbacks(node.views), lostOf(node), unlawfulReigns(node)], [[], [], []], `node ${node.n}`)
  }
  const states = Effect.forEach(both, (node) => Context.get(node.context, Replica).state(mainRoom))
  const before = yield* states
  yield* advance(500)
  const after = yield* states
  const [old, young] = after
  assert.strictEqual(old?.seed, seed)
  const plays = after.map((state, i) => state !== null && state.clock > (before[i]?.clock ?? 0))
  if (young?.seed !== seed) return plays[1] ? "a game of its own" : "nothing yet"
  if (!plays[0] && !plays[1]) {
    for (const node of both) assert.strictEqual((yield* statusOf(node)).role, "electing", `node ${node.n}`)
    return "both wait"
  }
  assert.deepStrictEqual(plays, [true, true], "whoever has that state plays on with the others, or waits")
  assert.isNotNull(yield* agreedHost(both))
  return "both play on"
})

describe("a newcomer to a group that loses two of its three voters", () => {
  it(`never continues from an older state, in ${schedules} schedules`, { timeout: schedules * 60_000 }, () => {
    const ends = new Map<string, number>()
    // In the first schedule, the host has events for the newcomer but has lost its majority.
    for (const seed of [1_026, ...Array.from({ length: schedules }, (_, i) => first + i)]) {
      try {
        const end = VirtualTime.runSync(Effect.scoped(run(new Chance(BigInt(seed)))), { seed })
        ends.set(end, (ends.get(end) ?? 0) + 1)
      } catch (cause) {
        throw new Error(`SEED=${seed} SCHEDULES=1: ${cause instanceof Error ? cause.message : String(cause)}`, {
          cause
        })
      }
    }
    console.log([...ends].map(([end, many]) => `${end}: ${many}`).join(", "))
  })
})
