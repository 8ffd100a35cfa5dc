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

/** Returns a function that reads the secret, and makes one at the first call. */
export const guestSecretOf = (game: string | undefined, storage: StorageLike | undefined): () => string => {
  const store = new TabStore(`hostless:app:${game ?? ""}`, storage ?? usualStorage())
  return () => {
    const stored = store.read("guest") ?? ""
    if (/^[0-9a-f]{32}$/.test(stored)) return stored
    const secret = randomToken()
    store.write("guest", secret)
    return secret
  }
}
