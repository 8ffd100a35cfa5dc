/** The errors with which the storage thread refuses to continue. */
import type { RaftStorageError } from "../../../services/consensus/RaftStorage.ts"
import * as SqliteErrors from "../../sqlite/SqliteErrors.ts"

export class Refusal extends Error {
  /** `advice` is for a node that wants to run on this storage. */
  constructor(readonly reason: RaftStorageError["reason"], readonly problem: string, advice: string) {
    super(`${problem} ${advice}`)
  }
}

/** A write has failed and changed nothing. A server repeats it, and any other node stops with the `refusal`. */
export class Unwritten extends Error {
  constructor(readonly refusal: Refusal, problem: string) {
    super(problem)
  }
}

export const messageOf = (cause: unknown): string => cause instanceof Error ? cause.message : String(cause)

export const damaged = (path: string, what: string): Refusal =>
  new Refusal(
    "corrupt",
    `${path} is damaged (${what}) and was left untouched.`,
    "Move its directory away and add this node to the cluster " +
      "again under a new id, because its votes and acknowledgements are lost. Do not restore an older copy."
  )

export const tooNew = (path: string, version: number): Refusal =>
  new Refusal(
    "version",
    `${path} has format ${version} and was written by a newer release of hostless. It was left untouched.`,
    "Upgrade hostless to open it."
  )

export const refused = (path: string, cause: unknown): Refusal =>
  SqliteErrors.faultOf(cause) === "locked"
    ? new Refusal("locked", SqliteErrors.problemOf(path, cause), "Then start this node again.")
    : cause instanceof SqliteErrors.Loss
    ? new Refusal("io", cause.problem, cause.advice)
    : new Refusal(
      "io",
      `${path} cannot be used (${messageOf(cause)}).`,
      "Check that the disk is healthy, writable and not full, then restart this node."
    )
