/**
 * Mutants on wide-area paths. Oracles allow more time there, so each one whose deadline grows must still catch a mutant
 * that it catches on a LAN.
 */
import type { Paths } from "../../../../src/tools/simulation/Paths.ts"
import type { Mutant } from "../../../mutation/Mutant.ts"
import { clients } from "./clients.ts"
import { elections } from "./elections.ts"
import { network } from "./network.ts"
import { replication } from "./replication.ts"
import { A, at, B, C, crash, forever, hangDisk, pause, type Scenario } from "./scenario.ts"

/** Round trips of about 80 ms, with 2 % loss. */
const lossy: Paths = { upMs: [17, 17, 17], jitterMs: 6, loss: 0.02 }

/** The last node founds the game. */
const onPaths = (scenario: Scenario): Scenario => ({ paths: lossy, startsMs: [20, 20, 0], ...scenario })

const again = (lacks: string, scenario: Scenario): Mutant<Scenario> => {
  const { caughtBy, edits } = [...clients, ...elections, ...network, ...replication].find((mutant) =>
    mutant.lacks === lacks
  )!
  return { lacks: `${lacks}, on long paths`, edits, caughtBy, scenario: onPaths(scenario) }
}

export const paths: ReadonlyArray<Mutant<Scenario>> = [
  again("the timeout for OK", {
    durationMs: 8_500,
    startsMs: [20, 1_500, 0],
    faults: [at(1_501, hangDisk(B, forever)), at(3_000, crash(C))]
  }),
  again("discounting a node's own pause when it times its peers", {
    nodes: 2,
    startsMs: [20, 0],
    durationMs: 7_500,
    faults: [at(6_000, pause(A, 1_000))]
  }),
  again("probing the host before following a claimant that has lost it", {
    durationMs: 8_000,
    faults: [at(6_500, { kind: "bridge", side: [B], bridge: A, forMs: forever })]
  }),
  again("relaying links through other nodes", {
    durationMs: 8_000,
    faults: [at(1_500, { kind: "sparse", pairs: [[A, B], [B, C]], forMs: forever })]
  }),
  again("heartbeat views for clients that extrapolate", {
    nodes: 1,
    startsMs: [0],
    players: 2,
    transport: "udp",
    durationMs: 15_000,
    faults: []
  }),
  again("ending a room whose rules throw", {
    nodes: 2,
    startsMs: [20, 0],
    mode: "liveness",
    durationMs: 2_500,
    faults: [at(1_500, { kind: "rules" })]
  })
]
