/** Turns the facts of one run into the status that its player sees, and decides when the tab follows another match. */
import { english } from "../../../core/diagnosis/English.ts"
import { explain } from "../../../core/diagnosis/Explain.ts"
import { loadWording } from "../../../core/diagnosis/Languages.ts"
import { type Facts, type Stage, stageOf } from "../../../core/tab/Joining.ts"
import { isQuiet, type Own } from "../../../core/tab/Matches.ts"
import { sleep } from "../../webrtc/Clock.ts"
import type { NodeRun } from "./NodeRun.ts"
import type { Page } from "./Page.ts"
import type { TabStatus } from "./TabStatus.ts"

/** The site may change again while the players wait for each other. */
const askEveryMs = 10_000

/** Finds out who has to reload when rules differ. Only the site can tell, since it may have been taken back. */
class VersionCheck {
  private asked: { readonly about: string; readonly atMs: number } | null = null
  private isPublished: boolean | null = null

  constructor(private readonly page: Pick<Page, "clock" | "isPublished">) {}

  assess(facts: Pick<Facts, "diagnoses" | "lacksRules" | "otherRules">): Pick<TabStatus, "mustReload" | "outdated"> {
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
    const asked = { about, atMs }
    this.asked = asked
    void this.page.isPublished().then((answer) => {
      if (this.asked === asked) this.isPublished = answer ?? this.isPublished
    })
  }
}

interface Choices {
  readonly inviter: string | null
  /** The match that this tab has just left, to which it returns if it finds no host here. */
  readonly back: string | null
  readonly match: string
  /** Changes to this match, or with null starts a separate one. */
  readonly switchTo: (match: string | null) => void
}

/** A guest that hears another match looks this long for the one in its link. */
const ownMatchFirstMs = 2_000
/** A tab knows whether its match has been played once it has had a host for this long. */
const settleMs = 1_000
/** If the players of two matches change places, those of one wait this long for the others to come back. */
const swappedMs = 25_000
const otherTabEveryMs = 2_000

export class Progress {
  own: Own = { standing: "waiting", hasHost: false, players: [] }
  private readonly version: VersionCheck
  private wording = english
  private hasPlayed = false
  private isSecond = false
  private hostedSinceMs: number | null = null
  private dialledAtMs: number | null = null

  constructor(private readonly page: Page, private readonly run: NodeRun, private choices: Choices) {
    this.version = new VersionCheck(page)
    void loadWording(page.languages).then((wording) => this.wording = wording)
    if (run.slot.occupied !== null) void this.watchOtherTab(run.slot.occupied)
  }

  /** `follow` is the match to change to, if any. */
  assess(facts: Facts): { readonly status: TabStatus; readonly follow: string | null } {
    const { choices: { back, inviter, match, switchTo }, page: { clock }, run, wording } = this
    const waitedMs = clock.nowMs() - run.hostedAtMs
    this.dialledAtMs = facts.heard > facts.linked ? this.dialledAtMs ?? clock.nowMs() : null
    const stage = stageOf(facts, waitedMs, Math.min(waitedMs, clock.nowMs() - (this.dialledAtMs ?? Infinity)))
    const { hasHost, isReconnecting, party: { people }, routes } = facts
    const online = people.filter(({ isOnline }) => isOnline)
    const standing = this.standingOf(facts, stage)
    this.hostedSinceMs = hasHost ? this.hostedSinceMs ?? clock.nowMs() : null
    const isSettled = clock.nowMs() - (this.hostedSinceMs ?? Infinity) >= settleMs && facts.standing !== "stored"
    this.own = {
      standing,
      hasHost: isSettled,
      players: online.flatMap(({ name }) => name ?? []),
      isQuiet: isQuiet(online)
    }
    this.hasPlayed ||= hasHost

    const isAlone = stage === "nobody" || (stage === "searching" && waitedMs >= ownMatchFirstMs)
    const isWaiting = standing === "waiting" && stage === "nobody" && (back === null || this.hasPlayed)
    const follow = (isAlone && back === null) || isSettled ? run.matches.toFollow(standing, clock.dateMs()) : null
    const [other] = standing === "played" || stage === "unreachable" ? run.matches.others(clock.dateMs()) : []
    const playerAt = (node: string): string => people.find((one) => one.node === node)?.name ?? wording.somebody
    const version = this.version.assess(facts)
    const others = online.filter(({ isSelf }) => !isSelf).map(({ name }) => name)
    const status: TabStatus = {
      stage,
      role: facts.role ?? "replica",
      majority: stage === "no-majority" ? facts.majority : null,
      // Players who have another version are not absent, and a tab without a match has nothing to continue.
      absent: version.outdated === null && standing !== "waiting" ? facts.absent : null,
      waiting: isWaiting ? { inviter, others, startWithout: () => switchTo(null) } : null,
      // A match that has not been played comes over by itself.
      otherMatch: other !== undefined && (other.standing === "played" || !hasHost)
        ? { id: other.match, players: other.players, join: () => switchTo(other.match) }
        : null,
      ...version,
      migrationFailure: facts.migrationFailure,
      isReconnecting,
      ...(facts.isWeak === true && { isWeak: true }),
      ...(this.hasPlayed && !hasHost && this.isCutOff(facts) && { isCutOff: true }),
      ...(this.isSecond && { isSecondTab: true }),
      failure: null,
      isSaved: run.isSaved && this.page.durable.isSaved,
      diagnoses: facts.diagnoses.map((one) => ({
        ...explain({ ...one, peer: one.peer && playerAt(one.peer) }, wording),
        peer: one.peer
      })),
      routes
    }
    const isDeserted = back !== null && !this.hasPlayed && stage === "nobody" && (back > match || waitedMs >= swappedMs)
    return { status, follow: isDeserted ? back : follow }
  }

  /** The match has moved to a new link, which has no other match to return to. */
  moved(): void {
    this.choices = { ...this.choices, back: null, match: "" }
  }

  private async watchOtherTab(slot: string): Promise<void> {
    this.isSecond = true
    while (!this.run.isOver) {
      await sleep(this.page.clock, otherTabEveryMs)
      this.isSecond = await this.page.isLocked(slot)
    }
  }

  /**
   * Silent peers may have crashed, so the tab needs a sign that its own network has failed. A browser knows at once that it
   * is offline. A link that is up but delivers nothing shows only in the silence of the meeting servers.
   */
  private isCutOff({ diagnoses, party, role, routes }: Facts): boolean {
    // A light client reports that it is reconnecting.
    if (role === "light") return false
    const relays = routes?.relays ?? []
    const isSilent = relays.some((one) => one.isSilent) &&
      relays.every((one) => one.isSilent || one.state !== "connected")
    const isOffline = !this.page.isOnline() || isSilent || diagnoses.some(({ code }) => code === "meeting-unreachable")
    return isOffline && party.people.length > 1 && routes?.peers.some(({ route }) => route !== null) !== true
  }

  private standingOf({ hasHost, standing }: Facts, stage: Stage): Own["standing"] {
    if (standing === "stored") return stage === "nobody" ? "waiting" : "played"
    return standing === "waiting" && !hasHost ? "waiting" : this.run.slot.hasPlay() ? "played" : "fresh"
  }
}
