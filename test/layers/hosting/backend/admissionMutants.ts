/** Mutants of sign-in and quotas. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import type { Scenario } from "./admission.ts"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "refusing a gateway without onAuth",
    edits: [edit("layers/server/RunnerEngine.ts", "!hasAccounts || accounts === true", "true")],
    scenario: "a gateway without onAuth admits nobody",
    caughtBy: /^admitted/
  },
  {
    lacks: "silencing a removed account",
    edits: [edit("layers/clients/sessions/ClientMessages.ts", "this.isRemoved(room)", "false")],
    scenario: "a removed account with a long id cannot act as a spectator",
    caughtBy: /^admitted/
  },
  {
    lacks: "closing a refused connection",
    edits: [edit("layers/clients/sessions/SignIns.ts", "now() + closeAfterMs", "Infinity")],
    scenario: "a refused connection is closed, and gets no second attempt",
    caughtBy: /^open/
  },
  {
    lacks: "dropping the earlier token after a refusal",
    edits: [edit("browser/client/SignIn.ts", "!isTemporary && this.accepted !== null", "false")],
    scenario: "a player keeps the seat if a token fails after a reconnect",
    caughtBy: /^admitted/
  },
  {
    lacks: "a limit on vacated rooms",
    edits: [
      edit("core/network/admission/RoomCharges.ts", "moveIfFits(charge, charge.holder,", "move(charge, charge.holder,")
    ],
    scenario: "leaving frees a lobby's quota, but a loop cannot fill the server",
    caughtBy: /^admitted/
  }
]
