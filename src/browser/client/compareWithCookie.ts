/** Renews the cookie in which a server keeps the guest's secret, or takes the secret from it. See `GuestCookie` among the layers. */
import type { TabStore } from "./TabStore.ts"

const answerWithinMs = 5_000

/** If it fails, the next page asks again. */
export const compareWithCookie = async (store: TabStore, address: string, today: string): Promise<void> => {
  const ending = new AbortController()
  setTimeout(() => ending.abort(), answerWithinMs)
  const response = await fetch(new URL("api/guest", address), {
    method: "POST",
    body: store.read("guest"),
    credentials: "include",
    // Under the page's own `no-referrer`, a browser may withhold the origin.
    referrerPolicy: "origin",
    signal: ending.signal
  })
  const { secret } = await response.json() as { readonly secret?: unknown }
  if (typeof secret !== "string" || !/^[0-9a-f]{32}$/.test(secret)) return
  store.write("guest", secret)
  store.write("guest-compared", `${today} ${secret}`)
}
