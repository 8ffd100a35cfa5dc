/** The language of the diagram and its event list. The lab is in English, and the debug panel provides the page's. */
import { createContext } from "react"
import { inEnglish } from "../../core/diagnosis/trace/Words.ts"

export const Translation = createContext(inEnglish)
