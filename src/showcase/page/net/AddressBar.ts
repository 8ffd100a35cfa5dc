/**
 * A page whose node has died keeps playing through another one, but cannot be reloaded. This loads that node's page once
 * doing so costs the player nothing.
 */
import phaser from "phaser?url"
import type { RoomSession } from "../../../browser/client/index.ts"
import * as Place from "./Place.ts"

/** Phaser is half of the page's download. If it arrives in this time, the page loads within a break between rounds. */
const quickMs = 700
const retryMs = 15_000

export interface Page {
  /** See `affordableLoad`. */
  readonly affordableLoad: () => "any" | "quick" | null
  /** Navigates unless `isWanted` has become false by then. */
  readonly moveTo: (page: string, isWanted: () => boolean) => Promise<boolean>
}

export class AddressBar {
  private isTrying = false
  private slowUntilMs = 0

  constructor(private readonly session: RoomSession, private readonly page: Page) {}

  /** The page of the node that is in use, or null if the address bar names that node. */
  get other(): string | null {
    const { page = null } = this.session.details
    const own = Place.beside("./").href
    return this.session.tab !== null || page === null || page.split("#")[0] === own ? null : page
  }

  /** Call it whenever the session has news. */
  follow(): void {
    const { other } = this
    const load = other === null || this.isTrying ? null : this.page.affordableLoad()
    if (other === null || load === null || (load === "quick" && performance.now() < this.slowUntilMs)) return
    this.isTrying = true
    void this.attempt(other, load)
  }

  private async attempt(other: string, load: "any" | "quick"): Promise<void> {
    const isWanted = (): boolean => this.other === other && [load, "any"].includes(this.page.affordableLoad() ?? "")
    const isTooSlow = load === "quick" && !await isQuick(other)
    if (isTooSlow) this.slowUntilMs = performance.now() + retryMs
    else if (isWanted()) await this.page.moveTo(other, isWanted)
    // The navigation may be cancelled.
    setTimeout(() => this.isTrying = false, isTooSlow ? 0 : retryMs)
  }
}

/** Browsers cache by site, so the files of the other page cannot be fetched in advance. */
const isQuick = async (page: string): Promise<boolean> => {
  const file = new URL(`assets/${phaser.split("/").at(-1)}`, page)
  const headers = { "hostless-key": Place.secretsIn(new URL(page)).key ?? "" }
  const ending = new AbortController()
  setTimeout(() => ending.abort(), quickMs)
  try {
    const response = await fetch(file, { headers, cache: "no-store", signal: ending.signal })
    await response.arrayBuffer()
    return response.ok
  } catch {
    return false
  }
}
