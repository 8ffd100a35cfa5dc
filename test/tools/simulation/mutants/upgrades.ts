/** Mutants of the rules by which a match moves to a new version of its game. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import { A, at, pause, type Scenario } from "./scenario.ts"

/** The nodes stop cleanly at these times, and start again with the new version. */
const ticking = (...times: ReadonlyArray<number>): Scenario => ({
  upgraded: "tick",
  disks: "ack",
  mode: "liveness",
  durationMs: Math.max(...times) + 500,
  faults: [],
  restarts: times.map((atMs) => ({ atMs }))
})

/** All nodes are killed at this time instead. */
const killed = (atMs: number): Scenario => ({
  ...ticking(atMs),
  restarts: Array.from({ length: 3 }, () => ({ atMs, isKilled: true }))
})

const setsAside = edit(
  "games/Change.ts",
  "const isUndo = ",
  "if (from.version < game.version) return aside\nconst isUndo = "
)

export const upgrades: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "applying each step of a migration once",
    edits: [edit("games/Migrate.ts", "[value, ...room])", "[change(value, ...room), ...room])")],
    scenario: ticking(1_000, 1_000, 1_000),
    caughtBy: /^upgrade: .*the step ran twice/
  },
  {
    lacks: "keeping the seats in a migration on a node",
    edits: [edit("games/Migrate.ts", "migrated: { from, seq },", "migrated: { from, seq }, seats: [],")],
    scenario: ticking(1_000, 1_000, 1_000),
    caughtBy: /^upgrade: .*another value of .*seating/
  },
  {
    lacks: "hiding a room from the clients of other rules",
    edits: [edit("core/replication/replica/LogApplier.ts", "!this.mayRun(stored.state) || ", "")],
    scenario: ticking(1_000, 3_000, 3_000),
    caughtBy: /^upgrade: the new rules .* show/
  },
  {
    lacks: "a state record for each second of plain ticks",
    edits: [edit("core/storage/journal/WriteAhead.ts", "{ sinceMs: nowMs,", "{ sinceMs: nowMs + 60_000,")],
    scenario: killed(3_000),
    caughtBy: /^kept: .* recovered/
  },
  {
    lacks: "continuing the match of an earlier version, between two pauses",
    edits: [setsAside],
    scenario: { ...killed(2_500), durationMs: 6_500, faults: [at(800, pause(A, 20)), at(6_000, pause(A, 20))] },
    caughtBy: /^upgrade: .*does not continue/
  },
  {
    lacks: "continuing the committed log of an earlier version",
    edits: [setsAside],
    scenario: { ...killed(1_000), upgraded: "committed" },
    caughtBy: /^upgrade: .*does not continue/
  }
]
