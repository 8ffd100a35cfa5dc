/** Prints the page of `hostless --help` as JSON. The build stores it for `help.ts`. */
import * as CommandLine from "./cli/CommandLine.ts"
import { commands, groups } from "./Commands.ts"

void CommandLine.overviewOf(commands, groups).then((page) => console.log(JSON.stringify(page)))
