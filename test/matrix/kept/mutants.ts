/** Mutants of the defaults that keep play from being lost, leaked or falsified. */
import { edit, type Mutant } from "../../mutation/Mutant.ts"
import type { Scenario } from "./stories.ts"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "comparing a repeated batch with its receipt",
    edits: [edit("core/room/Actions.ts", "receipt.digest === (batch.digest ?? digestOf(batch))", "true")],
    scenario: {
      way: "peers",
      title: "a restarted client's used batch number is refused, also after a failover and a restart"
    },
    caughtBy: /^truthful/
  },
  {
    lacks: "noticing that rules with the same id have dropped prediction",
    edits: [edit("games/Change.ts", " || needsSecret(game, old)", "")],
    scenario: { way: "peers", title: "rules that drop prediction get a new secret" },
    caughtBy: /^hidden/
  },
  {
    lacks: "replacing the generator that players have seen",
    edits: [edit("core/room/context/Generators.ts", ", random: generatorFor(room)", "")],
    scenario: { way: "runners", title: "rules that drop prediction get a new secret" },
    caughtBy: /^hidden/
  },
  {
    lacks: "backing up a peer's matches of other versions",
    edits: [edit("layers/peer/port/OperatorCommands.ts", "rooms.filter(isSetAside)", "[]")],
    scenario: { way: "peers", title: "a backup holds the matches of an earlier version" },
    caughtBy: /^saved/
  },
  {
    lacks: "backing up a storage's matches of other versions",
    edits: [edit("layers/server/backup/RoomPages.ts", "purpose !== \"rehearsal\"", "false")],
    scenario: { way: "runners", title: "a backup holds the matches of an earlier version" },
    caughtBy: /^saved/
  }
]
