/** Mutants of the decisions on a backend's changes. */
import { edit, type Mutant } from "../../mutation/Mutant.ts"
import type { Scenario } from "./scenarios.ts"

const table: ReadonlyArray<readonly [lacks: string, scenario: Scenario, file: string, from: string, to: string]> = [
  [
    "comparing creations",
    "a room is created once, in one event",
    "host/backend/Changes",
    "target.backend?.created === created",
    "true"
  ],
  [
    "the list of admitted accounts",
    "only its accounts get seats",
    "room/BackendRecord",
    "admitted.includes(accountId)",
    "true"
  ],
  [
    "looking up a key",
    "a key is applied once, even after a migration",
    "host/backend/Changes",
    "if (known !== null) return known",
    ""
  ],
  ["keeping keys for their time", "no key is forgotten early", "host/backend/Changes", "waitMs > 0", "false"],
  [
    "recognising a late retry",
    "a match ends once",
    "host/backend/Changes",
    "target.backend?.calls?.includes(hash(change.key))",
    "false"
  ],
  ["a single result", "a match ends once", "room/Room", ` || event._tag === "finished"`, ""],
  [
    "remembering former accounts",
    "a removed player stays out, and can still be erased",
    "room/BackendRecord",
    "added.length === 0",
    "true"
  ],
  [
    "a new salt after an import",
    "an import repeats no effect or command",
    "room/BackendEvents",
    "empty.outbox?.salt",
    "undefined"
  ],
  [
    "renewing a lifetime",
    "an expired room gets a new lifetime",
    "host/backend/Changes",
    "withNewLifetime(stored, atMs)",
    "stored"
  ]
]

export const mutants: ReadonlyArray<Mutant<Scenario>> = table.map(([lacks, scenario, file, from, to]) => (
  { lacks, scenario, edits: [edit(`core/${file}.ts`, from, to)], caughtBy: /^AssertionError/ }
))
