/** Mutants of the rules for absent players. */
import { edit, type Mutant } from "../mutation/Mutant.ts"
import type { Scenario } from "./seats.ts"

const on = (title: Scenario["title"]): Scenario => ({ way: "peers", title })

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "telling a retry from the player's own request",
    edits: [edit("core/client/session/Tenure.ts", "player.retry === undefined", "true")],
    scenario: on("a phone that wakes leaves the seat to the laptop"),
    caughtBy: /^stale move/
  },
  {
    lacks: "keeping an account's seat from other accounts",
    edits: [edit("core/room/SeatTokens.ts", "isGuest(account) && ", "")],
    scenario: on("a guest signs in and keeps the seat"),
    caughtBy: /^another account/
  },
  {
    lacks: "refusing a retry as another account",
    edits: [edit("core/client/session/Tenure.ts", "own.holds(record)", "false")],
    scenario: on("a retry as another account takes no second seat"),
    caughtBy: /^retry/
  },
  {
    lacks: "keeping a late leave from taking a seat",
    edits: [edit("browser/client/Farewell.ts", ", isLeaving: true", "")],
    scenario: on("a leave outlasts a disconnect"),
    caughtBy: /^seats/
  },
  {
    lacks: "banning a guest's aliases",
    edits: [edit("core/room/Moderation.ts", ", ...barredAliases, ...banned]", ", ...banned]")],
    scenario: on("bans follow the seat"),
    caughtBy: /^removed guest/
  },
  {
    lacks: "sparing the rules a seat's move",
    edits: [edit("core/room/Players.ts", " || event.isMove", "")],
    scenario: on("the rules get back only after away"),
    caughtBy: /^calls/
  },
  {
    lacks: "holding the deadline during a pause",
    edits: [edit("core/room/RoomTime.ts", "Pauses.holdsDeadline(before)", "false")],
    scenario: on("a deadline waits for a pause, until the allowance is spent"),
    caughtBy: /^deadline in a pause/
  },
  {
    lacks: "the allowance of pauses",
    edits: [edit("core/room/Pauses.ts", " + costMs(rules, state, event, seat)", "")],
    scenario: on("a deadline waits for a pause, until the allowance is spent"),
    caughtBy: /^allowance/
  }
]
