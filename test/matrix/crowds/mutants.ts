/** Mutants of the admission of clients, and of the absences that do not count. */
import { edit, type Mutant } from "../../mutation/Mutant.ts"
import type { Scenario } from "./stories.ts"

const lockouts = "core/cluster/Lockouts.ts"
const waiting = "a seat is kept while its player waits in a queue, within a bound"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "keeping the seats of a lost gateway",
    edits: [edit(lockouts, "this.gateways.untilMs(record.node, nowMs)", "-Infinity")],
    scenario: "a player whose gateway has died gets time to move, but not for ever",
    caughtBy: /^forfeit/
  },
  {
    lacks: "keeping the seat of a player who waits",
    edits: [edit(lockouts, "record !== undefined", "false")],
    scenario: waiting,
    caughtBy: /^forfeit/
  },
  {
    lacks: "keeping seats while a gateway refuses connections",
    edits: [edit(lockouts, "this.fullAtMs = nowMs", "void nowMs")],
    scenario: "a seat is kept while its server is too full to hear whose connection it refuses",
    caughtBy: /^forfeit/
  },
  {
    lacks: "a bound on lockouts",
    edits: [edit(lockouts, "Math.min(untilMs, fromMs + lockoutMsMax)", "untilMs")],
    scenario: waiting,
    caughtBy: /^held/
  },
  {
    lacks: "keeping places for returning players after a restart",
    edits: [edit("layers/clients/sessions/ClientAllowances.ts", "newcomers.size >= margin", "false")],
    scenario: "after a restart, newcomers leave space for all the players who had a seat",
    caughtBy: /^limit/
  },
  {
    lacks: "asking for a seat above the limit on clients",
    edits: [
      edit(
        "layers/clients/sessions/Admission.ts",
        "session.isAboveLimit || quotas.isShortOfMemory()",
        "quotas.isShortOfMemory()"
      )
    ],
    scenario: "a full gateway admits a player who has a seat, and a newcomer once there is space",
    caughtBy: /^limit/
  }
]
