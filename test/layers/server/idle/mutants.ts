import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import type { Scenario } from "./play.ts"

const idleness = "core/cluster/Idleness.ts"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "excusing the silence of idle peers",
    edits: [edit("layers/network/health/FailureDetectorBeats.ts", `state.isPatient = idle === "patient"`, "")],
    scenario: "an idle cluster sends few messages, and stays undisturbed",
    caughtBy: /^undisturbed:/
  },
  {
    lacks: "waking when a peer has work",
    edits: [
      edit(idleness, `? "patient" : "idle"`, `? "patient" : "patient"`),
      edit(idleness, `step === undefined && this.step === "patient"`, "false"),
      edit(idleness, `if (step !== "patient") return false`, "continue")
    ],
    scenario: "a first room whose owner falls silent at once fails over as fast as ever",
    caughtBy: /^failover:/
  },
  {
    lacks: "waking when the storage hangs",
    edits: [edit("layers/server/rooms/Storing.ts", "nowMs() - askedMs > slowAfterMs", "false")],
    scenario: "runners that have become idle keep their leases when the database hangs",
    caughtBy: /^lease:/
  },
  {
    lacks: "waking after a missed heartbeat",
    edits: [edit(idleness, "!isMissing && nowMs", "nowMs")],
    scenario: "a gateway that falls silent while idle is suspected",
    caughtBy: /^noticed:/
  }
]
