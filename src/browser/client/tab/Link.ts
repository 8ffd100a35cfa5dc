/** Keeps the page's URL and its game in step (see `protocol/InvitationLink`). */
import { Either, Redacted } from "effect"
import * as InvitationLink from "../../../protocol/InvitationLink.ts"
import { withParameter } from "../../../protocol/LinkParameters.ts"
import { ClientError } from "../ClientError.ts"
import { TabStore } from "../TabStore.ts"
import type { Page } from "./Page.ts"

const orThrow = (found: Either.Either<InvitationLink.Found, string>): InvitationLink.Found =>
  Either.getOrThrowWith(found, (problem) => new ClientError("key", problem))

/** Each page of an origin may be another game. */
const memoryOf = (page: Page): TabStore =>
  new TabStore(`hostless:link:${page.site}`, {
    getItem: (key) => page.session().getItem(key),
    setItem: (key, value) => page.session().setItem(key, value)
  })

/**
 * Reads a link or a bare invitation.
 * @throws ClientError if there is no valid invitation.
 */
export const parse = (text: string): InvitationLink.Found => orThrow(InvitationLink.read(text))

/**
 * The game in the page's URL, or else the tab's last one where the URL cannot hold it: a portal reloads its frame with the
 * first URL, and an app may use the fragment for its own routes.
 * @throws ClientError if the URL's invitation is damaged.
 */
export const ofPage = (page: Page): InvitationLink.Found | null => {
  const last = page.isEmbedded || /#./.test(page.url()) ? memoryOf(page).read("last") : null
  const found = InvitationLink.find(page.url()) ?? InvitationLink.find(last ?? "")
  return found && orThrow(found)
}

/** Makes the next load of this page show the start screen. Returns the URL to load. */
export const forget = (page: Page): string => {
  memoryOf(page).write("last", "")
  const [url] = page.url().split("#") as [string]
  return InvitationLink.find(url) === null ? url : url.split("?")[0]!
}

/** The query may select the page or the game, so it stays, except for tracking parameters and invitations. */
const shareable = (url: string): string => {
  const [path, query = ""] = url.split(/\?(.*)/) as [string, string?]
  const isOwn = (part: string): boolean => !/^(?:$|utm_|\w*clid=)/.test(part) && InvitationLink.find(part) === null
  const kept = query.split("&").filter(isOwn).join("&")
  return kept === "" ? path : `${path}?${kept}`
}

/** Makes a reload return to this match instead of the one `before`. Returns its link. */
export const show = (page: Page, place: InvitationLink.Found, before: InvitationLink.Place): string => {
  const url = page.url()
  const fragment = InvitationLink.fragmentOf(place)
  const [base, hash = ""] = url.split(/#(.*)/) as [string, string?]
  const old = Redacted.value(before.invitation)
  const current = Redacted.value(place.invitation)
  const isOurs = hash === "" || /^\/?(?:join(?:=|%3d|%253d)|h1-)/i.test(hash)
  const isShown = hash.replace(/&(?:from|hostless-room)=[\w%-]*/g, "") === fragment.slice(1)
  const next = isOurs && !isShown ? base.replaceAll(old, current) + fragment : url.replaceAll(old, current)
  if (next !== url) page.replaceUrl(next)
  memoryOf(page).write("last", place.inviter === null ? fragment : withParameter(fragment, "from", place.inviter))
  return shareable(base) + fragment
}
