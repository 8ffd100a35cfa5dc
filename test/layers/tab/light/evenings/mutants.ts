/** Mutants of replicas and light clients. Each scenario is named in `stories.ts`. */
import { edit, type Mutant } from "../../../../mutation/Mutant.ts"
import type { Scenario } from "./stories.ts"

const scenario = "all replicas crash right after some actions"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "leaving out the epochs of a dead successor",
    edits: [edit("core/tab/checkpoints/UsedEpochs.ts", "announced : 0, this.highest)", "announced : 0)")],
    scenario: "the successor crashes at once, and a former replica continues",
    caughtBy: /^kept:/
  },
  {
    lacks: "storing the position at once after a move",
    edits: [edit("core/client/session/PositionWriter.ts", "this.mayShowMove(latest, shown)", "false")],
    scenario: "a page crashes with the replicas, just after another player's move",
    caughtBy: /^told:/
  },
  {
    lacks: "storing that a notice is owed",
    edits: [edit("core/client/session/Positions.ts", "?? played.unreportedTicks", "")],
    scenario: "the successor shows a move and crashes before its notice, and the first history returns",
    caughtBy: /^told:/
  },
  {
    lacks: "a new checkpoint after a move",
    edits: [edit("core/tab/checkpoints/Rota.ts", "this.lacks.set(client, change)", "")],
    scenario,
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
    scenario,
    caughtBy: /^playable:/
  },
  {
    lacks: "the demotion of surplus replicas",
    edits: [edit("core/tab/roles/OwnRole.ts", "demoted.includes(own.id)", "false")],
    scenario,
    caughtBy: /^roles:/
  }
]
