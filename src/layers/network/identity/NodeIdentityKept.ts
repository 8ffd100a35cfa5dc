/** An identity stored in a directory together with the accepted reign, so that both survive a restart. */
import { Effect, Either, Layer, Schema, type Scope } from "effect"
import { randomBytes } from "node:crypto"
import { join } from "node:path"
import { idOfKey } from "../../../core/network/noise/KeyedId.ts"
import { keyBytes, keyPairOf } from "../../../core/network/noise/KeyPair.ts"
import { Count, PeerId } from "../../../protocol/Ids.ts"
import { compare, equals, Reign, storedPartOf } from "../../../protocol/Reign.ts"
import { formatOfJson, tooNew } from "../../../protocol/StoredFormat.ts"
import { type Identity, IdentityError, NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { DiskHealth } from "../../../services/storage/DiskHealth.ts"
import * as DirectoryLock from "./DirectoryLock.ts"
import { defaultName } from "./NodeIdentityFresh.ts"
import * as OwnDirectory from "./OwnDirectory.ts"
import { expandHome } from "./UserPath.ts"
import * as WholeFile from "./WholeFile.ts"

export const fileName = "identity.json"
/** A larger file was not written by hostless. */
const fileBytesMax = 64 * 1024

const Key = Schema.String.pipe(Schema.pattern(/^[0-9a-f]{64}$/))

const Kept = Schema.Struct({
  hostless: Schema.Literal(1),
  peerId: PeerId,
  incarnation: Count,
  reign: Schema.NullOr(Reign),
  /** The X25519 secret key. Releases before 0.3.0 stored none. */
  secretKey: Schema.optional(Key),
  pinned: Schema.optional(Schema.Struct({ topic: Schema.String, keys: Schema.Array(Schema.Tuple(PeerId, Key)) }))
})
type Kept = typeof Kept.Type

const decodeKept = Schema.decodeUnknownEither(Schema.parseJson(Kept))

export interface Options {
  /**
   * A directory private to this user (see `OwnDirectory`), created if missing. Only one process may use it at a time.
   */
  readonly directory: string
  /**
   * The node's display name, 1 to 48 printable characters.
   * @default the machine's name and the first digits of the id
   */
  readonly name?: string | undefined
}

const attempt = <A>(reason: IdentityError["reason"], detail: string, run: () => Promise<A>) =>
  Effect.tryPromise({
    try: run,
    catch: (cause) => {
      const why = cause instanceof Error ? cause.message : String(cause)
      return new IdentityError({ reason, detail: `${detail} (${why}). ${writable}` })
    }
  })

const writable = "Choose a directory that this user can write to."

/** The stored identity, or null if there is none yet. */
const read = Effect.fnUntraced(function*(directory: string) {
  const path = join(directory, fileName)
  const text = yield* attempt(
    "unreadable",
    `${path} cannot be read`,
    () => WholeFile.read(directory, fileName, fileBytesMax)
  )
  if (text === null) return null
  const detail = tooNew(path, formatOfJson(text, "hostless"), 1)
  if (detail !== null) return yield* new IdentityError({ reason: "corrupt", detail })
  const kept = decodeKept(text)
  if (Either.isRight(kept)) return kept.right
  return yield* new IdentityError({
    reason: "corrupt",
    detail: `${path} is not a valid identity file and was left unchanged. Restore it from a backup, or move it away: ` +
      "the node then starts with a new id and forgets the votes that it cast under the old one."
  })
})

const make = Effect.fnUntraced(function*(
  { directory, name }: Options
): Effect.fn.Return<Identity, IdentityError, Scope.Scope> {
  const isOpen = yield* attempt("unwritable", `${directory} cannot be used`, () => OwnDirectory.make(directory))
  if (isOpen !== null) yield* Effect.logWarning(isOpen)
  yield* DirectoryLock.acquire(directory).pipe(
    Effect.mapError(({ detail, reason }) =>
      reason === "locked"
        ? new IdentityError({
          reason: "locked",
          detail: `${directory} is in use by another node. Stop that node, or give this one a directory ` +
            "of its own."
        })
        : new IdentityError({ reason: "unwritable", detail: `${directory} cannot be locked (${detail}). ${writable}` })
    )
  )
  const save = (kept: Kept): Effect.Effect<void, IdentityError> =>
    attempt(
      "unwritable",
      `${join(directory, fileName)} cannot be written`,
      () => WholeFile.replaceEvenIfFull(directory, fileName, `${JSON.stringify(kept)}\n`)
    )

  const before = yield* read(directory)
  const secretKey = before?.secretKey ?? randomBytes(keyBytes).toString("hex")
  const keyPair = keyPairOf(Buffer.from(secretKey, "hex"))
  let kept: Kept = before === null
    ? { hostless: 1, peerId: idOfKey(keyPair.publicKey), incarnation: 1, reign: null, secretKey }
    : { ...before, incarnation: before.incarnation + 1, secretKey }
  yield* attempt("unwritable", `${directory} cannot be cleaned up`, () => WholeFile.sweep(directory, fileName))
  yield* save(kept)
  // A server with a full disk must still be able to accept the host that relieves it.
  if ((yield* DiskHealth) !== null) yield* Effect.promise(() => WholeFile.keepSpare(directory, fileName))

  const oneAtATime = yield* Effect.makeSemaphore(1)
  const accept = Effect.fnUntraced(function*(reign: Reign) {
    if (kept.reign !== null && compare(reign, kept.reign) < 0) return
    if (equals(reign, kept.reign) && sameMembers(reign, kept.reign!)) return
    const next = { ...kept, reign: storedPartOf(reign) }
    yield* save(next)
    kept = next
  })
  return {
    peerId: kept.peerId,
    keyPair,
    name: name ?? defaultName(kept.peerId),
    incarnation: kept.incarnation,
    acceptedBefore: before?.reign ?? null,
    accept: (reign) => oneAtATime.withPermits(1)(Effect.uninterruptible(accept(reign))),
    pinnedBefore: before?.pinned,
    pin: (pinned) =>
      oneAtATime.withPermits(1)(Effect.uninterruptible(Effect.suspend(() => {
        kept = { ...kept, pinned }
        return save(kept)
      })))
  }
})

const sameMembers = (a: Reign, b: Reign): boolean =>
  a.members.length === b.members.length && a.members.every((member, i) => member === b.members[i])

/**
 * The identity stored in a directory: the id and key from the first start, an incarnation that grows by one with each start,
 * and the newest accepted reign. Each change is synced to disk before it takes effect. Fails with `IdentityError` if
 * another process uses the directory, or if the file cannot be read, written or parsed.
 */
export const layer = (options: Options): Layer.Layer<NodeIdentity, IdentityError> =>
  Layer.scoped(NodeIdentity, make({ ...options, directory: expandHome(options.directory) }))
