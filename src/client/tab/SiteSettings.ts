/** Reads `hostless.json`, in which a site names its relays, and its STUN and TURN servers. */
import { readJson } from "../../webrtc/Http.ts"
import { ClientError } from "../ClientError.ts"
import type { SiteSettings } from "./NodeInTab.ts"

const isListOf = (value: unknown, is: (item: unknown) => boolean): boolean => Array.isArray(value) && value.every(is)

type Site = SiteSettings & { readonly game?: string }

/** Throws an error that names the invalid field. */
export const parseSite = (json: unknown): Site => {
  if (typeof json !== "object" || json === null) throw new Error("It must hold an object.")
  const { game, iceServers = [], relayOnly = false, relays = [], timeouts = {}, turnCredentials } = json as Partial<
    Site
  >
  if (!isListOf(relays, (one) => typeof one === "string")) throw new Error("\"relays\" must be a list of URLs.")
  if (!isListOf(iceServers, (one) => isListOf([Object(one).urls].flat(), (url) => typeof url === "string"))) {
    throw new Error("\"iceServers\" must be a list of objects with \"urls\".")
  }
  if (typeof (turnCredentials ?? "") !== "string") throw new Error("\"turnCredentials\" must be a URL.")
  if (typeof relayOnly !== "boolean") throw new Error("\"relayOnly\" must be true or false.")
  if (!Object.entries(timeouts).every(([name, ms]) => name.endsWith("Ms") && typeof ms === "number" && ms > 0)) {
    throw new Error("\"timeouts\" must map names such as \"suspectAfterMs\" to positive numbers.")
  }
  return {
    ...game !== undefined && { game },
    relays,
    iceServers,
    turnCredentials: turnCredentials ?? undefined,
    relayOnly,
    timeouts
  }
}

/** `folder` is the result of `siteFolder`. Rejects with a `ClientError`. */
export const readSite = async (folder: string, signal: AbortSignal | null = null): Promise<Site> => {
  const url = new URL("../hostless.json", folder)
  try {
    const response = await fetch(url, { cache: "no-cache", signal })
    if (!response.ok) throw new Error(`The server answered ${response.status}.`)
    return parseSite(await readJson(response).catch(({ message }) => Promise.reject(new Error(`It ${message}.`))))
  } catch (error) {
    throw new ClientError("invalid", `Cannot read ${url.href}. ${(error as Error).message}`)
  }
}

/** Starts the Worker that `hostless build` wrote. */
export const siteWorker = (folder: string): Worker => new Worker(`${folder}node.js`, { type: "module" })
