/** The card that shows a short code, and asks about each guest who gives it. */
import { type CodeGuest, type CodeOffer, type CodePlace, offerCode } from "../client/tab/CodeOffer.ts"
import { actions, button, type Child, element, Live, text } from "./elements.ts"
import type { Card } from "./Overlay.ts"
import { words } from "./words.ts"

/** A guest who takes another's place must not get a press that was meant for that one. */
const settleMs = 700

/** A screen reader reads the words, which are the same on every device. */
export const checkPictures = (check: string, names: string): ReadonlyArray<Child> => [
  element("p", { className: "check", ariaHidden: "true" }, check),
  text(names, "check-words")
]

const question = ({ admit, check, decline, name, words: names }: CodeGuest): ReadonlyArray<Child> => {
  const yes = Object.assign(button("primary", words.offer.admit, admit), { disabled: true })
  setTimeout(() => yes.disabled = false, settleMs)
  const choices = actions(button("secondary", words.offer.decline, decline), yes)
  return [
    element("div", { className: "stack guest" }, text(words.offer.asks(name)), ...checkPictures(check, names!), choices)
  ]
}

/** The code ends when the card is left. `address` is where others find the game, unless only a portal knows that. */
export const codeCard = (place: CodePlace, link: () => string, address: string | null, leave: () => void): Card => {
  const shown = new Live()
  const asked = new Live()
  const show = ({ code, end, guests: [guest] }: CodeOffer): void => {
    shown.show([code, end], () =>
      end === null
        ? [text(code, "code"), text(words.offer.how(address))]
        : [text(words.offer[end], "note"), actions(button("primary", words.offer.renew, renew))])
    asked.show(guest ?? null, () => guest === undefined ? [] : question(guest))
  }
  let close = (): void => {}
  const renew = (): void => {
    close()
    close = offerCode(place, link, show)
  }
  const dismiss = (): void => {
    close()
    leave()
  }
  renew()
  const content = [shown.element, asked.element, actions(button("secondary", words.close, dismiss))]
  return { name: "code", title: words.offer.title, content, dismiss }
}
