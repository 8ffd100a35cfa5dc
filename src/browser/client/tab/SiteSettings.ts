/** Fetches a site's `hostless.json`, and starts its Worker. */
import { jsonIn, parseSite, type Site, warningOf } from "../../../core/tab/SiteFile.ts"
import { readBody } from "../../webrtc/Http.ts"
import { ClientError } from "../ClientError.ts"
import { foundersWorker } from "./Messages.ts"

export type { SiteSettings } from "../../../core/tab/SiteFile.ts"

/** `status` is the server's answer, or null if there was none. */
export class SiteError extends ClientError {
  constructor(message: string, readonly status: number | null) {
    super("invalid", message)
  }
}

/** `folder` is the result of `siteFolder`. Rejects with a `SiteError`. */
export const readSite = async (
  folder: string,
  signal: AbortSignal | null = null,
  warn: (text: string) => void = (text) => console.warn(text)
): Promise<Site> => {
  const url = new URL("../hostless.json", folder)
  let status: number | null = null
  try {
    const response = await fetch(url, { cache: "no-cache", signal })
    status = response.status
    if (!response.ok) throw new Error(`The server answered ${response.status}.`)
    const bytes = await readBody(response).catch(({ message }) => Promise.reject(new Error(`It ${message}.`)))
    const site = parseSite(jsonIn(bytes))
    const warning = warningOf(site)
    if (warning !== null) warn(warning)
    return site
  } catch (error) {
    throw new SiteError(`Cannot read ${url.href}. ${(error as Error).message}`, status)
  }
}

/** Starts the Worker that `hostless build` wrote. Like `loading.js`, it takes a page without an invitation for a founder's. */
export const siteWorker = (folder: string, needsEngine = !/h1-/i.test(location.href)): Worker =>
  new Worker(`${folder}node.js`, { type: "module", name: needsEngine ? foundersWorker : "hostless" })
