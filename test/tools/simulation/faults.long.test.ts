/** Each kind of fault can be injected, and a cluster keeps its promises under it. */
import { assert, it } from "vitest"
import { type Fault, type FaultKind, faultKinds } from "../../../src/tools/simulation/faults/Fault.ts"
import * as Simulation from "../../../src/tools/simulation/Simulation.ts"
import { tallyOf } from "../../layers/node/mesh/tally.ts"
import { A, at, B, C } from "./mutants/scenario.ts"
import { settings } from "./settings.ts"

/** Long enough for a failover. */
const forMs = 800
const downMs = 400
const all = [A, B, C]

/** C is the host. */
const details: { readonly [Kind in FaultKind]: Omit<Extract<Fault, { readonly kind: Kind }>, "kind"> } = {
  "crash": { slot: C, tasks: 7, torn: true, downMs },
  "quit": { slot: C, downMs },
  "storm": { slots: [B, C], crash: true, withinMs: 100, downMs },
  "pause": { slot: C, forMs },
  "slow": { slot: C, runMs: 10, stopMs: 150, forMs },
  "partition": { side: [C], forMs },
  "one-way": { side: [C], forMs },
  "bridge": { side: [C], bridge: B, forMs },
  "ring": { order: all, forMs },
  "flapping": { slot: C, periodMs: 600, forMs },
  "latency": { latencyMs: 60, jitterMs: 60, forMs },
  "loss": { share: 0.2, forMs },
  "duplication": { share: 0.3, forMs },
  "corruption": { share: 0.1, forMs },
  "bandwidth": { bytesPerSecond: 20_000, forMs },
  "clog": { from: C, to: A, forMs },
  "stuck": { from: C, to: A, forMs },
  "blocked": { from: C, to: A, both: true, forMs },
  "clog-reign": { forMs },
  "disk": { slot: C, forMs },
  "full-disk": { slot: C, forMs },
  "failed-task": { slot: C, which: 0.5, downMs },
  "lies": { slot: C, forMs },
  "rules": {},
  "clock-step": { slot: C, stepMs: -5_000 },
  "clock-drift": { ppm: [-500, 0, 500] },
  "starved": { slots: all, runMs: 5, waitsMs: [50, 300, 120], forMs },
  "narrow": { from: C, to: A, both: false, passingBytes: 12, forMs },
  "sparse": { pairs: [[A, B], [B, C]], forMs },
  "readdress": { slot: C },
  "second-network": { slots: [B, C], isOnly: true, forMs },
  "blackout": { order: all, power: true, downMs, apartMs: 100 },
  "lying-disk": { slot: C, how: "flipped", downMs },
  "wiped-dir": { slot: C, downMs, othersLateMs: 500 },
  "copied-dir": { slot: C, afterMs: 100, isApart: false },
  "restart": { stops: all, starts: all, crash: false, stopApartMs: 200, downMs, startApartMs: 200 },
  "cloned-dir": { slot: C, side: [A], forMs },
  "split": { side: [C], movers: [B], movesMs: [400], forMs },
  "join": { slot: C },
  "leave": { slot: C },
  "handover": { which: 0 },
  "late": { share: 1, lateMs: 300, forMs },
  "slow-snapshot": { lateMs: 300, forMs }
}

it.each(faultKinds)("a simulation keeps all promises under %s", (kind) => {
  const { fired, violation } = Simulation.run(settings({
    game: tallyOf(),
    // This fault waits three seconds for a new host.
    durationMs: kind === "clog-reign" ? 5_000 : 2_500,
    script: { disks: "100ms", faults: [at(1_000, { kind, ...details[kind] } as Fault)] }
  }))
  assert.isNull(violation)
  assert.strictEqual(fired.get(kind), 1)
})
