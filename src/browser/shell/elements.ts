/** Builds the elements of the shell's cards. */

export type Child = Node | string | false

export const element = <Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  properties: Partial<HTMLElementTagNameMap[Tag]>,
  ...children: ReadonlyArray<Child>
): HTMLElementTagNameMap[Tag] => {
  const made = Object.assign(document.createElement(tag), properties)
  made.append(...children.filter((child) => child !== false))
  return made
}

export const button = (className: string, label: string, act: (pressed: HTMLButtonElement) => void): HTMLElement => {
  const made = element("button", { type: "button", className }, label)
  made.addEventListener("click", () => act(made))
  return made
}

export const form = (submit: () => void, ...children: ReadonlyArray<Child>): HTMLElement => {
  const made = element("form", {}, ...children)
  made.addEventListener("submit", (event) => {
    event.preventDefault()
    submit()
  })
  return made
}

export const text = (content: string, className = ""): HTMLElement => element("p", { className }, content)

export const actions = (...buttons: ReadonlyArray<Child>): HTMLElement =>
  element("div", { className: "actions" }, ...buttons)

/** A part of a card that changes while the card stays. It is redrawn only for a new key, so it keeps the focus. */
export class Live {
  readonly element = element("div", { className: "stack" })
  private key: string | null = null

  show(key: unknown, content: () => ReadonlyArray<Child>): void {
    const text = JSON.stringify(key)
    if (text === this.key) return
    this.key = text
    this.element.replaceChildren(...content().filter((child) => child !== false))
  }
}
