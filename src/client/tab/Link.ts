/** The link to a game: a page's URL with the invitation in its fragment, which browsers never send to a server. */
import { Either, Redacted } from "effect"
import * as Invitation from "../../protocol/Invitation.ts"
import { ClientError } from "../ClientError.ts"

/** The text after `#join=` in a link, or null. */
export const joinIn = (link: string): string | null => new URLSearchParams(link.split("#")[1]).get("join")

/**
 * Reads a link or a bare invitation.
 * @throws ClientError if the invitation is damaged.
 */
export const parse = (text: string): Invitation.Invitation =>
  Either.getOrThrowWith(Invitation.parse(joinIn(text) ?? text), (problem) => new ClientError("key", problem))

/** A page's URL with the invitation. */
export const linkTo = (invitation: Invitation.Invitation, url: string): string =>
  `${url.split("#")[0]}#join=${Redacted.value(invitation)}`
