/** Runs a tree of commands as a program: its help, what it says of a command line that it cannot take, and how it ends. */
import { Command, ValidationError } from "@effect/cli"
import { NodeContext, NodeRuntime } from "@effect/platform-node"
import { Cause, Console, Effect, Layer, type Scope } from "effect"
import { failed } from "./ExitCode.ts"
import * as Help from "./Help.ts"
import * as Ink from "./Ink.ts"
import * as Logging from "./Logging.ts"
import { version } from "./Version.ts"

/**
 * What `--log-level` says, wherever it stands, and everything else. @effect/cli takes it in front of a command, and behind it
 * only before other options. Null: it says nothing.
 */
const splitLogLevel = (args: ReadonlyArray<string>): readonly [level: string | null, rest: ReadonlyArray<string>] => {
  const end = args.indexOf("--")
  const at = args.findIndex((arg) => /^--log-level(?:=|$)/.test(arg))
  if (at === -1 || (end !== -1 && at > end)) return [null, args]
  const [, level] = args[at]!.split("=")
  return level === undefined
    ? [args[at + 1] ?? "", args.toSpliced(at, 2)]
    : [level, args.toSpliced(at, 1)]
}

/** `program` is what people write before the names of its commands; `groups`: how its help orders them. */
export const run = <Name extends string, E, A>(
  root: Command.Command<Name, NodeContext.NodeContext | Scope.Scope, E, A>,
  program: string,
  groups: Help.Groups = {}
): void => {
  const [level, args] = splitLogLevel(process.argv.slice(2))
  const logging = Logging.layerOf(level)

  /** What the command line got wrong has been said by then; whatever else gets here was not foreseen. */
  const explain = (cause: Cause.Cause<unknown>): Effect.Effect<void> => {
    if (Cause.isInterruptedOnly(cause)) return Effect.void
    const error = Cause.squash(cause)
    // What is wrong with an argument has been said whole.
    if (ValidationError.isValidationError(error) && ValidationError.isInvalidArgument(error)) return Effect.void
    return ValidationError.isValidationError(error)
      ? Console.error(Help.hint(root.descriptor, program, args))
      : Console.error(`hostless: this should not have happened, and is to be reported.\n${Cause.pretty(cause)}`)
  }

  const columns = Math.min(process.stdout.columns ?? 100, 120)
  const help = Help.asked(root.descriptor, program, args, Ink.ofOutput(), columns, groups)
  const stranger = help === null ? Help.stranger(root.descriptor, program, args) : null
  const refuse = (why: string) => Effect.zipRight(Console.error(why), failed)
  const asked = logging === null
    ? refuse(`hostless: --log-level takes ${Logging.levels}, not ${JSON.stringify(level)}.`)
    : stranger !== null
    ? refuse(`${stranger}\n\n${Help.hint(root.descriptor, program, args)}`)
    : help === null
    ? Command.run(root, { name: program, version })([...process.argv.slice(0, 2), ...args])
    : Console.log(help)

  // A terminal that closes is an end like any other: a host hands over, and what was made is removed.
  process.on("SIGHUP", () => process.emit("SIGTERM", "SIGTERM"))

  asked.pipe(
    Effect.scoped,
    Effect.tapErrorCause(explain),
    Effect.provide(NodeContext.layer),
    Effect.provide(logging ?? Layer.empty),
    NodeRuntime.runMain({ disableErrorReporting: true, disablePrettyLogger: true })
  )
}
