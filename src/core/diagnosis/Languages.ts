/** The wording in the page's other languages, each of which is downloaded only by those who read it. */
import { loadLanguage } from "../data/text/Language.ts"
import { english, type Wording } from "./English.ts"

export const loadWording = (preferred: ReadonlyArray<string>): Promise<Wording> =>
  loadLanguage(english, {
    de: async () => (await import("./German.ts")).german,
    es: async () => (await import("./Spanish.ts")).spanish
  }, preferred)
