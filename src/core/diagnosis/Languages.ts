/** The wording in all of the page's languages. A node imports only English, which keeps its bundle small. */
import { inLanguage } from "../data/text/Language.ts"
import { english, type Wording } from "./English.ts"
import { german } from "./German.ts"
import { spanish } from "./Spanish.ts"

export const wordingFor = (preferred: ReadonlyArray<string>): Wording =>
  inLanguage({ en: english, de: german, es: spanish }, preferred)
