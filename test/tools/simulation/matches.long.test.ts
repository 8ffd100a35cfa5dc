import { assert, it } from "vitest"
import { Pong } from "../../../src/entries/games.ts"
import * as Simulation from "../../../src/tools/simulation/Simulation.ts"
import { settings } from "./settings.ts"

it("a match is played to its end, and another starts", () => {
  const room = { ...Pong.match!.defaults, seats: 4, points: 1 }
  const stages: Array<string> = []
  const write = (line: string): void => {
    // Read from the cluster's own messages, because views are bit-packed.
    const stage = /"stage":"(\w+)"/.exec(line)?.[1] ?? stages.at(-1)
    if (stage !== undefined && stage !== stages.at(-1)) stages.push(stage)
  }
  const given = settings({ players: 4, transport: "udp", game: Pong, room, script: { faults: [] }, durationMs: 20_000 })
  assert.isNull(Simulation.run(given, { kept: 0, write }).violation)
  assert.match(stages.join(), /lobby,.*countdown,playing,.*countdown,playing/)
})
