/** `--private` and `--join`: decides which invitation a node uses, and shows a new one. */
import { Options } from "@effect/cli"
import { Console, Effect, Either, Option, Redacted, Schema, type Scope } from "effect"
import { existsSync } from "node:fs"
import { mkdir } from "node:fs/promises"
import { join, join as joinPath } from "node:path"
import * as DirectoryLock from "../../layers/network/identity/DirectoryLock.ts"
import { expandHome } from "../../layers/network/identity/UserPath.ts"
import * as WholeFile from "../../layers/network/identity/WholeFile.ts"
import * as Invitation from "../../protocol/Invitation.ts"
import * as InvitationLink from "../../protocol/InvitationLink.ts"
import { plainUrl } from "../../protocol/Pasted.ts"
import { formatOfJson, tooNew } from "../../protocol/StoredFormat.ts"
import { DetailedError } from "../../services/node/DetailedError.ts"
import * as Logging from "../cli/Logging.ts"
import * as SecretOption from "../cli/SecretOption.ts"
import * as RunningNodes from "./RunningNodes.ts"

class InvitationError extends DetailedError<InvitationError>()("InvitationError", {}) {}

export const fileName = "invitation.json"

/** The invitation in a data directory, with which the node restarts in the same private cluster. */
const Stored = Schema.parseJson(Schema.Struct({
  hostless: Schema.Literal(1),
  invitation: Schema.Redacted(Schema.String.pipe(Schema.filter((text) => Either.isRight(Invitation.parse(text))))),
  /** Whether the node joined the cluster rather than founding it. */
  guest: Schema.Boolean,
  /** The invitations that this one replaced. Their matches may still be in the directory. */
  earlier: Schema.Array(Schema.Redacted(Schema.String))
}))
type Stored = typeof Stored.Type

const isSame = (a: Invitation.Invitation, b: Invitation.Invitation): boolean => Redacted.value(a) === Redacted.value(b)

const attempt = <A>(problem: string, run: () => Promise<A>): Effect.Effect<A, InvitationError> =>
  Effect.tryPromise({
    try: run,
    catch: (cause) => new InvitationError({ detail: `${problem} (${(cause as Error).message}). See --data-dir.` })
  })

/** Null if the directory has no invitation. A damaged file is an error, because ignoring it would open the cluster. */
const readStored = Effect.fnUntraced(function*(directory: string) {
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

const writeStored = Effect.fnUntraced(function*(directory: string, stored: Stored) {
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

/** The value of `--join`. */
export interface Joining {
  readonly invitation: Invitation.Invitation
  /** If the invitation came in a link to a game's page: that link, without its fragment. */
  readonly link?: string
}

/** Reads an invitation, or a link that holds one. */
export const parse = (pasted: string): Either.Either<Joining, string> => {
  const text = plainUrl(pasted)
  if (!/^https?:\/\//i.test(text) || !URL.canParse(text)) {
    return Either.map(Invitation.parse(text), (invitation) => ({ invitation }))
  }
  const { href: link } = new URL(text.split(/#|%23/)[0]!)
  return Either.map(InvitationLink.read(text), (place) => ({ invitation: InvitationLink.clusterOf(place), link }))
}

export const joinOption = (description: string): Options.Options<Joining | undefined> =>
  SecretOption.make({
    name: "join",
    variable: "GAME_JOIN",
    placeholder: "INVITATION",
    noun: "invitation",
    description,
    parse: (text, source) => Either.mapLeft(parse(text), (problem) => `${source}: ${problem}`)
  })

export const options = {
  private: Options.boolean("private").pipe(
    Options.withDescription(
      "starts a private, encrypted cluster and prints its invitation, or without a terminal saves it in a file; with --join, uses that invitation instead of a new one"
    )
  ),
  join: joinOption("joins the private cluster with this invitation (h1-…)")
}

export interface Given {
  readonly private?: boolean
  readonly join: Joining | undefined
  readonly dataDir?: Option.Option<string>
}

/** The settings for the node's layer, and whether the user asked to see the invitation. */
export interface Chosen {
  readonly invitation: Invitation.Invitation | undefined
  readonly guest: boolean
  readonly showsInvitation: boolean
}

/** Whether `choose` will find or create an invitation. */
export const isAvailable = ({ dataDir = Option.none(), join, private: founds = false }: Given): boolean =>
  founds || join !== undefined || Option.exists(dataDir, (given) => existsSync(joinPath(expandHome(given), fileName)))

/**
 * What a node does with the play in its data directory when it is given another invitation with `--join` alone.
 * - `sets-aside`: its journal does that by itself.
 * - `continues`: it is a server with a list of members, which keeps it from founding or replacing a cluster by mistake.
 * - Otherwise it refuses to start if the subdirectory of that name exists.
 */
export type EarlierPlay = "sets-aside" | "continues" | "raft" | "election" | "journal"

/**
 * Takes the given invitation, or else the stored one, or else creates one for `--private`, and stores the result.
 */
export const choose = Effect.fnUntraced(function*(
  { dataDir = Option.none(), join, private: founds = false }: Given,
  earlierPlay: EarlierPlay = "sets-aside"
): Effect.fn.Return<Chosen, InvitationError> {
  const directory = Option.getOrNull(Option.map(dataDir, expandHome))
  const stored = directory === null ? null : yield* readStored(directory)
  const invitation = join?.invitation ?? stored?.invitation ?? (founds ? Invitation.create() : undefined)
  if (invitation === undefined) return { invitation, guest: false, showsInvitation: false }
  const guest = !founds && earlierPlay !== "continues" && (join !== undefined || stored?.guest === true)
  const isNew = stored === null || !isSame(stored.invitation, invitation)
  // A Raft group would resume and compete.
  if (
    directory !== null && isNew && guest && earlierPlay !== "sets-aside" && existsSync(joinPath(directory, earlierPlay))
  ) {
    return yield* new InvitationError({
      detail: `${directory} holds the log of a cluster that did not have this invitation. Use another --data-dir, `
        + "or add --private to continue that log with this invitation."
    })
  }
  if (directory !== null && (isNew || stored.guest !== guest)) {
    const earlier = [...stored?.earlier ?? [], ...stored === null ? [] : [stored.invitation]]
      .filter((one) => !isSame(one, invitation))
    yield* writeStored(directory, { hostless: 1, invitation, guest, earlier })
  }
  return { invitation, guest, showsInvitation: founds && join === undefined }
})

/** The invitation itself in a terminal. Any other output may be a log, so it gets the path of a file. */
const describe = Effect.fnUntraced(function*(invitation: Invitation.Invitation) {
  if (Logging.mayPrintSecrets()) return `Invitation: ${Redacted.value(invitation)}`
  const file = yield* RunningNodes.saveInvitation(Redacted.value(invitation))
  return file === null
    ? "The invitation is printed only in a terminal, and no file could be written for it. Set XDG_STATE_HOME to a "
      + "writable directory, or give this node an invitation in GAME_JOIN."
    : `Invitation file: ${file}`
})

/** Prints on standard output, apart from the log. `servesPlayers` adds the key for thin clients. */
export const show = (
  { invitation, showsInvitation }: Chosen,
  servesPlayers: boolean
): Effect.Effect<void, never, Scope.Scope> =>
  Effect.gen(function*() {
    if (invitation === undefined) return
    if (showsInvitation) yield* Console.log(yield* describe(invitation))
    if (servesPlayers) yield* Console.log(`Player key: ${Redacted.value(Invitation.playerKeyOf(invitation))}`)
  })
