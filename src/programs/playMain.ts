/** The entry point of `hostless play` with a built-in game. It is bundled as one script, for `program/codeCache.js`. */
import { Command } from "@effect/cli"
import * as CommandLine from "./CommandLine.ts"
import * as Play from "./Play.ts"

CommandLine.run(Command.withSubcommands(Command.make("hostless"), [Play.command]), "hostless")
