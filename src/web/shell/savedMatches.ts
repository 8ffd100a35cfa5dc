/** The start screen's list of the matches that this browser can continue. */
import type { SavedMatch } from "../../client/saved/listSavedMatches.ts"
import { describeSaved } from "../SavedWords.ts"
import { actions, button, element, text } from "./elements.ts"

const row = (match: SavedMatch, resume: (id: string) => void): HTMLElement => {
  const words = describeSaved(match)
  const made = element("div", { className: "saved", role: "group", ariaLabel: words.title })
  const offer = button("secondary resume", words.title, () => resume(match.id))
  offer.append(element("small", {}, words.detail))
  const ask = button("secondary small", words.forget, () => {
    const question = text(words.question)
    const keep = button("secondary small", words.keep, () => {
      made.replaceChildren(offer, ask)
      ask.focus()
    })
    const forget = button("secondary small", words.forget, () => {
      match.forget().then(() => made.remove(), () => question.textContent = words.closeFirst)
    })
    made.replaceChildren(element("div", { className: "note stack" }, question, actions(keep, forget)))
    keep.focus()
  })
  made.append(offer, ask)
  return made
}

export const savedMatches = (matches: ReadonlyArray<SavedMatch>, resume: (id: string) => void): HTMLElement =>
  element("div", { className: "stack matches" }, ...matches.map((match) => row(match, resume)))
