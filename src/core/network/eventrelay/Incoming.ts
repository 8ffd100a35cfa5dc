/** Reads clients' lines as ordinary programs write them. */
import { decodeHello, type Hello, isHello, parse } from "../../../protocol/EventRelay.ts"

/** Removes spaces, byte order marks and the NUL with which C programs end a string. */
export const trimmed = (line: string): string =>
  (line.includes("\0") ? line.split("\0").filter((part) => part.trim() !== "").join("\0") : line).trim()

/** Serialisers in Go and C# capitalise keys and write null for absent fields. */
const withPlainKeys = (value: unknown, depth: number): unknown =>
  depth === 0 || typeof value !== "object" || value === null || Array.isArray(value) ? value : Object.fromEntries(
    Object.entries(value).filter(([, field]) => field !== null)
      .map(([key, field]) => [key.toLowerCase(), withPlainKeys(field, depth - 1)])
  )

/** The start of a hello, even with the wrong quotes or none. */
const helloStart = /^\{\s*["'“]?hello["'”]?\s*:\s*\{/i

/** A first line's hello, `malformed` if the line was meant as one, or null if it is a plain client's event. */
export const helloIn = (line: string): typeof Hello.Type["hello"] | "malformed" | null => {
  const text = trimmed(line)
  const value = text.startsWith("{") ? parse(text) : undefined
  if (value === undefined) return helloStart.test(text.replaceAll("\0", "")) ? "malformed" : null
  const hello = decodeHello(withPlainKeys(value, 2))?.hello
  if (hello === undefined) return isHello(value) ? "malformed" : null
  const channel = hello.channel?.normalize("NFC").trim()
  return decodeHello({ hello: { ...hello, channel } })?.hello ?? "malformed"
}

const tokens = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]:,]|[^\s"{}[\]:,]+/g

/** Deeper values would overflow the stack of many JSON parsers. */
const depthMax = 2_000

/**
 * The source text of one field of a valid JSON object, without whitespace, or null if it is nested too deeply. Parsing
 * and serialising it instead would round 64-bit integers and turn `1.0` into `1`.
 */
export const sourceOf = (json: string, field: string): string | null => {
  let depth = 0
  let previous = ""
  let source = ""
  let isInField = false
  for (const token of json.match(tokens)!) {
    if (depth === 1 && (token === "," || token === "}")) isInField = false
    if (isInField) source += token
    if (token === "{" || token === "[") depth++
    else if (token === "}" || token === "]") depth--
    else if (depth === 1 && token === ":" && parse(previous) === field) {
      isInField = true
      source = ""
    }
    if (depth > depthMax) return null
    previous = token
  }
  return source
}
