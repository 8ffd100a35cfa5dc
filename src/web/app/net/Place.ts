/**
 * The page's URL and browser storage: the key, the seat token and the player's profile.
 *
 * The key and token belong to one tab (sessionStorage) and move with it to another node's page (see `Moving`). The
 * token is also saved in localStorage, so that a new tab can offer to resume the seat of a closed one.
 */
import { Option, Schema } from "effect"
import { siteFolder } from "../../../client/tab/SiteFolder.ts"
import type { SlotStorage } from "../../../client/tab/Slots.ts"
import { randomToken, TabStore, tokensIn } from "../../../client/TabStore.ts"
import * as KeptSeats from "../../../core/screen/KeptSeats.ts"
import type { TokenStore } from "../../../core/screen/TokenChain.ts"
import { Profile, RoomId, SeatId, SeatToken } from "../../../protocol/Ids.ts"
import { Secret } from "../../../protocol/Moving.ts"
import { TokenChain } from "../../../protocol/SeatTokens.ts"
import { guard } from "../../../protocol/Validation.ts"

type Name = "key" | "token" | "profile" | "room" | "seats" | "muted" | "evening" | "demo"

/** Storage may be disabled, in which case nothing is remembered. */
const read = (storage: () => SlotStorage, name: Name): string | null => {
  try {
    return storage().getItem(`hostless:${name}`)
  } catch {
    return null
  }
}

const write = (storage: () => SlotStorage, name: Name, value: string | null): void => {
  try {
    if (value === null) storage().removeItem(`hostless:${name}`)
    else storage().setItem(`hostless:${name}`, value)
  } catch {
    // Storage is disabled or full. The page works without it.
  }
}

const local = () => window.localStorage
let ofSlot: SlotStorage | null = null
const session = () => ofSlot ?? window.sessionStorage
const seats = () => ofSlot ?? window.localStorage

/** Keeps the seat with this tab's own node, so that it belongs to one invitation and outlasts the tab. */
export const useSession = (storage: SlotStorage): void => {
  ofSlot = storage
}

const isToken = guard(SeatToken)
const isRoom = guard(RoomId)
const isProfile = guard(Profile)

/** This tab's seat token, created on first use. */
export const token = (): SeatToken => {
  const known = read(session, "token")
  return isToken(known) ? known : renewToken()
}

/** Gives this tab a new token. */
export const renewToken = (): SeatToken => {
  const made = randomToken()
  write(session, "token", made)
  return made
}

const tabTokens = tokensIn(
  new TabStore("hostless", {
    getItem: (key) => session().getItem(key),
    setItem: (key, value) => session().setItem(key, value)
  })
)

/** The tokens that have replaced this tab's first one. The copy for resuming the seat in a new tab follows them. */
export const tokens: TokenStore = {
  read: tabTokens.read,
  write: (chain) => {
    tabTokens.write(chain)
    const kept = keptSeats().find(({ token }) => token === chain.token)
    if (kept !== undefined) keepSeat({ ...kept, tokens: chain })
  }
}

/** `{ tokens }` if the given token has been replaced, for a seat that continues in another tab or at another node. */
export const tokensOf = (token: SeatToken | undefined): { readonly tokens?: TokenChain } => {
  const chain = tokens.read()
  return chain !== null && chain.token === token ? { tokens: chain } : {}
}

/** Adopts the tokens of another tab. */
export const useToken = (token: SeatToken, chain: TokenChain | undefined): void => {
  write(session, "token", token)
  if (chain !== undefined) tokens.write(chain)
}

const SeatsKept = Schema.Array(
  Schema.Struct({
    token: SeatToken,
    profile: Profile,
    room: RoomId,
    seat: SeatId,
    tokens: Schema.optionalWith(TokenChain, { exact: true })
  })
)
const readSeats = Schema.decodeUnknownOption(Schema.parseJson(SeatsKept))

/** The seats that this browser's tabs have used, including closed tabs. */
export const keptSeats = (): ReadonlyArray<KeptSeats.KeptSeat> =>
  Option.getOrElse(readSeats(read(seats, "seats")), () => [])

export const keepSeat = (seat: KeptSeats.KeptSeat): void =>
  write(seats, "seats", JSON.stringify(KeptSeats.including(keptSeats(), seat)))

/** Forgets this tab's seat after the player has left. */
export const forgetSeat = (): void => {
  const kept = KeptSeats.without(keptSeats(), token())
  write(seats, "seats", kept.length === 0 ? null : JSON.stringify(kept))
}

/** The room this tab was playing in, so that a reload resumes there. */
export const playedRoom = (): RoomId | null => {
  const room = read(session, "room")
  return isRoom(room) ? room : null
}

export const rememberRoom = (room: RoomId | null): void => write(session, "room", room)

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

const isDemoUrl = /^http:\/\/127(\.\d+){3}:\d+\/[0-9a-f]{32}\/$/

/** The URL of `hostless demo failover`, if that opened this tab. */
export const demoUrl = (): string | null => read(session, "demo")

export const isMuted = (): boolean => read(local, "muted") === "yes"

export const rememberMuted = (muted: boolean): void => write(local, "muted", muted ? "yes" : null)

/** Resolves a path relative to the page, which may be served under a prefix behind a proxy. */
export const beside = (path: string): URL => new URL(path, location.origin + location.pathname)

/** The key is sent only to the page's own node, and never in a URL. */
export const headersWith = (key: string): Readonly<Record<string, string>> => key === "" ? {} : { "hostless-key": key }

export const isLoopback = (hostname: string): boolean => /^(localhost|127\..*|\[::1\])$/.test(hostname)

/** Whether the browser runs on the same machine as the node. */
export const isAtThisMachine = isLoopback(globalThis.location?.hostname ?? "") || siteFolder() !== null

const isSecret = guard(Secret)
/** A private cluster's player key works in place of the page's key. */
const isKey = (text: string | null): boolean => isSecret(text) || /^p1-[0-9a-z]{32}$/.test(text ?? "")

/**
 * Reads the secrets from a URL's fragment, the only part that browsers never send to a server. The first release put
 * the key in the query, so the page still reads it from there. Nodes neither create such links nor accept such a key.
 */
export const secretsIn = (
  { hash, search }: Pick<URL, "hash" | "search">
): { readonly key: string | null; readonly ticket: string | null } => {
  const brought = new URLSearchParams(hash.slice(1).toLowerCase())
  const [key, ticket] = [
    brought.get("key") ?? new URLSearchParams(search.toLowerCase()).get("key"),
    brought.get("ticket")
  ]
  return { key: isKey(key) ? key : null, ticket: isSecret(ticket) ? ticket : null }
}

/** Whether the URL contains a key or a ticket. */
export const isAddressed = (): boolean => Object.values(secretsIn(location)).some((secret) => secret !== null)

/**
 * Reads the secrets from the URL and then strips them, because URLs get seen, copied and saved in the history. The key
 * is kept in this tab's storage.
 */
export const arrive = (): { readonly key: string; readonly ticket: string | null } => {
  const { key, ticket } = secretsIn(location)
  const demo = new URLSearchParams(location.hash.slice(1)).get("demo")
  if (key !== null || ticket !== null) write(session, "demo", demo !== null && isDemoUrl.test(demo) ? demo : null)
  if (location.hash !== "" || location.search !== "") history.replaceState(null, "", location.pathname)
  if (key !== null) rememberKey(key)
  return { key: key ?? read(session, "key") ?? "", ticket }
}

export const rememberKey = (key: string): void => write(session, "key", key)
