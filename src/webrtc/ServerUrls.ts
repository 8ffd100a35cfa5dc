/** Checks the URLs of relays and ICE servers. */

/**
 * The WebSocket URL of a relay, or null if it is invalid. With a `base`, the text may be relative, as in `./meet`.
 * `http` and `https` become `ws` and `wss`.
 */
export const relayUrl = (text: string, base?: string): string | null => {
  try {
    const url = new URL(text, base)
    if (!/^(?:ws|http)s?:$/.test(url.protocol) || url.username !== "" || url.password !== "") return null
    url.hash = ""
    return url.href.replace(/^http/, "ws")
  } catch {
    return null
  }
}

/** Whether the text names a STUN or TURN server (RFC 7064 and RFC 7065), such as `stun:stun.example:3478`. */
export const isIceUrl = (text: string): boolean =>
  /^(?:stun|turn)s?:(?:[\w.-]+|\[[\da-f:.]+\])(?::\d{1,5})?(?:\?transport=(?:udp|tcp))?$/i.test(text)

/** The URL from which TURN credentials are fetched, or null if it is invalid. With a `base`, it may be relative. */
export const credentialsUrl = (text: string, base?: string): string | null => {
  try {
    const url = new URL(text, base)
    return /^https?:$/.test(url.protocol) && url.username + url.password === "" ? url.href : null
  } catch {
    return null
  }
}
