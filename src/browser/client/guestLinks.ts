/** The link with which a guest continues on another device. */
import { parameterIn, withParameter } from "../../protocol/LinkParameters.ts"
import type { GuestLinkAnswer, GuestLinkRequest } from "../../protocol/Players.ts"
import { type Clock, systemClock } from "../webrtc/Clock.ts"
import { ClientError } from "./ClientError.ts"
import { type PlayerOptions, read } from "./players.ts"
import { invalid } from "./Seating.ts"
import { TabStore } from "./TabStore.ts"

export interface GuestLinkOptions extends PlayerOptions {
  /** The address of the game's page, or the link that it was opened with. @default that of this page */
  readonly link?: string | undefined
}

/** A link that has been opened, and has changed nothing yet. */
export interface GuestLink {
  /** The name of the guest who has made it. */
  readonly name: string
  /** Whether this browser is signed in, so that `confirm` needs `intoAccount`. */
  readonly isSignedIn: boolean
  /**
   * Makes this browser the link's guest, who also gets whatever this browser's own guest has. Call it only once the player has
   * agreed. With `intoAccount`, the link's guest is added to the account that is signed in here.
   */
  readonly confirm: (options?: { readonly intoAccount?: boolean | undefined }) => Promise<void>
}

const parameter = "hostless-guest"

const ask = (call: string, options: PlayerOptions, clock: Clock, request: GuestLinkRequest): Promise<GuestLinkAnswer> =>
  read(call, options, clock, { _tag: "guest-link", request })

/** Like `createGuestLink`, with this clock. */
export const createGuestLinkIn = async (options: GuestLinkOptions, clock: Clock): Promise<string> => {
  const page = options.link ?? globalThis.location?.href.split("#")[0] ??
    invalid("Outside a browser, createGuestLink() needs link, the address of the game's page.")
  const { ticket } = await ask("createGuestLink()", options, clock, { _tag: "create" })
  // The other device needs the key that this page was opened with.
  const key = options.link === undefined
    ? TabStore.ofPage(`hostless:app:${options.game.name}`, options.storage).read("key")
    : null
  return withParameter(key === null ? page : withParameter(page, "key", key), parameter, ticket)
}

/** URLs get seen, copied and saved in the history. */
const removeFromAddress = (): void => {
  const rest = location.hash.slice(1).split("&").filter((one) => !one.includes(parameter)).join("&")
  history.replaceState(history.state, "", location.pathname + location.search + (rest && `#${rest}`))
}

/** Like `readGuestLink`, with this clock. */
export const readGuestLinkIn = async (options: GuestLinkOptions, clock: Clock): Promise<GuestLink | null> => {
  const ticket = parameterIn(options.link ?? globalThis.location?.href ?? "", parameter)?.toLowerCase()
  if (ticket === undefined) return null
  const forget = (): void => options.link === undefined ? removeFromAddress() : undefined
  const step = async (request: GuestLinkRequest): Promise<GuestLinkAnswer> => {
    try {
      if (!/^[0-9a-f]{64}$/.test(ticket)) throw new ClientError("refused", "This link is damaged. Copy all of it.")
      return await ask("readGuestLink()", options, clock, request)
    } catch (error) {
      // After any other failure, a reload tries again.
      if (error instanceof ClientError && error.reason === "refused") forget()
      throw error
    }
  }
  const { isSignedIn, name } = await step({ _tag: "read", ticket })
  forget()
  return {
    name,
    isSignedIn,
    confirm: async ({ intoAccount } = {}) =>
      void await step({ _tag: "confirm", ticket, ...intoAccount === true && { intoAccount } })
  }
}

/**
 * Returns a link that lets another browser play as this guest. It works once, within ten minutes, and replaces any earlier one.
 * It rejects with `refused` if the player is signed in.
 */
export const createGuestLink = (options: GuestLinkOptions): Promise<string> => createGuestLinkIn(options, systemClock)

/**
 * The link from `createGuestLink` that this page was opened with, or null. Pass the `token` if the player may be signed in. It
 * rejects with `refused` if the link has been used or has expired.
 */
export const readGuestLink = (options: GuestLinkOptions): Promise<GuestLink | null> =>
  readGuestLinkIn(options, systemClock)
