/** Mutants of the rules that keep turns, outages, lobbies and results fair. */
import { edit, type Mutant } from "../mutation/Mutant.ts"
import type { Scenario } from "./fair.ts"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "refusing a move from an earlier turn",
    edits: [edit("core/room/Turns.ts", `scope === "turn" && seen < began.turn`, "false")],
    scenario: { way: "runners", title: "a move from a tunnel is late once its turn has timed out" },
    caughtBy: /^stale/
  },
  {
    lacks: "refusing a move from before the match",
    edits: [edit("core/room/Turns.ts", "seen < (began.play ?? 0)", "false")],
    scenario: { way: "tabs", title: "taps during the countdown, or from the last match, do not count" },
    caughtBy: /^stale/
  },
  {
    lacks: "postponing timers after an outage",
    edits: [edit("core/room/Outages.ts", "atMs < fromMs || byMs <= 0", "true")],
    scenario: { way: "runners", title: "a crash of all servers neither charges a turn nor refills it" },
    caughtBy: /^charged/
  },
  {
    lacks: "logging the time before a deadline",
    edits: [edit("core/host/sequencer/Timers.ts", "logsProgress ? Math.ceil", "false ? Math.ceil")],
    scenario: { way: "tabs", title: "a crash of all servers neither charges a turn nor refills it" },
    caughtBy: /^refilled/
  },
  {
    lacks: "keeping the seats of a deserted match",
    edits: [edit("core/host/sequencer/Lifecycle.ts", "isInPlay(state, seat) && isDeserted(state)", "false")],
    scenario: { way: "runners", title: "nobody forfeits to an opponent who is away too" },
    caughtBy: /^forfeited: both/
  },
  {
    lacks: "time to reconnect after a shared outage",
    edits: [edit("core/host/sequencer/Lifecycle.ts", "reunitedAt !== undefined &&", "false &&")],
    scenario: { way: "runners", title: "nobody forfeits to an opponent who is away too" },
    caughtBy: /^forfeited: Bo|^stuck|ended/
  },
  {
    lacks: "waiting for a player who reloads in the lobby",
    edits: [edit("core/room/Match.ts", "awaitsUntil as Clock", "clock")],
    scenario: { way: "runners", title: "a start waits for a player who reloads, but not for long" },
    caughtBy: /^missed/
  },
  {
    lacks: "refusing a ready for other options",
    edits: [edit("core/room/Match.ts", "ballot === match.ballot && !match.ready", "!match.ready")],
    scenario: { way: "runners", title: "new options undo every ready, and a lobby's timer starts the match" },
    caughtBy: /^unseen/
  },
  {
    lacks: "deciding a result at the end",
    edits: [edit("games/form/Results.ts", "result === null || result.winner !== undefined", "true")],
    scenario: { way: "runners", title: "a team's win is final, with its data" },
    caughtBy: /^changed/
  },
  {
    lacks: "passing over finished rooms in quick match",
    edits: [edit("core/host/WaitingRooms.ts", `match?.stage === "over" &&`, "false &&")],
    scenario: { way: "runners", title: "quick match passes over a room whose winner only looks at the result" },
    caughtBy: /^offered/
  },
  {
    lacks: "the rate limit for moves for everyone",
    edits: [edit("core/room/Actions.ts", "limited?.includes(index)", "false")],
    scenario: { way: "runners", title: "a flood is limited, and the rules remove a spectator who has no account" },
    caughtBy: /^flooded/
  }
]
