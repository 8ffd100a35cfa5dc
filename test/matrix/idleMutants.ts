/** Mutants of idle rooms. */
import { edit, type Mutant } from "../mutation/Mutant.ts"
import type { Scenario } from "./idle.ts"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "logging the progress of an absence",
    edits: [edit("core/host/sequencer/Timers.ts", "Math.max(5_000, periodMs / 10)", "periodMs")],
    scenario: { way: "peers", title: "a deadline and an absence run on through a failover" },
    caughtBy: /^seat/
  },
  {
    lacks: "prompting a hidden tab",
    edits: [edit("layers/clients/sessions/ClientTimeouts.ts", "session.answer(prompt)", "void prompt")],
    scenario: {
      way: "LAN",
      title: "a match counts down, stays in play with a hidden tab, and gets a bot for a player who has gone"
    },
    caughtBy: /^quiet/
  },
  {
    lacks: "excusing a resting client",
    edits: [edit("layers/clients/sessions/ClientTimeouts.ts", "now() + resting.restMs", "now()")],
    scenario: { way: "LAN", title: "a waiting player pings every few seconds, and is missed within four" },
    caughtBy: /^pings/
  },
  {
    lacks: "ending a rest when a match that pauses begins",
    edits: [
      edit("layers/clients/sessions/ClientTimeouts.ts", "Math.min(session.restsUntilMs, nowMs)", "session.restsUntilMs")
    ],
    scenario: { way: "LAN", title: "a match that pauses misses a player at once, although the lobby was quiet" },
    caughtBy: /^absence/
  },
  {
    lacks: "a timeout for an unanswered message during a rest",
    edits: [edit("browser/client/Connection.ts", "!this.isUnanswered && ", "")],
    scenario: {
      way: "peers",
      title: "a resting client keeps its connection, and gives up a silent node as soon as a move is unanswered"
    },
    caughtBy: /^timeout/
  },
  {
    lacks: "an event for a follower that is behind",
    edits: [edit("layers/peer/ticking/Syncing.ts", "idle?.nudge(state)", "void state")],
    scenario: { way: "quorum", title: "a last move that no follower has received is sent again" },
    caughtBy: /^repair/
  },
  {
    lacks: "counting skipped ticks in a log's length",
    edits: [edit("core/replication/ColdStart.ts", "Math.max(seq, clock ?? 0)", "seq")],
    scenario: { way: "peers", title: "a stored match of a few moves replaces one that an empty node has just begun" },
    caughtBy: /^stored match/
  }
]
