/** Reads and marks the SQLite file that holds a voter's Raft log. */
import * as Fs from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { readStorage, storedOf } from "../../layers/consensus/storage/StorageDatabase.ts"
import { filesIn, openToWrite } from "../../layers/consensus/storage/StorageFiles.ts"
import { logOf, type VoterLog } from "./StorageLog.ts"
import { logIn } from "./VoterDirectories.ts"

/** The format of a log that has been converted. Earlier releases refuse it as that of a newer release. */
const convertedFormat = 2

export interface VoterFile {
  readonly log: VoterLog
  readonly isConverted: boolean
}

const readIn = (directory: string): VoterFile | null => {
  const found = readStorage(filesIn(directory), convertedFormat)
  const stored = storedOf(found)
  return stored && { log: logOf(stored), isConverted: found?.format === convertedFormat }
}

/** Null if nothing was ever stored. Hold the lock of the log's directory. Throws a `Refusal` or `Unreadable`. */
export const read = (path: string): VoterFile | null => readIn(logIn(path))

/** Like `read`, without the lock. It throws if a running voter's write makes the copy inconsistent. */
export const readCopy = (path: string): VoterFile | null => {
  const copy = Fs.mkdtempSync(join(tmpdir(), "hostless-"))
  try {
    // The mark goes first, because it must not be ahead of the rest.
    for (const name of ["raft.mark", "raft.sqlite", "raft.sqlite-wal"]) {
      if (Fs.existsSync(join(logIn(path), name))) Fs.copyFileSync(join(logIn(path), name), join(copy, name))
    }
    return readIn(copy)
  } finally {
    Fs.rmSync(copy, { recursive: true, force: true })
  }
}

/** Marks a log that has been read as converted, in one synced commit. Its entries stay as they are. Hold the lock. */
export const mark = (path: string): void => {
  const { database } = filesIn(logIn(path))
  const db = openToWrite(database)
  try {
    db.exec(`pragma user_version = ${convertedFormat}`)
  } finally {
    db.close()
  }
}
