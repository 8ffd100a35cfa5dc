/** Mutants of the public client and of a tab's node. Each scenario is named in `stories.ts`. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import type { Scenario } from "./stories.ts"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "the rollback notice",
    edits: [edit("browser/client/RoomNotices.ts", "else this.rollbacks.emit(rollback)", "")],
    scenario: "the first to leave continues alone",
    caughtBy: /^told:/
  },
  {
    lacks: "a stale tab's wait for the players who stayed",
    edits: [
      edit("services/tab/Pairing.ts", "this.membership === null || this.isRecovering || this.isChosen()", "true")
    ],
    scenario: "random",
    caughtBy: /^no surprise:/
  },
  {
    lacks: "the pause of a match that was left",
    edits: [edit("layers/tab/Company.ts", "? absentPlayers(peers)", "? []")],
    scenario: "the last to leave returns first, and waits for three minutes",
    caughtBy: /^paused:/
  },
  {
    lacks: "the precedence of a copy that has been played",
    edits: [edit("core/replication/Forks.ts", "a.seed !== b.seed || a.play.version !== b.play.version", "true")],
    scenario: "a player with an older copy continues alone, and makes no move",
    caughtBy: /^forks:/
  },
  {
    lacks: "asking before a played match is left for another",
    edits: [edit("core/tab/Matches.ts", "best === undefined || standing === \"played\"", "best === undefined")],
    scenario: "friends start without a founder who has played",
    caughtBy: /^party:/
  },
  {
    lacks: "a removed voter keeping its log",
    edits: [edit("layers/consensus/group/GroupFollowing.ts", " && !state.isMatchInLog", "")],
    scenario: "a voter of a committed game wakes to learn that it was removed",
    caughtBy: /^no surprise:/
  },
  {
    lacks: "reopening a closed database",
    edits: [edit("layers/tab/SavedStore.ts", "database = yield* open", "")],
    scenario: "the browser closes the database of the tab that takes over",
    caughtBy: /^playable:/
  }
]
