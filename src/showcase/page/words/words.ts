/** The page's text in the browser's preferred language, falling back to English. */
import { inLanguage } from "../../../core/data/text/Language.ts"
import { english as en } from "../../../core/diagnosis/English.ts"
import { german as de } from "../../../core/diagnosis/German.ts"
import { spanish as es } from "../../../core/diagnosis/Spanish.ts"
import { english, type Words } from "./English.ts"
import { german } from "./German.ts"
import { spanish } from "./Spanish.ts"

/** Returns the text for the first supported language in `preferred`. */
export const wordsOf = (preferred: ReadonlyArray<string>): Words =>
  inLanguage({ en: english, de: german, es: spanish }, preferred)

/** The terminal client has no `document` and always uses English, like the rest of the CLI. */
export const words = wordsOf(typeof document === "undefined" ? [] : navigator.languages)

/** The text of diagnoses and routes, which the page shares with nodes and apps. */
export const wording = inLanguage({ en, de, es }, [words.locale])

const list = new Intl.ListFormat(words.locale, { type: "conjunction" })

/** `Ada`, `Ada and Bo`, `Ada, Bo and Cleo`. */
export const listed = (names: ReadonlyArray<string>): string => list.format(names)
