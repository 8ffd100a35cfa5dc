/** The tabs whose pages this tab's engine serves, including its own. */
import type { PeerId } from "../../../protocol/Ids.ts"
import { type FromReplica, isPiece, type ToReplica } from "../../../protocol/Tunnel.ts"
import type { ScreensService } from "../../../services/clients/Screens.ts"
import { ServedTab } from "./ServedTab.ts"

export class ServedTabs {
  private readonly tabs = new Map<PeerId, ServedTab>()

  constructor(
    private readonly screens: ScreensService,
    private readonly self: PeerId,
    private readonly moveMs: number,
    private readonly send: (to: PeerId, message: FromReplica) => void
  ) {}

  get ids(): ReadonlyArray<PeerId> {
    return [...this.tabs.keys()]
  }

  has(id: PeerId): boolean {
    return this.tabs.has(id)
  }

  receive(from: PeerId, message: ToReplica): void {
    if (isPiece(message)) return this.tabs.get(from)?.receive(message)
    // Each tab has the quotas of one address.
    const source = { name: `tab ${from}`, isHere: from === this.self }
    const tab = this.tabs.get(from) ?? new ServedTab(this.screens, source, this.moveMs, (one) => this.send(from, one))
    this.tabs.set(from, tab)
    tab.receive(message)
    if (tab.isEmpty) this.tabs.delete(from)
  }

  /** Forgets a tab. Returns whether it was being served. */
  close(id: PeerId, isMoving: boolean): boolean {
    this.tabs.get(id)?.close(isMoving)
    return this.tabs.delete(id)
  }

  dismiss(id: PeerId, isMoving: boolean): void {
    if (this.close(id, isMoving)) this.send(id, { _tag: "dismissed" })
  }
}
