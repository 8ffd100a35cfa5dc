/** The page's text in the browser's preferred language, falling back to English. */
import { english, type Words } from "./English.ts"
import { german } from "./German.ts"
import { spanish } from "./Spanish.ts"

const languages: { readonly [language: string]: Words } = { en: english, de: german, es: spanish }

/** Returns the text for the first supported language in `preferred`. Tags look like `de` or `de-AT`. */
export const wordsOf = (preferred: ReadonlyArray<string>): Words => {
  const found = preferred.map((tag) => tag.toLowerCase().split("-")[0]!).find((one) => Object.hasOwn(languages, one))
  return found === undefined ? english : languages[found]!
}

/** The terminal client has no `document` and always uses English, like the rest of the CLI. */
export const words = wordsOf(typeof document === "undefined" ? [] : navigator.languages)

const list = new Intl.ListFormat(words.locale, { type: "conjunction" })

/** `Ada`, `Ada and Bo`, `Ada, Bo and Cleo`. */
export const listed = (names: ReadonlyArray<string>): string => list.format(names)
