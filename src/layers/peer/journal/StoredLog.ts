/** A file of the write-ahead log as it was read, or one that was moved out of it. */
import { Effect } from "effect"
import * as LogReader from "../../../core/storage/journal/LogReader.ts"
import { formatProblem } from "../../../core/storage/journal/Records.ts"
import type { Header } from "../../../protocol/Journal.ts"
import { JournalError } from "../../../services/storage/Journal.ts"
import type { Disk, Numbered } from "./Disk.ts"

export interface StoredLog extends Numbered, LogReader.Log {
  readonly content: Uint8Array
}

export const readLog = (disk: Disk, file: Numbered): Effect.Effect<StoredLog, JournalError> =>
  Effect.map(disk.read(file.name), (content) => ({ ...file, ...LogReader.open(content), content }))

export const checkFormat = (disk: Disk, name: string, header: Header | null): Effect.Effect<void, JournalError> => {
  const problem = header && formatProblem(header)
  return problem === null ? Effect.void : new JournalError({
    reason: "format",
    detail: `${name} in ${disk.place} ${problem}. Use the release of hostless that wrote it, or another directory.`
  })
}
