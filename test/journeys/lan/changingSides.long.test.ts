/** Seven real nodes with a quorum, in network namespaces. The cluster grows during a split, and a node changes sides. */
import { Effect } from "effect"
import { strict as assert } from "node:assert"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { test } from "vitest"
import { fileName } from "../../../src/layers/network/identity/NodeIdentityKept.ts"
import { peerIdOf } from "../../../src/layers/node/virtual/VirtualNode.ts"
import * as Faults from "../../../src/programs/measure/bench/lan/Faults.ts"
import * as LanNetwork from "../../../src/programs/measure/bench/lan/LanNetwork.ts"
import * as NodeProcess from "../../../src/programs/measure/bench/NodeProcess.ts"
import type { Status } from "../../../src/protocol/Status.ts"
import { acknowledgements, losses } from "../process/botLog.ts"
import { agreed, program, temporaryDirectory } from "../process/nodes.ts"
import { missing } from "./bench.ts"

/** Each node's place, which is also the rank of its id. A hosts, and B would host the three that it ends up with. */
const [D, E, C, F, G, B, A] = [0, 1, 2, 3, 4, 5, 6] as const
const everyone = [A, B, C, D, E, F, G]

/** Long enough for B, D and E to elect a host if they could. */
const watchMs = 4_000

const scenario = Effect.gen(function*() {
  const { apply, ground } = yield* LanNetwork.make(everyone.length)
  const nodes = new Map<number, NodeProcess.NodeProcess>()
  const start = Effect.fnUntraced(function*(index: number) {
    const directory = temporaryDirectory()
    const identity = { hostless: 1, peerId: peerIdOf(index), incarnation: 0, reign: null }
    writeFileSync(join(directory, fileName), JSON.stringify(identity))
    const [botLog, more] = [join(temporaryDirectory(), "bot"), ["--quorum", "--no-preempt", "--data-dir", directory]]
    const options = { index, ground, cluster: "sides", discoveryPort: 50_000, botLog, more, program }
    nodes.set(index, yield* NodeProcess.start({ ...options, env: { GAME_WARM_UP: "0" } }))
  })
  const until = (what: string, places: ReadonlyArray<number>, holds: (status: Status) => boolean) =>
    NodeProcess.until(
      Effect.map(NodeProcess.statuses(places.map((place) => nodes.get(place)!)), (answers) => {
        const all = answers.filter((status) => status !== null)
        return all.length === places.length && all.every((one) => agreed(one, all) && holds(one)) ? all : null
      }),
      what,
      { timeoutMs: 60_000 }
    )
  const admit = Effect.fnUntraced(function*(place: number, beside: ReadonlyArray<number>) {
    yield* start(place)
    const votes = ({ election }: Status) => election.voters.includes(peerIdOf(place))
    yield* until(`node ${place + 1} to be a member`, [place, ...beside], votes)
  })
  const acknowledged = (place: number): number => acknowledgements(nodes.get(place)!.botLog)
  const plays = (place: number) => {
    const before = acknowledged(place)
    const look = Effect.sync(() => acknowledged(place) > before + 3 || null)
    return NodeProcess.until(look, `the bot of node ${place + 1} to play`, { timeoutMs: 60_000 })
  }

  const founders = [A, B, C, D, E]
  for (const [at, place] of founders.entries()) yield* admit(place, founders.slice(0, at))
  for (const place of [A, B]) yield* plays(place)

  yield* apply(Faults.split([A, B, C, F, G], [D, E]))
  yield* admit(F, [A, B, C])
  yield* admit(G, [A, B, C, F])
  // Meanwhile D and E keep trying to elect a host.
  yield* Effect.sleep(2_000)

  yield* apply(Faults.split([A, C, F, G], [B, D, E]))
  yield* plays(A)
  const stopped = acknowledged(B)
  yield* Effect.sleep(watchMs)
  yield* plays(A)
  assert.equal(acknowledged(B), stopped, "B plays with a majority of the old members")

  yield* apply(Faults.none)
  const healed = yield* until("one host", everyone, () => true)
  for (const place of [A, B]) yield* plays(place)
  assert.deepEqual(losses(nodes.get(A)!.botLog), [])
  // Only A is checked, because a newcomer on a busy machine may begin a match before it hears the others.
  assert.equal(healed[0]!.counters.lossesTold, 0)
})

test.skipIf(missing !== null)(
  "a majority of an outdated member list does not play, and no acknowledged input is lost",
  () => Effect.runPromise(Effect.scoped(scenario))
)
