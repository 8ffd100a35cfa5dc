/** Translates the debug panel into the page's language. Its phrases load with the panel, not with the page. */
import { inEnglish, type Translate } from "../../../core/trace/Words.ts"
import { words } from "../words/words.ts"
import { phrases } from "./phrases.ts"

const patternOf = (english: string): RegExp =>
  new RegExp(`^${english.replace(/[.?()]/g, "\\$&").replace(/\{\d\}/g, "(.{1,100}?)")}$`)

/** A text that has no translation stays in English. */
export const translatorOf = (locale: string): Translate => {
  const column = ["en", "de", "es"].indexOf(locale.split("-")[0]!)
  if (column < 1) return inEnglish
  const rows = phrases.map((row) => [patternOf(row[0]), row[column]!] as const)
  return (english) => {
    for (const [pattern, translation] of rows) {
      const found = pattern.exec(english)
      if (found !== null) return translation.replace(/\{(\d)\}/g, (_, at) => found[Number(at) + 1]!)
    }
    return english
  }
}

export const translate = translatorOf(words.locale)
