/** Classifies and describes the errors of SQLite and of the disk. */
import * as Fs from "node:fs"

/** The file cannot be used until somebody acts. The message is complete. */
export class Refusal extends Error {}

/** The file or its write-ahead log has lost its name. */
export class Loss extends Refusal {
  constructor(readonly problem: string, readonly advice: string) {
    super(`${problem} ${advice}`)
  }
}

export class Damage extends Refusal {
  constructor(file: string, readonly finding: string) {
    const advice = file.endsWith(".replays")
      ? "It holds only replays. To continue without them, stop the server and move it away, with its -wal file."
      : "Restore it from a backup."
    super(`${file} is damaged: ${finding}. ${advice}`)
  }
}

export const damaged = (file: string, finding: string): Refusal => new Damage(file, finding)

/** `statement`: the SQL does not fit the file. `access`: the file cannot be opened or written. */
export type Fault = "access" | "damaged" | "full" | "io" | "locked" | "statement"

/** By primary result code: https://sqlite.org/rescode.html */
const faults: Readonly<Record<number, Fault>> = {
  1: "statement",
  3: "access",
  5: "locked",
  7: "access",
  8: "access",
  10: "io",
  11: "damaged",
  13: "full",
  14: "access",
  26: "damaged"
}

/** SQLITE_IOERR_LOCK, from a volume without locks. */
const cannotLock = 3_850

/** Null for any other error. */
export const faultOf = (error: unknown): Fault | null => {
  const { code, errcode, syscall } = error as NodeJS.ErrnoException & { readonly errcode?: number }
  if (errcode !== undefined) return errcode === cannotLock ? "locked" : faults[errcode & 0xff] ?? null
  if (syscall === undefined) return null
  return code === "ENOSPC" || code === "EDQUOT" ? "full" : "access"
}

/** SQLite reports most failures of the disk with the same words, so this repeats it to learn the cause. */
const diskProblemOf = (file: string): string | null => {
  const path = `${file}.probe`
  try {
    Fs.writeFileSync(path, Buffer.alloc(64 * 1024), { mode: 0o600, flush: true })
    return null
  } catch (error) {
    return faultOf(error) === "full" ? "its disk is full" : (error as Error).message
  } finally {
    if (Fs.existsSync(path)) Fs.rmSync(path)
  }
}

/** Describes an error of the driver or the disk. */
export const problemOf = (file: string, error: unknown): string => {
  const { message } = error as Error
  if (error instanceof Refusal) return message
  switch (faultOf(error)) {
    case "damaged":
      return damaged(file, message).message
    case "locked":
      return `Cannot lock ${file}. Close the program that has it open, such as a database viewer. `
        + "If there is none, move the file to a volume that supports file locks."
    case "full":
      return `Cannot use ${file}: its disk is full.`
    case "io":
      return `Cannot use ${file}: ${
        diskProblemOf(file) ?? `it or its write-ahead log cannot be written or read (${message})`
      }.`
    default:
      return `Cannot use ${file}: ${message}.`
  }
}
