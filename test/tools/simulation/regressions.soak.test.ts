/** Runs the seeds with which the simulator found bugs. `findings.test.ts` guards their scripted tests. */
import { assert, describe, it } from "vitest"
import { Gather, Pong, Raftian } from "../../../src/entries/games.ts"
import { faultKinds } from "../../../src/tools/simulation/faults/Fault.ts"
import * as Simulation from "../../../src/tools/simulation/Simulation.ts"
import { findings, later, latest } from "./findings.ts"

const servers = { nodes: 3, players: 4, transport: "udp" } as const
const pongOfFour = { game: Pong, room: { seats: 4, points: 2, absence: "bot" } } as const

describe("regression", () => {
  for (
    const {
      cluster,
      election = "bully",
      internet = false,
      kinds,
      knew = [],
      mode,
      nodes,
      only = null,
      pong,
      preempt = true,
      quorum,
      raftian,
      seconds,
      seed,
      what
    } of findings
  ) {
    it(`${what} (seed ${seed})`, () => {
      const { violation } = Simulation.run({
        ...Simulation.defaults,
        ...(cluster === true ? servers : {}),
        ...(nodes === undefined ? {} : { nodes, players: 1 }),
        seed,
        durationMs: seconds * 1_000,
        ...(pong === true ? pongOfFour : { game: raftian === true ? Raftian : Gather }),
        only,
        kinds: kinds ?? faultKinds.filter((kind) => !(later.has(kind) || latest.has(kind)) || knew.includes(kind)),
        every: kinds !== undefined,
        mode,
        election,
        internet,
        preempt,
        quorum
      })
      assert.isNull(violation)
    })
  }
})
