/** The mutants of the rules by which a cluster reports its health. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import type { Scenario } from "./play.ts"

const storing = "layers/server/rooms/Storing.ts"
const view = "layers/server/gateway/GatewayView.ts"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "an idle runner's test write",
    edits: [edit(storing, "return hasWritten ?", "return true ?")],
    scenario: "failing writes of an idle runner",
    caughtBy: /^shown: the log/
  },
  {
    lacks: "judging reads and writes separately",
    edits: [edit("core/cluster/StorageHealth.ts", "this.streaks.delete(operation)", "this.streaks.clear()")],
    scenario: "failing writes of an idle runner",
    caughtBy: /^shown: the log/
  },
  {
    lacks: "the storage's timeout",
    edits: [edit(storing, "answerWithinMs, late", "60_000, late")],
    scenario: "hanging writes of an idle runner",
    caughtBy: /^shown: the log/
  },
  {
    lacks: "the all-clear of a storage problem",
    edits: [edit(storing, "Effect.as(report(accessOf[operation]), answer)", "Effect.succeed(answer)")],
    scenario: "failing writes of an idle runner",
    caughtBy: /^clear: the log/
  },
  {
    lacks: "a runner's readiness depending on its storage",
    edits: [edit("layers/server/RunnerEngine.ts", "notReady: trouble !== null", "notReady: false")],
    scenario: "failing writes of an idle runner",
    caughtBy: /^shown: the runner's readiness/
  },
  {
    lacks: "a gateway's readiness depending on its runners",
    edits: [edit("layers/server/gateway/GatewayEngine.ts", "problems.includes(null)", "true")],
    scenario: "failing writes of an idle runner",
    caughtBy: /^shown: the gateway's readiness/
  },
  {
    lacks: "reporting a room that cannot open",
    edits: [edit(view, "!isIdle(room)", "false")],
    scenario: "a room that cannot open",
    caughtBy: /^shown: a new room/
  },
  {
    lacks: "sparing the rooms that play on",
    edits: [edit("layers/server/gateway/AttachedRooms.ts", "last.atMs < sinceMs", "true")],
    scenario: "a room that cannot open",
    caughtBy: /^clear: a running room/
  },
  {
    lacks: "the outage allowance of a runner that is only a standby",
    edits: [
      edit("layers/server/rooms/Standby.ts", "if (rooms.length > 0) this.context", "if (false) this.context"),
      edit(
        "layers/server/rooms/Standby.ts",
        "this.context.membership.isUsed = true\n        if (this.copies",
        "if (this.copies"
      )
    ],
    scenario: "a room that cannot open",
    caughtBy: /^clear: a running room/
  },
  {
    lacks: "withholding the outage allowance from an unused runner",
    edits: [edit("core/cluster/Membership.ts", "if (this.me?.isUnused) return false", "")],
    scenario: "an outage before a runner has claimed its allowance",
    caughtBy: /^shown: the end of its lease/
  },
  {
    lacks: "holding back actions whose writes keep being rejected",
    edits: [edit("layers/server/rooms/HostedRoom.ts", "this.isRejected || ", "")],
    scenario: "a working storage that rejects a room's rows",
    caughtBy: /^shown: a waiting move/
  },
  {
    lacks: "counting a runner without a lease as down",
    edits: [edit(view, `problemOf(runner) === "storage"`, `problemOf(runner) !== "unreachable"`)],
    scenario: "the loss of a runner's lease",
    caughtBy: /^shown: the players' view/
  }
]
