/** Asks about absent players in a page that has no shell and does not ask by itself. */
import { absenceWords } from "./AbsenceWords.ts"
import type { Absence } from "./TabStatus.ts"

let dialog: HTMLDialogElement | null = null

export const ask = (absence: Absence | null): void => {
  dialog?.remove()
  if (absence === null) return
  const words = absenceWords(absence.names)
  const part = (tag: string, textContent: string) => Object.assign(document.createElement(tag), { textContent })
  const button = part("button", words.continue)
  button.addEventListener("click", absence.continueWithout)
  dialog = Object.assign(document.createElement("dialog"), { tabIndex: -1 })
  dialog.style.cssText = "margin:auto;padding:24px;max-width:min(26em,80vw);border-radius:12px;font:16px/1.5 system-ui"
  dialog.addEventListener("cancel", (event) => event.preventDefault())
  dialog.append(part("h2", words.title), part("p", words.because), part("p", words.warning), button)
  document.body.append(dialog)
  dialog.showModal()
  // A stray key must not make the choice.
  dialog.focus()
}
