/** The shell's dialog. It lives in a shadow root, so that an app's styles and the shell's do not affect each other. */
import { type Child, element } from "./elements.ts"
import { loadWords, words } from "./words.ts"

export interface Card {
  /** Names the card for styles and tests. */
  readonly name: string
  readonly title: string
  /** Shown above the title. */
  readonly picture?: HTMLElement | false
  readonly content: ReadonlyArray<Child>
  /** Called when the player presses Escape. Without it, the card cannot be dismissed and hides the page. */
  readonly dismiss?: () => void
}

export class Overlay {
  private readonly root = element("div", { id: "hostless-shell" }).attachShadow({ mode: "open" })
  private readonly dialog = element("dialog", { tabIndex: -1 })
  private readonly corner = element("div", { className: "corner" })
  private usual: Card | null = null
  private first: Card | null = null

  /** Resolves once the style sheet and the words have loaded. */
  static async create(styles: string): Promise<Overlay> {
    const overlay = new Overlay()
    const sheet = element("link", { rel: "stylesheet", href: styles })
    overlay.root.append(sheet, overlay.dialog, overlay.corner)
    document.body.append(overlay.root.host)
    const styled = new Promise((resolve) => ["load", "error"].forEach((type) => sheet.addEventListener(type, resolve)))
    await Promise.all([styled, loadWords()])
    overlay.root.host.setAttribute("lang", words.locale)
    // A page keeps clear of the corner with this property.
    new ResizeObserver(() =>
      document.documentElement.style.setProperty("--hostless-corner-height", `${overlay.corner.offsetHeight}px`)
    ).observe(overlay.corner)
    return overlay
  }

  private constructor() {
    this.dialog.setAttribute("aria-labelledby", "title")
    this.dialog.setAttribute("aria-live", "polite")
    this.dialog.addEventListener("close", () => {
      if (this.dialog.open) return
      const dismiss = (this.first ?? this.usual)?.dismiss
      if (dismiss === undefined) this.draw()
      else dismiss()
    })
    // The game below must not react to keys that are meant for the dialog.
    this.dialog.addEventListener("keydown", (event) => event.stopPropagation())
  }

  show(card: Card | null): void {
    if (card !== null && card === this.usual) return
    this.usual = card
    if (this.first === null) this.draw()
  }

  /** Shows a card in place of any other, until it is called with null. */
  showFirst(card: Card | null): void {
    this.first = card
    this.draw()
  }

  private draw(): void {
    const card = this.first ?? this.usual
    if (card === null) return this.dialog.close()
    // A card that replaces another keeps its background, because the page below may not be ready.
    if (!this.dialog.open || card.dismiss === undefined) {
      this.dialog.className = card.dismiss === undefined
        ? "opaque"
        : ""
    }
    this.dialog.dataset["card"] = card.name
    const title = element("h1", { id: "title" }, card.title)
    title.style.setProperty("--letters", String(card.title.length))
    this.dialog.replaceChildren(element("section", {}, card.picture ?? false, title, ...card.content))
    if (!this.dialog.open) this.dialog.showModal()
    const first = this.dialog.querySelector<HTMLElement>("[autofocus], .primary") ?? this.dialog
    first.focus({ preventScroll: true, focusVisible: false } as FocusOptions)
  }

  /** Adds a control that stays on the page, in the bottom left corner. */
  pin(control: HTMLElement): void {
    this.corner.append(control)
  }
}
