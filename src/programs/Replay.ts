/** `hostless replay`: matches that were played, from a journal or a running cluster to a file, and what can be done with that. */
import { Command } from "@effect/cli"
import { diff, verify } from "./replay/Checking.ts"
import { exportOne, list } from "./replay/Exporting.ts"
import { record, watch } from "./replay/Running.ts"
import { show } from "./replay/Show.ts"

export const command = Command.make("replay").pipe(
  Command.withDescription("Records, lists, checks and shows matches that were played."),
  Command.withSubcommands([record, list, exportOne, show, verify, diff, watch])
)
