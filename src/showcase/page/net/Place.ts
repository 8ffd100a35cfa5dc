/** The page's URL and browser storage: the key, the player's profile and preferences. The client stores the seat. */
import { Encoding } from "effect"
import type { StorageLike } from "../../../browser/client/index.ts"
import { Profile } from "../../../protocol/Ids.ts"
import { secretIn } from "../../../protocol/LinkParameters.ts"
import { Secret } from "../../../protocol/Moving.ts"
import { roomIn, withRoom } from "../../../protocol/RoomLink.ts"
import { guard } from "../../../protocol/Validation.ts"

type Name = "key" | "profile" | "muted" | "evening" | "demo" | "arrival" | "held"

/** Storage may be disabled, in which case nothing is remembered. */
const read = (storage: () => StorageLike, name: Name): string | null => {
  try {
    return storage().getItem(`hostless:${name}`) || null
  } catch {
    return null
  }
}

const write = (storage: () => StorageLike, name: Name, value: string | null): void => {
  try {
    storage().setItem(`hostless:${name}`, value ?? "")
  } catch {
    // Storage is disabled or full. The page works without it.
  }
}

const local = () => window.localStorage
let ofSlot: StorageLike | null = null
const session = () => ofSlot ?? window.sessionStorage

/** Keeps the tally with this tab's own node, so that it belongs to one invitation and outlasts the tab. */
export const useSession = (storage: StorageLike): void => {
  ofSlot = storage
}

const isProfile = guard(Profile)

export const profile = (): Profile | null => {
  // Prefer this tab's profile, since another tab may be playing under a different name.
  const known = read(session, "profile") ?? read(local, "profile")
  if (known === null) return null
  const [color, ...name] = known.split(" ")
  const profile = { name: name.join(" "), color }
  return isProfile(profile) ? profile : null
}

export const rememberProfile = ({ color, name }: Profile): void => {
  for (const storage of [session, local]) write(storage, "profile", `${color} ${name}`)
}

/** This tab's tally of wins, serialised. */
export const evening = (): string | null => read(session, "evening")
export const rememberEvening = (text: string): void => write(session, "evening", text)

/** The seat that this tab was last given, serialised. */
export const heldSeat = (): string | null => read(session, "held")
export const rememberHeldSeat = (text: string | null): void => write(session, "held", text)

const isDemoUrl = /^http:\/\/127(\.\d+){3}:\d+\/[0-9a-f]{32}\/$/

/** The URL of `hostless demo failover`, if that opened this tab. */
export const demoUrl = (): string | null => read(session, "demo")

export const isMuted = (): boolean => read(local, "muted") === "yes"

export const rememberMuted = (muted: boolean): void => write(local, "muted", muted ? "yes" : null)

/** Resolves a path relative to the page, which may be served under a prefix behind a proxy. */
export const beside = (path: string): URL => new URL(path, location.origin + location.pathname)

export const isLoopback = (hostname: string): boolean => /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname)

/** Whether `hostless build` has written this page, so that its node runs in the tab. */
export const isInSite = globalThis.document?.querySelector("meta[name=hostless-site]") != null

/** Whether the browser runs on the same machine as the node with this page. */
export const isAtThisMachine = (page: Pick<URL, "hostname"> | undefined): boolean =>
  isLoopback(page?.hostname ?? "") || isInSite

const isSecret = guard(Secret)
/** A private cluster's player key works in place of the page's key. */
const isKey = (text: string | null): boolean => isSecret(text) || /^p1-[0-9a-z]{32}$/.test(text ?? "")

/** Reads the secrets from a URL's fragment, the only part that browsers never send to a server. */
export const secretsIn = (
  { hash }: Pick<URL, "hash">
): { readonly key: string | null; readonly ticket: string | null } => {
  const key = secretIn(hash, "key")
  const ticket = secretIn(hash, "ticket")
  return { key: isKey(key) ? key : null, ticket: isSecret(ticket) ? ticket : null }
}

/** Whether the URL contains a key or a ticket. */
export const isAddressed = (): boolean => Object.values(secretsIn(location)).some((secret) => secret !== null)

/** What a page that has moved here finds in its URL, and the `claimant` under which it redeems the ticket. */
export interface PendingArrival {
  readonly ticket: string
  readonly claimant: string
  readonly shown: string | null
}

const pendingArrivalIn = (text: string | null): PendingArrival | null => {
  const fields = new URLSearchParams(text ?? "")
  const ticket = fields.get("ticket")
  const claimant = fields.get("claimant")
  return isSecret(ticket) && isSecret(claimant) ? { ticket, claimant, shown: fields.get("shown") } : null
}

/**
 * Reads the secrets from the URL and then strips them, because URLs get seen, copied and saved in the history. They are kept in
 * this tab's storage, so that the page can be reloaded.
 */
export const arrive = (): { readonly key: string; readonly pending: PendingArrival | null } => {
  const { key, ticket } = secretsIn(location)
  const fields = new URLSearchParams(location.hash.slice(1))
  let arrival = key === null ? read(session, "arrival") : null
  if (ticket !== null && ticket !== pendingArrivalIn(arrival)?.ticket) {
    const claimant = Encoding.encodeHex(crypto.getRandomValues(new Uint8Array(16)))
    arrival = `${new URLSearchParams({ ticket, claimant, shown: fields.get("shown") ?? "" })}`
  }
  write(session, "arrival", arrival)
  const demo = fields.get("demo")
  if (key !== null || ticket !== null) write(session, "demo", demo !== null && isDemoUrl.test(demo) ? demo : null)
  // The session reads the room from the link.
  history.replaceState(null, "", withRoom(location.pathname, roomIn(location.hash)))
  if (key !== null) rememberKey(key)
  return { key: key ?? read(session, "key") ?? "", pending: pendingArrivalIn(arrival) }
}

/** Call it once the session has the seat that was carried over. A reload must not bring back its older tokens. */
export const forgetArrival = (): void => write(session, "arrival", null)

export const rememberKey = (key: string): void => write(session, "key", key)
