/** The origins whose pages may connect to the relay. */

/**
 * The origin as a browser sends it for a page at this address, so that letter case, a path or a default port make no
 * difference. `*` and `null` stand for themselves. Returns null if no page can have this origin.
 */
export const originOf = (address: string): string | null => {
  const text = address.trim()
  if (text === "*" || text === "null") return text
  if (!/^[a-z][a-z\d+.-]*:\/\/[^\s*,;]*$/i.test(text) || !URL.canParse(text)) return null
  const { host, protocol } = new URL(text)
  // `URL.origin` is "null" for the schemes of apps and extensions, although they send scheme and host.
  return /^wss?:$/.test(protocol) ? null : `${protocol}//${host.toLowerCase()}`
}
