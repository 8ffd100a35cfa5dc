/** Reads `hostless.json`, in which a site names its relays, and its STUN and TURN servers. */
import { ClientError } from "../ClientError.ts"
import type { SiteSettings } from "./NodeInTab.ts"

const isListOf = (value: unknown, is: (item: unknown) => boolean): boolean => Array.isArray(value) && value.every(is)

/** `folder` is the result of `siteFolder`. Rejects with a `ClientError`. */
export const readSite = async (folder: string): Promise<SiteSettings & { readonly game?: string }> => {
  const url = new URL("../hostless.json", folder)
  try {
    const response = await fetch(url, { cache: "no-cache" })
    if (!response.ok) throw new Error(`The server answered ${response.status}.`)
    const { game, iceServers = [], relayOnly = false, relays = [], timeouts = {}, turnCredentials } = await response
      .json()
    if (!isListOf(relays, (one) => typeof one === "string")) throw new Error("\"relays\" must be a list of URLs.")
    if (!isListOf(iceServers, (one) => "urls" in Object(one))) {
      throw new Error("\"iceServers\" must be a list of objects with \"urls\".")
    }
    if (typeof (turnCredentials ?? "") !== "string") throw new Error("\"turnCredentials\" must be a URL.")
    if (typeof relayOnly !== "boolean") throw new Error("\"relayOnly\" must be true or false.")
    if (!Object.entries(timeouts).every(([name, ms]) => name.endsWith("Ms") && typeof ms === "number" && ms > 0)) {
      throw new Error("\"timeouts\" must map names such as \"suspectAfterMs\" to positive numbers.")
    }
    return { game, relays, iceServers, turnCredentials: turnCredentials ?? undefined, relayOnly, timeouts }
  } catch (error) {
    throw new ClientError("invalid", `Cannot read ${url.href}. ${(error as Error).message}`)
  }
}

/** Starts the Worker that `hostless build` wrote. */
export const siteWorker = (folder: string): Worker => new Worker(`${folder}node.js`, { type: "module" })
