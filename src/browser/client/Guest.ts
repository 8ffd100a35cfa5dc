/** The secret by which servers with `guests` recognise this browser. */
import { randomToken, type StorageLike, TabStore } from "./TabStore.ts"

/** In development, each tab is a guest of its own, so that one browser can play a match. */
const usualStorage = (): StorageLike | undefined => {
  try {
    // @ts-expect-error Only Vite defines `env`.
    return import.meta.env?.DEV ? undefined : globalThis.window?.localStorage
  } catch {
    return undefined
  }
}

/** Returns the secret, and makes one at the first call. `address` is that of a server, which may have it in a cookie. */
export type GuestSecret = (address?: string | null) => string | Promise<string>

/** A page asks for each game's cookie only once, even if that fails. */
const asked = new Map<string, Promise<unknown>>()

export const guestSecretOf = (game = "", storage?: StorageLike): GuestSecret => {
  const store = TabStore.ofPage(`hostless:app:${game}`, storage ?? usualStorage())
  const secret = (): string => {
    if (!/^[0-9a-f]{32}$/.test(store.read("guest") ?? "")) {
      store.write("guest", randomToken())
      asked.delete(game)
    }
    return store.read("guest")!
  }
  return (address) => {
    const stored = secret()
    // @ts-expect-error As above.
    const hasCookie = !storage && globalThis.document && !import.meta.env?.DEV && address?.startsWith("http")
    const today = new Date().toDateString()
    if (!hasCookie || store.read("guest-compared") === `${today} ${stored}`) return stored
    if (!asked.has(game)) {
      asked.set(game, import("./compareWithCookie.ts").then((found) => found.compareWithCookie(store, address!, today)))
    }
    return asked.get(game)!.then(secret, secret)
  }
}
