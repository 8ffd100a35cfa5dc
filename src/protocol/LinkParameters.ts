/** The parameters in a link's fragment. Chat programs add punctuation and queries to links, so values hold neither. */
import { plainText } from "./Pasted.ts"

const escaped = (character: string): string => `%${character.charCodeAt(0).toString(16).toUpperCase()}`

export const withParameter = (link: string, name: string, value: string): string =>
  `${link}${link.includes("#") ? "&" : "#"}${name}=${encodeURIComponent(value).replace(/[.!~*'()]|[-_]$/g, escaped)}`

/** Undoes percent-encoding wherever it is valid. */
export const decoded = (text: string): string =>
  text.replace(/(?:%[0-9a-f]{2})+/gi, (run) => {
    try {
      return decodeURIComponent(run)
    } catch {
      return run
    }
  })

/** A link is written in ASCII, so a raw mark or dash was added later. A browser percent-encodes those too. */
const withEncodedMarks = (link: string): string =>
  link.replace(/[^\s!-~]|\ufeff/gu, (one) => /^a-?a$/.test(plainText(`a${one}a`)) ? encodeURIComponent(one) : one)

const parameters = /[&?;/#]([^&?;/#=]+)=([\p{L}\p{N}_%-]*[\p{L}\p{N}])/gu

const valueIn = (link: string, name: string): string | undefined => {
  const found = [...withEncodedMarks(link.replace(/^[^#]*/, "")).matchAll(parameters)]
    .map(([, key, value]) => ({ key: decoded(key!), value: decoded(value!) }))
    .find(({ key }) => plainText(key) === name)
  // A value may contain dashes of its own. The name shows which one has replaced the link's hyphens.
  return found?.value.replaceAll(Array.from(found.key).find((one) => plainText(one) === "-") ?? "-", "-")
}

/** Null if the link has no such parameter. Programs may have percent-encoded the whole fragment, even twice. */
export const parameterIn = (link: string, name: string): string | null =>
  [link, decoded(link), decoded(decoded(link))].map((text) => valueIn(text, name)).find(Boolean) ?? null

/** The key or the ticket in a URL's fragment, in lower case. Null if there is none; a damaged one is returned as it is. */
export const secretIn = (hash: string, name: "key" | "ticket"): string | null => {
  const found = [...new URLSearchParams(hash.slice(1))].find(([key]) => plainText(key).toLowerCase() === name)
  return found === undefined ? null : plainText(found[1]).toLowerCase()
}
