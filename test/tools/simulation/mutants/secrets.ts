/** Mutants of private views. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import { at, forever, loss, type Scenario } from "./scenario.ts"

const scenario: Scenario = {
  game: "showdown",
  nodes: 1,
  players: 2,
  transport: "udp",
  durationMs: 3_000,
  network: { latencyMs: 40, jitterMs: 30 },
  faults: [at(1_500, loss(0.2, forever))]
}

export const secrets: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "choosing the private view by the client's token",
    edits: [edit("core/room/Secrets.ts", "claim.ownedAmong(state.seats)", "state.seats[0]")],
    scenario,
    caughtBy: /^private: .*not its own/
  },
  {
    lacks: "sending the changes of a private view",
    edits: [
      edit("core/client/session/ViewSender.ts", "if (own === before) return body", "if (before !== null) return body")
    ],
    scenario,
    caughtBy: /^private: .*differs/
  }
]
