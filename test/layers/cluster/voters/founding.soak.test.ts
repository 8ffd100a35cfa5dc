/** Five empty runners list each other and start at once, while their network is cut at random. */
import { Effect, Logger, LogLevel, Random } from "effect"
import { assert, test } from "vitest"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { freshSeeds } from "../../../setup/soak.ts"
import { eventually, machines, voting } from "./machines.ts"

const list = [0, 1, 2, 3, 4]

/** Returns the ids of the clusters that any runner has ever belonged to. */
const founding = Effect.gen(function*() {
  const start = yield* machines
  const runners = yield* Effect.forEach(list, (rank) => start(rank, { list }))
  const [clusters, { lan }] = [new Set<string>(), runners[0]!]
  for (const { voters } of runners) voters.watch(() => voters.cluster && clusters.add(voters.cluster.id))
  const pairs = runners.flatMap((a, at) => runners.slice(at + 1).map((b) => [a.peerId, b.peerId] as const))
  for (let round = 0; round < 4; round++) {
    const share = yield* Random.nextRange(0.2, 0.8)
    for (const [a, b] of pairs) {
      const cut = yield* Random.choice(
        [lan.cut(a, b), lan.cut(a, b), lan.cutOneWay(a, b), lan.cutOneWay(b, a)] as const
      )
      if ((yield* Random.next) < share) yield* cut
    }
    yield* Effect.sleep(yield* Random.nextIntBetween(100, 3_500))
    for (const [a, b] of pairs) yield* lan.heal(a, b)
  }
  for (const one of runners) {
    yield* voting(one, list)
    yield* eventually(one.isReady, "a runner is not ready")
  }
  return [...clusters]
})

test.each(freshSeeds(40))("five empty runners form one cluster, seed %i", (seed) => {
  assert.lengthOf(VirtualTime.runSync(Logger.withMinimumLogLevel(founding, LogLevel.None), { seed }), 1)
})
