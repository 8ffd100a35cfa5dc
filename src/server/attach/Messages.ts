/** Turns a node's logs and errors into plain values for the app. */
import { Cause, Inspectable, Layer, Logger, LogLevel, Predicate } from "effect"
import { escapeControls } from "../../core/data/text/Escapes.ts"
import type { AttachOptions, LogEntry } from "./AttachOptions.ts"

const terms: ReadonlyArray<readonly [ofCommand: string, ofAttach: string]> = [
  ["Add --server with a file that has onEffect", "Add onEffect to the option hooks"],
  ["Give it the server file again, with --server", "Give it the option hooks again"],
  ["The server file has", "The option hooks has"]
]

const flags = /--(advertise|cluster|data-dir|ip|journal-sync|origin|per-address|storage|undo-version)\b/g

/** The layers give advice for the command line. */
export const inOwnTerms = (message: string): string =>
  terms.reduce((text, [ofCommand, ofAttach]) => text.replace(ofCommand, ofAttach), message)
    .replace(/--new-game ([a-z0-9-]+)/, "the option newGame: \"$1\"")
    .replace(/--without ([\w,]+)/, (_, names: string) => `the option without: ${JSON.stringify(names.split(","))}`)
    .replace(flags, (_, flag: string) => `"${flag.replace(/-./, (pair) => pair[1]!.toUpperCase())}"`)

export const errorOf = (failure: Cause.Cause<unknown>): Error => {
  const cause = Cause.squash(failure)
  return new Error(inOwnTerms(cause instanceof Error ? cause.message : String(cause)), { cause })
}

const toConsole = ({ fields, message }: LogEntry): void =>
  console.error(
    "hostless:",
    ...[message, ...Object.keys(fields).length > 0 ? [Inspectable.stringifyCircular(fields)] : []].map(escapeControls)
  )

const entryOf = ({ annotations, cause, logLevel, message }: Logger.Logger.Options<unknown>): LogEntry => {
  const parts: ReadonlyArray<unknown> = [message].flat()
  const isFields = (part: unknown): boolean => Predicate.isRecord(part) && part.constructor === Object
  return {
    level: LogLevel.greaterThan(logLevel, LogLevel.Warning) ? "error" : logLevel._tag === "Warning" ? "warn" : "info",
    message: inOwnTerms(parts.filter((part) => !isFields(part)).join(" ")),
    fields: Object.assign(
      Object.fromEntries(annotations),
      ...parts.filter(isFields),
      Cause.isEmpty(cause) ? {} : { cause: Cause.pretty(cause) }
    )
  }
}

/** A logger that throws or rejects must not stop the node. */
export const loggerOf = (log: AttachOptions["log"]): Layer.Layer<never> =>
  Logger.replace(
    Logger.defaultLogger,
    Logger.make((options) => {
      new Promise((resolve) => resolve((log ?? toConsole)(entryOf(options))))
        .catch((error) => console.error("hostless: the log function failed:", error))
    })
  ).pipe(Layer.merge(Logger.minimumLogLevel(log === undefined ? LogLevel.Warning : LogLevel.Info)))
