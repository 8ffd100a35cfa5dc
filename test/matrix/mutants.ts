/** Mutants that show that the ledger notices. `test/mutation/ledger.ci.test.ts` runs those of CI's modes on every commit. */
import { edit, type Mutant } from "../mutation/Mutant.ts"
import { allWays } from "./modes.ts"
import type { Scenario } from "./stories.ts"

/** Every engine acknowledges this one move, but does not apply it. */
const dropOneMove = edit(
  "core/room/Actions.ts",
  ": after(rules, now, sender, action, seen?.[index])",
  ": action.arg?.move === 'Bo-2' ? now : after(rules, now, sender, action, seen?.[index])"
)

const bursts: Scenario = { way: "LAN", title: "bursts of legal and illegal moves meet a stall and a failover" }

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  ...allWays.map((way): Mutant<Scenario> => ({
    lacks: `one acknowledged move (${way})`,
    edits: [dropOneMove],
    scenario: { way, title: "the host is killed and restarted" },
    caughtBy: /^lost: Bo-2 /
  })),
  {
    lacks: "telling a player of a rollback",
    edits: [edit("browser/client/RoomNotices.ts", "else this.rollbacks.emit(rollback)", "")],
    scenario: { way: "LAN", title: "the host is cut off, and the network heals" },
    caughtBy: /^untold:/
  },
  {
    lacks: "the sequencer's deduplication of actions",
    edits: [edit("core/host/sequencer/Requests.ts", "Actions.resultOf(state, sender, request) !== null", "false")],
    scenario: bursts,
    caughtBy: /^repeated:/
  },
  {
    lacks: "keeping receipts across a change of host",
    edits: [
      edit("core/room/Room.ts", "reign: event.reign,\n", "reign: event.reign,\nreceipts: Actions.noReceipts(0),\n")
    ],
    scenario: bursts,
    caughtBy: /^repeated:/
  }
]
