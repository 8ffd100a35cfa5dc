/** Mutants of announced events. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import { at, B, C, D, forever, loss, partition, pause, type Scenario } from "./scenario.ts"

const lossy: Scenario = {
  game: "chimes",
  nodes: 1,
  players: 2,
  transport: "udp",
  durationMs: 3_000,
  faults: [at(1_000, loss(0.3, forever))]
}

/** Each side of the split has a client, and the host's side loses. */
const split: Scenario = {
  game: "chimes",
  players: 2,
  durationMs: 9_000,
  faults: [at(1_500, partition([C, D], 4_000))]
}

const hearing = "core/client/session/Hearing.ts"

export const events: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "skipping the events that a client has had",
    edits: [edit(hearing, "one.seq <= seq", "one.seq < seq")],
    scenario: lossy,
    caughtBy: /^events: .*instead of/
  },
  {
    lacks: "delivering the events of skipped views",
    edits: [edit(hearing, "...newIn(view.events, upTo)", "...newIn(view.events, Math.max(upTo, view.seq - 1))")],
    scenario: lossy,
    caughtBy: /^events: .*instead of/
  },
  {
    lacks: "ordering a seat's events among those for everyone",
    edits: [edit(hearing, "one.after ?? number", "one.after === undefined ? number : Infinity")],
    scenario: lossy,
    caughtBy: /^events: .*instead of/
  },
  {
    lacks: "reporting the events that are no longer kept",
    edits: [edit("core/room/Announcing.ts", "forgottenUpTo = seq", "")],
    scenario: { ...lossy, durationMs: 17_000, players: 3, faults: [at(1_000, pause(B, 14_000))] },
    caughtBy: /^events: .*missed events without a notice/
  },
  {
    lacks: "delivering the events that replace undone ones",
    edits: [
      edit(hearing, "Math.min(a.seq, b.seq, ...[a.lineage[at + 1], b.lineage[other + 1]].map(seqBefore))", "a.seq")
    ],
    scenario: split,
    caughtBy: /^events: /
  },
  {
    lacks: "keeping a seat's events out of the shared view",
    edits: [edit("core/room/RoomViews.ts", " && !Secrets.hasSecrets(rules)", "")],
    scenario: lossy,
    caughtBy: /^private: .*events of other seats/
  }
]
