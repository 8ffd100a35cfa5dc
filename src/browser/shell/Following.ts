/** Keeps the overlay in step with the node. A game that is under way explains its own short interruptions. */
import type { Download } from "../../core/client/session/PieceReader.ts"
import { reloadForUpdate } from "../client/reloadForUpdate.ts"
import type { CodePlace } from "../client/tab/CodeOffer.ts"
import type { NodeInTab } from "../client/tab/NodeInTab.ts"
import type { Absence, TabStatus } from "../client/tab/TabStatus.ts"
import * as cards from "./cards.ts"
import { Connections } from "./connections.ts"
import { element, Live, text } from "./elements.ts"
import { Inviting } from "./Inviting.ts"
import type { Card, Overlay } from "./Overlay.ts"
import type { PlayerName } from "./PlayerName.ts"
import { listed, words } from "./words.ts"

/** A card and what it depends on. It is drawn again only when that changes. */
type Choice = readonly [key: unknown, draw: () => Card] | null

export class Following {
  readonly connections = new Connections()
  readonly inviting: Inviting
  private readonly others = new Live()
  /** The other matches that the player has chosen not to join. */
  private readonly declined = new Set<string>()
  private readonly bar = element("progress", { hidden: true, ariaLabel: words.steps.syncing })
  private hasPlayed = false
  private awaitsView = false
  private absence: Absence | null = null
  private shown: { readonly key: string; readonly card: Card | null } | null = null

  constructor(
    private readonly node: NodeInTab,
    private readonly overlay: Overlay,
    private readonly place: CodePlace,
    private readonly name: PlayerName,
    private readonly isApp: boolean
  ) {
    this.inviting = new Inviting(node, place, this.connections, this.update)
    node.restarts.add(() => this.hasPlayed = false)
    node.moves.add(this.update)
    node.onAbsence((absence) => this.absence = absence)
  }

  /** A node has its host before the app has its first view, and the app's page would be empty in between. */
  coverUntil(arrival: Promise<void>): void {
    this.awaitsView = true
    void arrival.then(() => {
      this.awaitsView = false
      this.update()
    })
  }

  showProgress({ receivedBytes, totalBytes }: Download): void {
    this.bar.hidden = false
    this.bar.value = receivedBytes / totalBytes
  }

  readonly update = (): void => {
    const { party, status, visitor } = this.node
    const others = status.waiting?.others ?? []
    this.hasPlayed ||= status.stage === "playing" && !this.awaitsView
    if (visitor.name !== null && this.hasPlayed) this.name.set(visitor.name)
    this.connections.showPeers(status.routes?.peers ?? [], party.people)
    // A tab that is cut off has a notice of its own.
    this.connections.showDiagnoses(this.hasPlayed && !status.isCutOff ? status.diagnoses : [])
    this.others.show(others, () => [others.length > 0 && text(words.waiting.others(listed(others)), "note")])
    this.inviting.update()
    const choice = this.choose(status)
    const key = JSON.stringify(choice?.[0] ?? null)
    if (key === this.shown?.key) return
    this.shown = { key, card: choice?.[1]() ?? null }
    this.overlay.show(this.shown.card)
  }

  private choose(
    { diagnoses, failure, majority, mustReload, otherMatch, outdated, stage, waiting }: TabStatus
  ): Choice {
    const { absence, hasPlayed, inviting: { card }, node } = this
    const hasRelay = this.place.relays.length > 0
    if (stage === "stopped") return failure === null ? null : [stage, () => cards.stopped(failure)]
    if (stage === "refused") return [stage, () => cards.unusable(stage)]
    // A page that has a room reloads by itself.
    if (mustReload && !hasPlayed) return ["reload", () => cards.updated(reloadForUpdate())]
    if (otherMatch != null && !this.declined.has(otherMatch.id) && card?.name !== "code") {
      const stay = (): void => {
        this.declined.add(otherMatch.id)
        this.update()
      }
      return [otherMatch, () => cards.otherMatch(otherMatch, stay)]
    }
    if (absence !== null) return [absence, () => cards.absent(absence)]
    if (card !== null) return [card.name, () => card]
    if (outdated != null && stage !== "playing") return [outdated, () => cards.updated(outdated)]
    if (majority !== null && (this.isApp || !hasPlayed)) {
      return [majority, () => cards.noMajority(majority, () => void node.recover())]
    }
    if (stage === "no-majority" || hasPlayed) return null
    if (waiting != null) {
      return [stage, () => cards.waiting(waiting, hasRelay, [this.others.element, this.name.field()])]
    }
    if (stage === "no-relay" || stage === "unreachable") {
      return [[stage, diagnoses], () => cards.problem(stage, diagnoses)]
    }
    const step = stage === "nobody" ? "searching" : stage === "playing" ? "syncing" : stage
    return [step, () => cards.progress(step, hasRelay, node, this.bar)]
  }
}
