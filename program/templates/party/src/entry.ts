/** What this tab does in the game, and how it identifies itself to the servers. */
export interface Entry {
  /** The player's name, or null for a TV. */
  readonly name: string | null
  /** The room's code. Without one, the tab follows the link that it was `invited` by, or opens a room. */
  readonly code?: string
  readonly invited: boolean
  /** The saved match that the player has chosen to continue. */
  readonly resume?: string
}

/** Whether the page was opened through the TV's QR code, or another link to a room. Messengers add marks and change dashes. */
export const isInvited = /[#&](?:join|hostless-?room)=/.test(location.hash.replace(/%[89a-f]\w/gi, ""))

/** The entry is kept so that a reload returns to the game. */
export const savedEntry = (): Entry | null => JSON.parse(sessionStorage.getItem("entry") ?? "null")
export const saveEntry = (entry: Entry | null) => sessionStorage.setItem("entry", JSON.stringify(entry))

export const startOver = () => {
  saveEntry(null)
  location.assign(location.pathname)
}

/**
 * Gets the JWT that server.ts checks, or null for a guest. The client calls this for each connection, and again before the token expires. If
 * your identity provider has an SDK, call that here instead.
 */
export const token = async (): Promise<string | null> => {
  const url = import.meta.env.VITE_TOKEN_URL
  if (!url) return null
  const response = await fetch(url, { credentials: "include", cache: "no-store" })
  if (response.status === 401) return null
  if (!response.ok) throw new Error(`${url} answered with status ${response.status}.`)
  const text = await response.text()
  if (text.startsWith("<")) throw new Error(`${url} answered with a page instead of a token. Route it to your backend.`)
  return text
}
