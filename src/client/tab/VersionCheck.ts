/** Finds out who has to reload when rules differ. Only the site can tell, since it may have been taken back. */
import type { Facts } from "../../core/tab/Joining.ts"
import type { Page } from "./Page.ts"
import type { TabStatus } from "./TabStatus.ts"

/** The site may change again while the players wait for each other. */
const askEveryMs = 10_000

export class VersionCheck {
  private asked: { readonly about: string; readonly atMs: number } | null = null
  private isPublished: boolean | null = null

  constructor(private readonly page: Pick<Page, "clock" | "isPublished">) {}

  look(facts: Pick<Facts, "diagnoses" | "lacksRules" | "otherRules">): Pick<TabStatus, "mustReload" | "outdated"> {
    const { diagnoses, lacksRules = false, otherRules = [] } = facts
    const isRefused = diagnoses.some(({ code }) => code === "other-version")
    const hasOthers = isRefused || otherRules.length > 0
    if (hasOthers || lacksRules) this.ask(JSON.stringify([isRefused, otherRules]))
    else this.asked = this.isPublished = null
    if (this.isPublished !== false) return { outdated: !hasOthers ? null : this.isPublished ? "there" : "unknown" }
    // A version that is refused would end the match, so its players decide when to reload.
    return { outdated: "here", ...(lacksRules || otherRules.length > 0) && { mustReload: true } }
  }

  private ask(about: string): void {
    const atMs = this.page.clock.nowMs()
    if (about === this.asked?.about && atMs - this.asked.atMs < askEveryMs) return
    const asked = this.asked = { about, atMs }
    void this.page.isPublished().then((answer) => {
      if (this.asked === asked) this.isPublished = answer ?? this.isPublished
    })
  }
}
