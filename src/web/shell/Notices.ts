/** Short notices that float over the game: undone play, a new host, a tab that is reconnecting or cannot save. */
import type { Rollback } from "../../client/Room.ts"
import type { TabStatus } from "../../client/tab/NodeInTab.ts"
import { button, element, type Overlay } from "./Overlay.ts"
import { words } from "./words.ts"

type Name = "rollback" | "host" | "reconnecting" | "unsaved"

const hostShownMs = 4_000

export class Notices {
  private readonly list = element("div", { className: "toasts", role: "status" })
  private readonly shown = new Map<Name, HTMLElement>()
  private wasSaved = true

  constructor(overlay: Overlay) {
    overlay.pin(this.list)
  }

  announce(rollback: Rollback | null): void {
    if (rollback !== null) {
      return void this.show("rollback", `${words.undone(rollback.seconds)} ${words.undoneBecause}`, true)
    }
    const notice = this.show("host", words.newHost)
    setTimeout(() => notice.remove(), hostShownMs)
  }

  /** The built-in page has its own banner for reconnecting. */
  follow({ isReconnecting, isSaved }: TabStatus, isApp: boolean): void {
    if (!isReconnecting) this.hide("reconnecting")
    else if (isApp && !this.shown.has("reconnecting")) this.show("reconnecting", words.reconnecting)
    if (isSaved) this.hide("unsaved")
    else if (this.wasSaved) this.show("unsaved", words.notSaved, true)
    this.wasSaved = isSaved
  }

  /** A notice that `stays` has a button to close it. */
  private show(name: Name, text: string, stays = false): HTMLElement {
    this.hide(name)
    const close = stays && button("secondary", words.close, () => this.hide(name))
    const notice = element("div", { className: "toast" }, element("p", {}, text), close)
    notice.dataset["notice"] = name
    this.shown.set(name, this.list.appendChild(notice))
    return notice
  }

  private hide(name: Name): void {
    this.shown.get(name)?.remove()
    this.shown.delete(name)
  }
}
