/** The shell's text in the browser's preferred language, falling back to English. */
import { loadLanguage } from "../../core/data/text/Language.ts"
import * as Diagnoses from "../../core/diagnosis/English.ts"
import { loadWording } from "../../core/diagnosis/Languages.ts"
import { english } from "./words/English.ts"

export let words = english
export let wording = Diagnoses.english

const translations = {
  de: async () => (await import("./words/German.ts")).german,
  es: async () => (await import("./words/Spanish.ts")).spanish
}

/** The shell shows nothing before this has resolved. A top-level `await` would fail in a build for older browsers. */
export const loadWords = async (): Promise<void> => {
  const { languages } = navigator
  ;[words, wording] = await Promise.all([loadLanguage(english, translations, languages), loadWording(languages)])
}

/** Null stands for a player whose name is unknown. */
export const listed = (names: ReadonlyArray<string | null>): string => {
  const known = names.filter((name) => name !== null)
  const unknown = names.length - known.length
  return new Intl.ListFormat(words.locale).format(unknown === 0 ? known : [...known, words.others(unknown)])
}
