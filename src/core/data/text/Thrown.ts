/** Turns whatever a developer's code has thrown into one line for the log. */
import { readable } from "../../../protocol/Ids.ts"

const causesMax = 3
const lengthMax = 2_000
/** Replacing a shorter token would garble ordinary words. */
const tokenLengthMin = 8
/**
 * A JSON Web Token, the value of an Authorization header, or the password in a URL. The groups capture the text before
 * the secret, because Safari 15 has no lookbehind.
 */
const credentials = /\beyJ[\w-]+\.[\w.-]+|(\b(?:Bearer|Basic) )[\w.~+/=-]{16,}|(\/\/[^\s/:@]{0,64}:)[^\s/]+(?=@)/g

const textOf = (thrown: unknown, causesLeft: number): string => {
  if (typeof thrown !== "object" || thrown === null) return String(thrown)
  if (!(thrown instanceof Error)) return String("message" in thrown ? thrown.message : JSON.stringify(thrown))
  // Errors such as those of `fetch` have the true cause inside.
  const inner: unknown = thrown.cause ?? (thrown instanceof AggregateError ? thrown.errors[0] : undefined)
  return inner === undefined || causesLeft === 0 ? String(thrown) : `${thrown} (${textOf(inner, causesLeft - 1)})`
}

/** The value with its causes and the top of its stack. Never throws. */
export const describe = (thrown: unknown, framesMax: number = 4): string => {
  try {
    const frames = thrown instanceof Error ? String(thrown.stack).match(/^ +at .*/gm) ?? [] : []
    return [textOf(thrown, causesMax), ...frames.slice(0, framesMax)].join("\n")
  } catch {
    return "a value that cannot be converted to text"
  }
}

const spellingsOf = (token: string): ReadonlyArray<string> => [
  token,
  JSON.stringify(token).slice(1, -1),
  encodeURIComponent(token.replace(/\p{Surrogate}/gu, "\ufffd"))
]

/** One line of bounded length, without these tokens, recognisable credentials or control characters. */
export const loggable = (text: string, tokens: ReadonlyArray<string> = []): string => {
  // Longest first, because a token that is part of another would otherwise leave the rest of it visible.
  const secrets = tokens.filter(({ length }) => length >= tokenLengthMin).sort((a, b) => b.length - a.length)
  const hidden = secrets.flatMap(spellingsOf).reduce((rest, secret) => rest.replaceAll(secret, "[token]"), text)
  return readable(
    hidden.slice(0, 2 * lengthMax).replace(credentials, "$1$2[token]").replace(/\s+/g, " ").slice(0, lengthMax)
  )
}
