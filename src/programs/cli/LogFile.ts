/**
 * Writes a node's log to a file as well as to standard error: level `info` and above, one JSON object per line. At
 * `fileBytesMax` the file is rotated to FILE.1 (FILE.1 to FILE.2, and so on).
 */
import { Effect, FiberRef, Layer, Logger, LogLevel, Option } from "effect"
import { appendFileSync, renameSync, statSync } from "node:fs"
import { escapeControls } from "../../core/data/text/Escapes.ts"
import { StartError } from "../node/NodeProgram.ts"
import * as ExitCode from "./ExitCode.ts"
import * as Logging from "./Logging.ts"
import * as LogRedaction from "./LogRedaction.ts"

/** The size at which a file is rotated, and the number of rotated files that are kept. */
const fileBytesMax = 8 * 1024 * 1024
const filesKept = 3
const writeEveryMs = 250

/** Renames each file to the next number, dropping the oldest. */
const rotate = (file: string): void => {
  const names = [file, ...Array.from({ length: filesKept }, (_, i) => `${file}.${i + 1}`)]
  for (let i = filesKept - 1; i >= 0; i--) {
    if (statSync(names[i]!, { throwIfNoEntry: false }) !== undefined) renameSync(names[i]!, names[i + 1]!)
  }
}

/** Returns a function that appends whole lines and rotates the file when it is full. */
const open = (file: string): (lines: ReadonlyArray<string>) => void => {
  appendFileSync(file, "")
  let bytes = statSync(file).size
  return (lines) => {
    let waiting = ""
    const write = (): void => {
      appendFileSync(file, waiting)
      bytes += Buffer.byteLength(waiting)
      waiting = ""
    }
    for (const line of lines) {
      if (bytes + Buffer.byteLength(waiting) >= fileBytesMax) {
        write()
        rotate(file)
        bytes = 0
      }
      waiting += `${line}\n`
    }
    if (waiting !== "") write()
  }
}

/** Write errors are ignored, so a full disk does not stop the node. Standard error keeps its own log level. */
const layer = (write: (lines: ReadonlyArray<string>) => void, redacting: LogRedaction.Redacting): Layer.Layer<never> =>
  Layer.unwrapEffect(Effect.map(FiberRef.get(FiberRef.currentMinimumLogLevel), (before) =>
    Layer.mergeAll(
      Logger.addScoped(
        Logger.batched(
          redacting.logger(Logger.jsonLogger),
          writeEveryMs,
          (lines) => Effect.ignore(Effect.try(() => write(lines.map(escapeControls))))
        )
      ),
      Logger.replace(
        Logging.toStandardError,
        Logger.make((options) => {
          if (LogLevel.greaterThanEqual(options.logLevel, before)) Logging.toStandardError.log(options)
        })
      ),
      Logger.minimumLogLevel(LogLevel.lessThan(before, LogLevel.Info) ? before : LogLevel.Info)
    )))

/** An empty layer if no file is given. */
export const layerOf = (file: Option.Option<string>): Effect.Effect<Layer.Layer<never>, StartError> =>
  Option.match(file, {
    onNone: () => Effect.succeed(Layer.empty),
    onSome: (name) =>
      Effect.try({
        try: () => open(name),
        catch: (error) => new StartError({ detail: ExitCode.unwritable(name, error, "--log-file") })
      }).pipe(Effect.map((write) => LogRedaction.layer((redacting) => layer(write, redacting))))
  })
