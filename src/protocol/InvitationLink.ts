/** The link to a game between tabs: a page's URL with the invitation in its fragment, which browsers never send to a server. */
import { Either, Redacted } from "effect"
import { nameOf } from "./Ids.ts"
import * as Invitation from "./Invitation.ts"
import { decoded, parameterIn, withParameter } from "./LinkParameters.ts"
import { plainText } from "./Pasted.ts"

/** One match of a link. */
export interface Place {
  readonly invitation: Invitation.Invitation
  /** Empty for the founder's match. Friends who start without the founder get an id of eight hex digits. */
  readonly match: string
}

export interface Found extends Place {
  /** The name of the player who sent the link. */
  readonly inviter: string | null
}

/** The lookahead finds overlapping candidates too. */
const candidates = /h(?=[1il]-((?:[\s-]*[0-9a-z]){32}))/gi
/** Text that was meant as an invitation. An app's own routes, such as `#/join` or `#join-us`, are not. */
const damaged = /(?:#\/?join=|[#&?/]join=(?=[hp][1il]-)|#.*?(?=\bh1-[0-9a-z]{16}))([^&]*)/i

/**
 * Finds the invitation in a link or in any text around it, whatever a chat program or a router has made of it. The
 * checksum decides. Null if there is none, and the problem if it is damaged.
 */
export const find = (text: string): Either.Either<Found, string> | null => {
  const plain = plainText(decoded(decoded(text)))
  for (const [, body] of plain.matchAll(candidates)) {
    const invitation = Either.getOrNull(Invitation.parse(`h1-${body}`))
    if (invitation === null) continue
    const match = /^[0-9a-f]{8}/.exec(plainText(parameterIn(text, "match") ?? "").toLowerCase())?.[0] ?? ""
    return Either.right({ invitation, match, inviter: nameOf(parameterIn(text, "from") ?? "", 24) || null })
  }
  const meant = damaged.exec(plain)?.[1]
  return meant === undefined ? null : bare(meant.replace(/[^0-9a-z]+$/i, ""))
}

const bare = (text: string): Either.Either<Found, string> =>
  Either.map(Invitation.parse(text), (invitation) => ({ invitation, match: "", inviter: null }))

/** Like `find`, for text that must hold an invitation. */
export const read = (text: string): Either.Either<Found, string> =>
  find(text) ?? (/^https?:\/\//i.test(plainText(text))
    ? Either.left("This link holds no invitation. Copy the whole link, including #join=h1-….")
    : bare(text))

/** The fragment that leads to a match. */
export const fragmentOf = ({ invitation, match }: Place): string => {
  const fragment = `#join=${Redacted.value(invitation)}`
  return match === "" ? fragment : withParameter(fragment, "match", match)
}

/** The invitation of a match's own cluster. Nodes of different matches never link, so their logs never merge. */
export const clusterOf = ({ invitation, match }: Place): Invitation.Invitation =>
  match === ""
    ? invitation
    : Invitation.create((bytes) => Invitation.deriveKey(Invitation.keysOf(invitation).links, `match ${match}`, bytes))
