/** The `hostless` command. */
import * as CommandLine from "./cli/CommandLine.ts"
import { commands, groups } from "./Commands.ts"

CommandLine.runHostless(commands, groups)
