/** `--private` and `--join`: decides which invitation a node uses, and shows a new one. */
import { Options } from "@effect/cli"
import { Console, Effect, Either, Option, Redacted } from "effect"
import { existsSync } from "node:fs"
import { join as joinPath } from "node:path"
import { expandHome } from "../layers/identity/UserPath.ts"
import * as Invitation from "../protocol/Invitation.ts"
import * as InvitationLink from "../protocol/InvitationLink.ts"
import { plainUrl } from "../protocol/Pasted.ts"
import * as InvitationFile from "./InvitationFile.ts"
import * as SecretOption from "./SecretOption.ts"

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
      "starts a private, encrypted cluster and prints its invitation; with --join, uses that invitation instead of a new one"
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

/**
 * Takes the given invitation, or else the stored one, or else creates one for `--private`, and stores the result.
 * `raftLog` is the subdirectory that holds the node's Raft group, if it has one.
 */
export const choose = Effect.fnUntraced(function*(
  { dataDir = Option.none(), join, private: founds = false }: Given,
  raftLog: "raft" | "election" | null = null
): Effect.fn.Return<Chosen, InvitationFile.InvitationError> {
  const directory = Option.getOrNull(Option.map(dataDir, expandHome))
  const stored = directory === null ? null : yield* InvitationFile.read(directory)
  const invitation = join?.invitation ?? stored?.invitation ?? (founds ? Invitation.create() : undefined)
  if (invitation === undefined) return { invitation, guest: false, showsInvitation: false }
  const guest = !founds && (join !== undefined || stored?.guest === true)
  const isNew = stored === null || !InvitationFile.isSame(stored.invitation, invitation)
  // A journal sets another cluster's matches aside by itself, but a Raft group would resume and compete.
  if (directory !== null && isNew && guest && raftLog !== null && existsSync(joinPath(directory, raftLog))) {
    return yield* new InvitationFile.InvitationError({
      detail: `${directory} holds the log of a cluster that did not have this invitation. Use another --data-dir, `
        + "or add --private to continue that log with this invitation."
    })
  }
  if (directory !== null && (isNew || stored.guest !== guest)) {
    const earlier = [...stored?.earlier ?? [], ...stored === null ? [] : [stored.invitation]]
      .filter((one) => !InvitationFile.isSame(one, invitation))
    yield* InvitationFile.write(directory, { hostless: 1, invitation, guest, earlier })
  }
  return { invitation, guest, showsInvitation: founds && join === undefined }
})

/** Prints the secrets on standard output, apart from the log. `servesPlayers` adds the key for thin clients. */
export const show = ({ invitation, showsInvitation }: Chosen, servesPlayers: boolean): Effect.Effect<void> =>
  Effect.gen(function*() {
    if (invitation === undefined) return
    if (showsInvitation) yield* Console.log(`Invitation: ${Redacted.value(invitation)}`)
    if (servesPlayers) yield* Console.log(`Player key: ${Redacted.value(Invitation.playerKeyOf(invitation))}`)
  })
