/** Mutants of the return of expired rooms. */
import { edit, type Mutant } from "../mutation/Mutant.ts"
import type { Scenario } from "./clocks.ts"

const policy = "core/host/Expiry.ts"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "sparing a successor that has been played",
    edits: [edit(policy, "hasMoves(latest) || ", "")],
    scenario: { way: "peers", title: "a match that has been played since stays" },
    caughtBy: /^moves/
  },
  {
    lacks: "new keys for a restored room's effects",
    edits: [edit(policy, "}, salt)", "}, undefined)")],
    scenario: { way: "peers", title: "a room without moves makes way" },
    caughtBy: /^keys/
  },
  {
    lacks: "distrusting a clock that is far behind",
    edits: [edit(policy, "wallMs > usedAtMs - dayMs && ", "")],
    scenario: { way: "peers", title: "a clock that is far behind restores nothing" },
    caughtBy: /^moves/
  },
  {
    lacks: "sending an expired room's copy with its end",
    edits: [edit("layers/peer/sleeping/SleepStore.ts", "SleeperFile.openCopy(game, end.bytes, 1)", "null")],
    scenario: { way: "peers", title: "only a node that was added after the expiry remains" },
    caughtBy: /^stuck: room restored/
  }
]
