/** Checks the URLs of relays, and of the server that hands out TURN credentials. */

/** Makes a server's or a site's text safe for a terminal: short, on one line, and without control characters. */
export const printable = (text: string): string => text.slice(0, 200).replace(/[\p{C}\p{Zl}\p{Zp}]/gu, " ")

/** An invalid URL as it may be shown: without a login, or a query that may hold a key. */
export const redacted = (text: string): string =>
  printable(text.replace(/^(\w+:\/*)?.*@/s, "$1…@").replace(/[?#](?!transport=\w+$).*/s, "?…"))

export const invalidRelay = "invalid URL; write wss://HOST or ./PATH, without a password"

/** Splits several URLs that were written as one, such as `wss://a,wss://b`. A comma may also be part of a query. */
export const splitRelays = (text: string): ReadonlyArray<string> =>
  text.replace(/^[\s,;]+|[\s,;]+$/g, "").split(
    text.includes("?") ? /[\s,;]+(?=(?:ws|http)s?:\/\/)/i : /\s*[\s,;][\s,;]*/
  )

/** Whether a text without a scheme starts with a host name, which a base would turn into a path. */
const startsWithHost = (text: string): boolean => /^(?!(?:ws|http)s?:)(?:localhost\b|[^/.]*:|[^/.]+\.)/i.test(text)

/**
 * The WebSocket URL of a relay, or null if it is invalid. With a `base`, the text may be relative, as in `./meet`.
 * `http` and `https` become `ws` and `wss`.
 */
export const relayUrl = (text: string, base?: string): string | null => {
  try {
    if (text.trim() === "" || startsWithHost(text.trim()) || splitRelays(text).length > 1) return null
    const url = new URL(text, base)
    if (!/^(?:ws|http)s?:$/.test(url.protocol) || url.username !== "" || url.password !== "") return null
    // The parser accepts much that cannot be a host name, and takes the scheme in `wss://wss://a` for one.
    if (!/^(?:[\w.-]+|\[.*\])$/.test(url.hostname) || /^(?:ws|http)s?$/.test(url.hostname)) return null
    url.hash = ""
    return url.href.replace(/^http/, "ws")
  } catch {
    return null
  }
}

/** Reads a list of relays. `invalid` holds the entries that are no URLs. */
export const checkRelays = (
  texts: ReadonlyArray<string>,
  base?: string
): { readonly urls: ReadonlyArray<string>; readonly invalid: ReadonlyArray<string> } => {
  const all = texts.flatMap(splitRelays)
  return {
    urls: all.flatMap((text) => relayUrl(text, base) ?? []),
    invalid: all.filter((text) => relayUrl(text, base) === null)
  }
}

/** The URL from which TURN credentials are fetched, or null if it is invalid. With a `base`, it may be relative. */
export const credentialsUrl = (text: string, base?: string): string | null => {
  try {
    const url = new URL(text, base)
    return /^https?:$/.test(url.protocol) && url.username + url.password === "" ? url.href : null
  } catch {
    return null
  }
}
