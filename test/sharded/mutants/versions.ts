/** The mutants of upgrades and sleeping rooms on runners. */
import type { Script, ScriptedFault } from "../../../src/simulation/sharded/Script.ts"
import { edit, type Mutant } from "../../mutation/Mutant.ts"

const deploy = (machine: number, atMs: number, forMs = 0): ScriptedFault => ({
  kind: "deploy",
  machine,
  version: 2,
  atMs,
  forMs
})

const script = (runners: number, faults: ReadonlyArray<ScriptedFault>, more: Partial<Script> = {}): Script => ({
  hasVersions: true,
  startsMs: Array.from({ length: runners }, () => 0),
  rooms: 1,
  journalSync: 500,
  settlesWithinMs: 10_000,
  faults,
  ...more
})

/** Runner 1 and the second gateway get version 2, whose player brings the room over. Then the others follow. */
const pulled = (...faults: ReadonlyArray<ScriptedFault>): Script =>
  script(2, [deploy(1, 500), deploy(3, 4_000), ...faults, deploy(0, 12_000), deploy(2, 12_000)], { gateways: 2 })

export const mutants: ReadonlyArray<Mutant<Script>> = [
  {
    lacks: "waiting for the standby before a seal is stored",
    edits: [edit("layers/runner/HostedRoom.ts", "shard.isReplicated(state.room)", "true")],
    // The standby never hears of the seal, and takes over a room that version 2 has opened.
    scenario: script(3, [
      deploy(2, 500),
      { kind: "stuck", from: 0, to: 1, atMs: 6_000, forMs: 2_000 },
      deploy(4, 5_000, 900),
      { kind: "kill", runner: 0, atMs: 6_700, forMs: 500 },
      ...[0, 1, 3].map((machine) => deploy(machine, 12_000))
    ], { gateways: 2, rooms: 8 }),
    caughtBy: /^one version:/
  },
  {
    lacks: "the mark of a room that has moved",
    edits: [
      edit("layers/runner/RoomJournal.ts", "rows.at(-1)?.epoch === movedEpoch", "false"),
      edit("core/standby/Store.ts", "    this.keep(key, { room,", "    void ({ room,")
    ],
    // Without runners of version 2, version 1 takes back the rooms that it has sealed.
    scenario: pulled(deploy(1, 7_000, 4_000)),
    caughtBy: /^one version:/
  },
  {
    lacks: "keeping the seats in a migration",
    edits: [edit("games/Migrate.ts", "migrated: { from, seq },", "migrated: { from, seq }, ...{ seats: [] },")],
    scenario: pulled(),
    caughtBy: /^nothing lost: .* other seats/
  },
  {
    lacks: "a snapshot of a room that falls asleep",
    edits: [edit("layers/runner/Shards.ts", "journal.close(state) &&", "journal.kept === state.seq &&")],
    scenario: script(1, [deploy(0, 25_000), deploy(1, 25_000)]),
    caughtBy: /^deadlines fire:/
  },
  {
    lacks: "waking a room for its deadline",
    edits: [edit("layers/runner/Alarms.ts", "yield* wakeDue(group)", "void 0")],
    scenario: script(1, [{ kind: "no-storage", side: [0], atMs: 25_000, forMs: 10 }]),
    caughtBy: /^deadlines fire:/
  },
  {
    lacks: "clearing a deadline that fires",
    edits: [edit("core/RoomTime.ts", "withResult(withTime(state, { deadlineMs: null }),", "withResult(state,")],
    scenario: script(1, [{ kind: "no-storage", side: [0], atMs: 15_000, forMs: 10 }]),
    caughtBy: /^deadline once:/
  }
]
