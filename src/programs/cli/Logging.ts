/**
 * Logs go to standard error, one structured line each, leaving standard output for results. Without `--log-level`,
 * runners and gateways log at `info`, and other commands log only warnings and errors.
 */
import { Console, Context, Effect, HashMap, Layer, Logger, LogLevel } from "effect"
import { escapeControls } from "../../core/data/text/Escapes.ts"

/** Writes the object in `log("text", { key: value })` as fields, because logfmt would repeat the key `message` for it. */
export const logfmt: Logger.Logger<unknown, string> = Logger.mapInputOptions(Logger.logfmtLogger, (options) => {
  const [message, fields, ...rest] = Array.isArray(options.message) ? options.message : []
  if (fields?.constructor !== Object || rest.length > 0) return options
  const annotations = HashMap.union(options.annotations, HashMap.fromIterable(Object.entries(fields)))
  return { ...options, message, annotations }
})

export const toStandardError = Logger.withConsoleError(logfmt)

const escaped = (parts: ReadonlyArray<unknown>): ReadonlyArray<unknown> =>
  parts.map((part) => typeof part === "string" ? escapeControls(part) : part)

/** Any command's results and logs may quote what a player has typed. */
const escapingConsole: Layer.Layer<never> = Layer.unwrapEffect(
  Console.consoleWith((inner) =>
    Effect.succeed(Console.setConsole({
      ...inner,
      log: (...parts) => inner.log(...escaped(parts)),
      error: (...parts) => inner.error(...escaped(parts)),
      unsafe: { ...inner.unsafe, error: (...parts) => inner.unsafe.error(...escaped(parts)) }
    }))
  )
)

const levelOf: Readonly<Record<string, LogLevel.LogLevel>> = {
  all: LogLevel.All,
  trace: LogLevel.Trace,
  debug: LogLevel.Debug,
  info: LogLevel.Info,
  warning: LogLevel.Warning,
  error: LogLevel.Error,
  fatal: LogLevel.Fatal,
  none: LogLevel.None
}

/** The levels, as listed in error messages. */
export const levels = "debug, info, warning, error or none"

/** Whether the user gave `--log-level`. */
class IsChosen
  extends Context.Reference<IsChosen>()("hostless/Logging/IsChosen", { defaultValue: (): boolean => false })
{}

/** Whether a person is reading the output, rather than a script or a log collector. */
export const isTerminal = (): boolean => process.stdout.isTTY === true && process.stderr.isTTY === true

/** Whether a secret may be printed on standard output. Anything but a terminal may end up in a log. */
export const mayPrintSecrets = (): boolean => process.stdout.isTTY === true

/** Logs at `info` unless the user chose a level. */
export const withInfoByDefault = <A, E, R>(command: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
  Effect.flatMap(IsChosen, (isChosen) => isChosen ? command : Logger.withMinimumLogLevel(command, LogLevel.Info))

/** Logs at the given level and above (`warning` if null). Returns null for an unknown level. */
export const layerOf = (level: string | null): Layer.Layer<never> | null => {
  const name = level?.toLowerCase() ?? "warning"
  return Object.hasOwn(levelOf, name)
    ? Layer.mergeAll(
      escapingConsole,
      Logger.replace(Logger.defaultLogger, toStandardError),
      Logger.minimumLogLevel(levelOf[name]!),
      Layer.succeed(IsChosen, level !== null)
    )
    : null
}
