/** Mutants of the rules by which a match moves to a new version of its game. */
import { edit, type Mutant } from "../../mutation/Mutant.ts"
import { A, at, B, crash, type Scenario } from "./scenario.ts"

/** The nodes stop cleanly at these times, and start again with the new version. */
const ticking = (...times: ReadonlyArray<number>): Scenario => ({
  upgraded: "tick",
  disks: "ack",
  mode: "liveness",
  durationMs: Math.max(...times) + 500,
  faults: [],
  restarts: times.map((atMs) => ({ atMs }))
})

/** The nodes are killed at these times instead. */
const committed = (...times: ReadonlyArray<number>): Scenario => ({
  ...ticking(...times),
  upgraded: "committed",
  restarts: times.map((atMs) => ({ atMs, isKilled: true }))
})

/** A misses the last second of the old version. */
const oneIsBehind = committed(1_500, 2_500, 2_500)

export const upgrades: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "migrating the newest committed log of a majority",
    edits: [
      edit("core/group/Carryover.ts", "compareAges(one.age, own.age) <= 0", "compareAges(one.age, own.age) >= 0")
    ],
    scenario: oneIsBehind,
    caughtBy: /^upgrade: .*continues from event/
  },
  {
    lacks: "a state that follows the end of a committed log",
    edits: [
      edit(
        "layers/committed/Tips.ts",
        "this.entries.slice(applied.index - this.snapshot.index)",
        "this.entries.slice(applied.index - this.snapshot.index, -3)"
      )
    ],
    scenario: oneIsBehind,
    caughtBy: /^upgrade: .*continues from event/
  },
  {
    lacks: "keeping old commands from the new rules",
    edits: [edit("layers/committed/MatchStorage.ts", "OldMatch.withoutGame(stored)", "stored")],
    scenario: oneIsBehind,
    caughtBy: /^upgrade: .*new rules .* not migrated/
  },
  {
    lacks: "applying each step of a migration once",
    edits: [edit("games/Migrate.ts", "value = change(value)", "value = change(change(value))")],
    scenario: ticking(1_000, 1_000, 1_000),
    caughtBy: /^upgrade: .*another value of .*game/
  },
  {
    lacks: "keeping the seats in a migration on a node",
    edits: [edit("games/Migrate.ts", "migrated: { from, seq },", "migrated: { from, seq }, seats: [],")],
    scenario: ticking(1_000, 1_000, 1_000),
    caughtBy: /^upgrade: .*another value of .*seats/
  },
  {
    lacks: "keeping a migrated state from nodes with the old version",
    edits: [
      edit("layers/links/LinkProtocol.ts", "other.gameVersion !== me.gameVersion", "false"),
      edit("layers/links/LinkProtocol.ts", "other.gameShape !== me.gameShape", "false")
    ],
    scenario: { ...ticking(4_000, 4_000, 1_000), faults: [at(900, crash(A, 600)), at(900, crash(B, 600))] },
    caughtBy: /^upgrade: the old rules/
  },
  {
    lacks: "waiting for the nodes that still play the old version",
    edits: [edit("core/sync/Update.ts", "if (this.isOver) return null", "return null")],
    // The old node plays on for longer than the minute for which a sync waits for its log.
    scenario: ticking(1_000, 1_000, 70_000),
    caughtBy: /^3: .*was acknowledged but/
  },
  {
    lacks: "continuing the committed log of an earlier version",
    edits: [edit("layers/committed/MatchStorage.ts", "OldMatch.choose(game, peerId, logs)", "null")],
    scenario: { ...committed(1_000), nodes: 1 },
    caughtBy: /^upgrade: .*does not continue/
  }
]
