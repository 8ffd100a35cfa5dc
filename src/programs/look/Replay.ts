/** `hostless replay`: saves matches from a journal or a running cluster to files, and inspects those files. */
import { Command } from "@effect/cli"
import { diff, verify } from "./replay/Checking.ts"
import { exportOne, list } from "./replay/Exporting.ts"
import { record, watch } from "./replay/Running.ts"
import { show } from "./replay/Show.ts"

export const command = Command.make("replay").pipe(
  Command.withDescription("Records, lists, verifies and plays back matches."),
  Command.withSubcommands([record, list, exportOne, show, verify, diff, watch])
)
