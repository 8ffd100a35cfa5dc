/** Short notices in the shell's corner: undone play, a new host, failed rules, a tab that is reconnecting or cannot save. */
import type { Rollback } from "../client/Room.ts"
import type { NodeInTab } from "../client/tab/NodeInTab.ts"
import type { FaultSource } from "../client/tab/SiteFolder.ts"
import type { TabStatus } from "../client/tab/TabStatus.ts"
import { reload } from "./cards.ts"
import { button, type Child, element } from "./elements.ts"
import type { Overlay } from "./Overlay.ts"
import { words } from "./words.ts"

type Name =
  | "rollback"
  | "host"
  | "fault"
  | "reconnecting"
  | "unsaved"
  | "updated"
  | "unmigrated"
  | "moved"
  | "removed"
  | "blocked"
  | "cut-off"
  | "second-tab"

const hostShownMs = 4_000

export class Notices {
  private readonly list = element("div", { className: "toasts", role: "status" })
  private isBlocked = false
  private readonly shown = new Map<Name, HTMLElement>()
  /** The notices whose condition holds, including those that the player has closed. */
  private readonly holding = new Set<Name>()
  private outdated: TabStatus["outdated"] = null

  constructor(overlay: Overlay) {
    overlay.pin(this.list)
    addEventListener("securitypolicyviolation", ({ disposition, effectiveDirective }) => {
      const isNeeded = disposition === "enforce" && /^(?:connect|worker)-src/.test(effectiveDirective)
      if (isNeeded && !this.isBlocked) this.show("blocked", words.blocked(effectiveDirective), true)
      this.isBlocked ||= isNeeded
    })
  }

  announce(rollback: Rollback | null): void {
    if (rollback !== null) {
      return void this.show("rollback", `${words.undone(rollback.seconds)} ${words.undoneBecause}`, true)
    }
    const notice = this.show("host", words.newHost)
    setTimeout(() => notice.remove(), hostShownMs)
  }

  showRemoval(isRemoved: boolean): void {
    if (isRemoved) this.show("removed", words.removed, true)
    else this.hide("removed")
  }

  showFaults(room: FaultSource): void {
    let shown: string | undefined
    const draw = (hasFailed: boolean): void => {
      const { fault } = room.connection
      if (fault === undefined) return this.hide("fault")
      const advice = hasFailed ? "notRestarted" : fault.canRestart ? "waitOrRestart" : "wait"
      const restart = fault.canRestart && button("primary", words.fault.restart, (pressed) => {
        pressed.disabled = true
        room.restart().catch(() => draw(true))
      })
      this.show("fault", `${words.fault[fault.kind]} ${words.fault[advice]}`, false, restart)
    }
    const update = (): void => {
      const fault = JSON.stringify(room.connection.fault)
      if (fault === shown) return
      shown = fault
      draw(false)
    }
    room.subscribe(update)
    update()
  }

  /** On a site that is not shareable, a second tab is the only way to a second player, and needs no notice. */
  follow(node: NodeInTab, isApp: boolean, isShareable: boolean): void {
    node.onStatus((status) => {
      // The built-in page has its own banner for reconnecting.
      this.showWhile("reconnecting", isApp && status.isReconnecting === true, words.reconnecting, false)
      this.showVersion(status)
      this.showWhile("unmigrated", status.migrationFailure != null, words.updated.unmigrated)
      this.showWhile("unsaved", !status.isSaved, words.notSaved)
      this.showWhile("cut-off", status.isCutOff === true, words.cutOff)
      this.showWhile("second-tab", isShareable && status.isSecondTab === true, words.secondTab)
    })
    node.moves.add(() => this.show("moved", words.party.hasMoved, true))
  }

  /** A tab that is not playing shows a card instead. */
  private showVersion({ outdated: found = null, stage }: TabStatus): void {
    const outdated = stage === "playing" ? found : null
    if (outdated === this.outdated) return
    this.outdated = outdated
    if (outdated === null) this.hide("updated")
    else if (outdated === "there") this.show("updated", words.updated.thereWhilePlaying, true)
    else this.show("updated", `${words.updated.title}. ${words.updated[outdated]}`, true, reload("primary"))
  }

  private showWhile(name: Name, holds: boolean, text: string, stays = true): void {
    if (holds && !this.holding.has(name)) {
      this.holding.add(name)
      this.show(name, text, stays)
    } else if (!holds && this.holding.delete(name)) this.hide(name)
  }

  /** A notice that `stays` has a button to close it. */
  private show(name: Name, text: string, stays = false, action: Child = false): HTMLElement {
    this.hide(name)
    const close = stays && button("secondary", words.close, () => this.hide(name))
    const notice = element("div", { className: "toast" }, element("p", {}, text), action, close)
    notice.dataset["notice"] = name
    this.shown.set(name, this.list.appendChild(notice))
    return notice
  }

  private hide(name: Name): void {
    this.shown.get(name)?.remove()
    this.shown.delete(name)
  }
}
