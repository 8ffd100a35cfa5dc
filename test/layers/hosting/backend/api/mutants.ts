/** Mutants of the rooms service. */
import { edit, type Mutant } from "../../../../mutation/Mutant.ts"
import type { Scenario } from "./stories.ts"

const erasing: Scenario = "erase deletes nothing without force, and then only the account's rooms"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "requiring force",
    edits: [edit("layers/http/rooms/Erasing.ts", "blocked.length > 0 && !force", "false")],
    scenario: erasing,
    caughtBy: /^force/
  },
  {
    lacks: "the dry run",
    edits: [edit("layers/http/rooms/Erasing.ts", "if (!dryRun) {", "if (true) {")],
    scenario: erasing,
    caughtBy: /^dry run/
  },
  {
    lacks: "sparing another match of the same name",
    edits: [edit("layers/http/rooms/Erasing.ts", "!accountsOf(listing).includes(account)", "false")],
    scenario: erasing,
    caughtBy: /^selection/
  },
  {
    lacks: "refusing unknown fields",
    edits: [edit("layers/http/rooms/Requests.ts", "request, true)", "request)")],
    scenario: erasing,
    caughtBy: /^validation/
  },
  {
    lacks: "the checksum of an exported room",
    edits: [edit("layers/http/rooms/RoomFile.ts", "checksumOf(bytes) !== file.sha256", "false")],
    scenario: "a file is imported exactly, migrated or refused",
    caughtBy: /^file/
  },
  {
    lacks: "pseudonyms in the audit log",
    edits: [edit("layers/http/rooms/Audit.ts", "pseudonymOf(value)", "value")],
    scenario: "the audit log names no account",
    caughtBy: /^audit/
  },
  {
    lacks: "checking the backend token",
    edits: [
      edit("layers/http/rooms/BackendRoutes.ts", "!hasBearerToken(request.headers, socket.backendToken)", "false")
    ],
    scenario: "only the backend token opens a route",
    caughtBy: /^access/
  }
]
