/** The shell's text in the browser's preferred language, falling back to English. */
import { inLanguage } from "../../core/data/text/Language.ts"
import { english } from "./words/English.ts"
import { german } from "./words/German.ts"
import { spanish } from "./words/Spanish.ts"

export const words = inLanguage({ en: english, de: german, es: spanish }, navigator.languages)

/** Null stands for a player whose name is unknown. */
export const listed = (names: ReadonlyArray<string | null>): string => {
  const known = names.filter((name) => name !== null)
  const unknown = names.length - known.length
  return new Intl.ListFormat(words.locale).format(unknown === 0 ? known : [...known, words.others(unknown)])
}
