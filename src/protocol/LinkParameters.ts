/** The parameters in a link's fragment. Chat programs add punctuation and queries to links, so values hold neither. */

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

/** Null if the link has no such parameter. Programs may have percent-encoded the whole fragment, even twice. */
export const parameterIn = (link: string, name: string): string | null => {
  const pattern = new RegExp(`#(?:.*?[&?;/#])??${name}=([\\p{L}\\p{N}_%-]*[\\p{L}\\p{N}])`, "u")
  const value = [link, decoded(link), decoded(decoded(link))].map((text) => pattern.exec(text)?.[1]).find(Boolean)
  return value === undefined ? null : decoded(value)
}
