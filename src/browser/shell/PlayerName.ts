/** The name by which the other players know this one before there is a seat. The browser remembers it. */
import { nameOf } from "../../protocol/Ids.ts"
import { element } from "./elements.ts"
import { words } from "./words.ts"

const key = "hostless:name"
/** The limit of the built-in page's lobby. */
const lengthMax = 16

const recalled = (): string => {
  try {
    return localStorage.getItem(key) ?? ""
  } catch {
    return ""
  }
}

export class PlayerName {
  value: string | null
  onChange = (): void => {}
  private readonly isGiven: boolean

  /** `given` is the name that the app has asked for already. */
  constructor(given = "") {
    this.isGiven = nameOf(given, 24) !== ""
    this.value = nameOf(given, 24) || nameOf(recalled(), lengthMax) || null
  }

  field(): HTMLElement | false {
    if (this.isGiven) return false
    const input = element("input", { value: this.value ?? "", maxLength: lengthMax, spellcheck: false })
    input.setAttribute("autocomplete", "nickname")
    input.addEventListener("input", () => {
      this.set(nameOf(input.value, lengthMax) || null)
      this.onChange()
    })
    return element("label", {}, words.name, input)
  }

  set(name: string | null): void {
    if (name === this.value) return
    this.value = name
    try {
      localStorage.setItem(key, name ?? "")
    } catch {
      // The name lasts until the page is closed.
    }
  }
}
