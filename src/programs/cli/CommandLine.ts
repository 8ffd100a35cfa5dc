/** Runs a tree of commands as a program: prints help, reports usage errors and sets the exit code. */
import { Command, ValidationError } from "@effect/cli"
import * as NodeContext from "@effect/platform-node/NodeContext"
import * as NodeRuntime from "@effect/platform-node/NodeRuntime"
import { Cause, ConfigProvider, Console, Effect, Layer, type Scope } from "effect"
import { lenientProvider } from "../../services/node/LayerConfig.ts"
import { version } from "../Version.ts"
import * as Arguments from "./Arguments.ts"
import { failed } from "./ExitCode.ts"
import * as Help from "./Help.ts"
import { columnsOfOutput, type HelpPage } from "./HelpPage.ts"
import * as Ink from "./Ink.ts"
import * as Logging from "./Logging.ts"
import * as Redaction from "./Redaction.ts"
import * as Signals from "./Signals.ts"

/**
 * Extracts `--log-level` from any position; the level is null if the option is absent. @effect/cli alone would accept
 * it only before the command or before the command's other options.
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

/** `program` is the name that users type before a command. `groups` orders the commands in the help. */
export const run = <Name extends string, E, A>(
  root: Command.Command<Name, NodeContext.NodeContext | Scope.Scope, E, A>,
  program: string,
  groups: Help.Groups = {}
): void => {
  const cleaned = Arguments.clean(root.descriptor, process.argv.slice(2))
  const [level, args] = splitLogLevel(cleaned.args)
  const logging = Logging.layerOf(level)

  /** @effect/cli has already printed usage errors by now. Any other failure is a bug. */
  const explain = (cause: Cause.Cause<unknown>): Effect.Effect<void> => {
    if (Cause.isInterruptedOnly(cause)) return Effect.void
    const error = Cause.squash(cause)
    // Errors about an argument are complete without the hint.
    if (ValidationError.isValidationError(error) && ValidationError.isInvalidArgument(error)) return Effect.void
    return ValidationError.isValidationError(error)
      ? Console.error(Help.hint(root.descriptor, program, args))
      : Console.error(`hostless: unexpected error. Please report this as a bug.\n${Cause.pretty(cause)}`)
  }

  const help = Help.asked(root.descriptor, program, args, Ink.ofOutput(), columnsOfOutput(), groups)
  const usageError = help === null ? Help.usageError(root.descriptor, program, args) ?? cleaned.errors[0] ?? null : null
  const refuse = (why: string) => Effect.zipRight(Console.error(why), failed)
  const asked = logging === null
    ? refuse(`hostless: --log-level takes ${Logging.levels}, not ${JSON.stringify(level)}.`)
    : usageError !== null
    ? refuse(`${usageError}\n\n${Help.hint(root.descriptor, program, args)}`)
    : help === null
    ? Command.run(root, { name: program, version })([...process.argv.slice(0, 2), ...args])
    : Console.log(help)

  Signals.install()
  Effect.forEach(cleaned.warnings, (warning) => Console.error(`hostless: ${warning}`)).pipe(
    Effect.zipRight(asked),
    Effect.scoped,
    Effect.tapErrorCause(explain),
    Effect.provide(NodeContext.layer),
    Effect.provide(logging ?? Layer.empty),
    Redaction.onStandardError(Redaction.hiding(process.argv.slice(2), process.env)),
    Effect.withConfigProvider(lenientProvider(ConfigProvider.fromEnv())),
    NodeRuntime.runMain({ disableErrorReporting: true, disablePrettyLogger: true })
  )
}

// oxlint-disable-next-line typescript/no-explicit-any -- a command is invariant in its name and its options
type AnyCommand = Command.Command<any, NodeContext.NodeContext | Scope.Scope, unknown, any>

export type Commands = Readonly<Record<string, () => Promise<AnyCommand>>>

const rootOf = async (loaders: ReadonlyArray<Commands[string]>) =>
  Command.make("hostless").pipe(
    Command.withDescription("Multiplayer games that outlive their host."),
    Command.withSubcommands(await Promise.all(loaders.map((load) => load())) as [AnyCommand])
  )

/** The page of `hostless --help`. */
export const overviewOf = async (commands: Commands, groups: Help.Groups): Promise<HelpPage | null> =>
  Help.pageFor((await rootOf(Object.values(commands))).descriptor, "hostless", ["--help"], groups)

/**
 * Runs `hostless` with commands that are loaded on demand, because loading takes most of a command's start-up. The
 * program's help, a typo, completions and the wizard need all of them.
 */
export const runHostless = (
  commands: Commands,
  groups?: Help.Groups
): void => {
  const [, [name = "", ...rest]] = splitLogLevel(process.argv.slice(2))
  const isOne = Object.hasOwn(commands, name) && !rest.some((arg) => /^--(?:completions|wizard)/.test(arg))
  // The caller must not await this at its top level: the commands' chunks import from it, and would wait forever.
  void rootOf(isOne ? [commands[name]!] : Object.values(commands)).then((root) => run(root, "hostless", groups))
}
