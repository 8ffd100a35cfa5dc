/** Mutants of replicas and light clients. Each scenario is named in `stories.ts`. */
import { edit, type Mutant } from "../../../../mutation/Mutant.ts"
import type { Scenario } from "./stories.ts"

const scenario = "all replicas crash right after some actions"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "storing the position at once after a move",
    edits: [edit("core/client/session/PositionWriter.ts", "this.mayShowMove(latest, shown)", "false")],
    scenario: "a page crashes with the replicas, just after another player's move",
    caughtBy: /^told:/
  },
  {
    lacks: "a new checkpoint after a move",
    edits: [edit("core/tab/checkpoints/Rota.ts", "this.lacks.set(client, change)", "")],
    scenario: "all replicas crash a while after some actions",
    caughtBy: /^kept:/
  },
  {
    lacks: "the notice after a takeover",
    edits: [edit("browser/client/RoomNotices.ts", "output._tag === \"set-back\"", "false")],
    scenario,
    caughtBy: /^told:/
  },
  {
    lacks: "a light client's own promotion",
    edits: [edit("layers/tab/Roles.ts", "return start()", "return")],
    scenario: "all replicas crash a while after some actions",
    caughtBy: /^playable:/
  },
  {
    lacks: "the demotion of surplus replicas",
    edits: [edit("core/tab/roles/OwnRole.ts", "demoted.includes(own.id)", "false")],
    scenario,
    caughtBy: /^roles:/
  }
]
