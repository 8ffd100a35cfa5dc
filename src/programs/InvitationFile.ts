/** The invitation in a data directory, with which the node restarts in the same private cluster. */
import { Effect, Either, Redacted, Schema } from "effect"
import { mkdir } from "node:fs/promises"
import { join } from "node:path"
import * as DirectoryLock from "../layers/identity/DirectoryLock.ts"
import * as WholeFile from "../layers/identity/WholeFile.ts"
import * as Invitation from "../protocol/Invitation.ts"
import { formatOfJson, tooNew } from "../protocol/StoredFormat.ts"
import { Told } from "../services/Told.ts"

export class InvitationError extends Told<InvitationError>()("InvitationError", {}) {}

export const fileName = "invitation.json"

const Stored = Schema.parseJson(Schema.Struct({
  hostless: Schema.Literal(1),
  invitation: Schema.Redacted(Schema.String.pipe(Schema.filter((text) => Either.isRight(Invitation.parse(text))))),
  /** Whether the node joined the cluster rather than founding it. */
  guest: Schema.Boolean,
  /** The invitations that this one replaced. Their matches may still be in the directory. */
  earlier: Schema.Array(Schema.Redacted(Schema.String))
}))
export type Stored = typeof Stored.Type

export const isSame = (a: Invitation.Invitation, b: Invitation.Invitation): boolean =>
  Redacted.value(a) === Redacted.value(b)

const attempt = <A>(problem: string, run: () => Promise<A>): Effect.Effect<A, InvitationError> =>
  Effect.tryPromise({
    try: run,
    catch: (cause) => new InvitationError({ detail: `${problem} (${(cause as Error).message}). See --data-dir.` })
  })

/** Null if the directory has no invitation. A damaged file is an error, because ignoring it would open the cluster. */
export const read = Effect.fnUntraced(function*(directory: string) {
  const path = join(directory, fileName)
  const text = yield* attempt(
    `${path} cannot be read`,
    () =>
      WholeFile.read(directory, fileName, 1024 * 1024).catch((error: NodeJS.ErrnoException) =>
        // The node reports a data directory that is not a directory.
        error.code === "ENOTDIR" ? null : Promise.reject(error)
      )
  )
  if (text === null) return null
  const stored = Schema.decodeEither(Stored)(text)
  if (Either.isRight(stored)) return stored.right
  return yield* new InvitationError({
    detail: tooNew(path, formatOfJson(text, "hostless"), 1)
      ?? `${path} is damaged. Move it away, and start the node with --join and the cluster's invitation.`
  })
})

export const write = Effect.fnUntraced(function*(directory: string, stored: Stored) {
  const problem = `${join(directory, fileName)} cannot be written`
  yield* attempt(problem, () => mkdir(directory, { recursive: true, mode: 0o700 }))
  yield* Effect.mapError(DirectoryLock.acquire(directory), ({ detail, reason }) =>
    new InvitationError({
      detail: reason === "locked"
        ? `${directory} is in use by another node. Stop that node, or give this one its own --data-dir.`
        : `${problem} (${detail}). See --data-dir.`
    }))
  yield* attempt(problem, () => WholeFile.replace(directory, fileName, `${Schema.encodeSync(Stored)(stored)}\n`))
}, Effect.scoped)
