/**
 * Logs go to standard error, one structured line each, leaving standard output for results. Only warnings and errors
 * are logged unless `--log-level` is given.
 */
import { Layer, Logger, LogLevel } from "effect"

export const toStandardError = Logger.withConsoleError(Logger.logfmtLogger)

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

/** Logs at the given level and above (`warning` if null). Returns null for an unknown level. */
export const layerOf = (level: string | null): Layer.Layer<never> | null => {
  const name = level?.toLowerCase() ?? "warning"
  return Object.hasOwn(levelOf, name)
    ? Layer.merge(Logger.replace(Logger.defaultLogger, toStandardError), Logger.minimumLogLevel(levelOf[name]!))
    : null
}
