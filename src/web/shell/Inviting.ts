/** The invitation dialog: the link, its QR code, a short code, and the players. */
import { withRoom } from "../../client/RoomLink.ts"
import type { CodePlace } from "../../client/tab/CodeOffer.ts"
import type { NodeInTab } from "../../client/tab/NodeInTab.ts"
import { mainRoom } from "../../protocol/Ids.ts"
import { withParameter } from "../../protocol/LinkParameters.ts"
import { startNew } from "./cards.ts"
import { codeCard } from "./codeCard.ts"
import type { Connections } from "./connections.ts"
import { actions, button, type Child, element, Live, text } from "./elements.ts"
import type { Card } from "./Overlay.ts"
import { PartyList } from "./PartyList.ts"
import { words } from "./words.ts"

const copiedMs = 3_000

/** A canvas, because a Content Security Policy may forbid data URLs. */
const qrCode = (link: string): HTMLElement => {
  const canvas = element("canvas", { className: "qr", width: 440, height: 440 })
  canvas.setAttribute("role", "img")
  canvas.setAttribute("aria-label", words.code)
  void import("qrcode").then(async ({ default: qr }) => {
    await qr.toCanvas(canvas, link, { width: 440, margin: 2, errorCorrectionLevel: "M" })
    canvas.removeAttribute("style")
  }).catch(() => canvas.remove())
  return canvas
}

export class Inviting {
  /** Null while the dialog is closed. */
  card: Card | null = null
  room: string = mainRoom
  private readonly sharing = new Live()
  private readonly unsaved = new Live()
  private readonly party: PartyList
  private codeButton: HTMLElement | null = null
  /** Whether players on other devices can open the link. */
  readonly isShareable: boolean

  constructor(
    private readonly node: NodeInTab,
    private readonly place: CodePlace,
    private readonly connections: Connections,
    private readonly changed: () => void
  ) {
    this.party = new PartyList(node)
    this.isShareable = place.relays.length > 0 && !/^(?:localhost|127\.[\d.]+|\[::1\])$/.test(location.hostname)
  }

  open(): void {
    if (this.card !== null) return
    const { connections, isShareable, link, node, place } = this
    const address = node.page.isEmbedded
      ? null
      : `${location.host}${location.pathname}`.replace(/\/(?:index\.html)?$/, "")
    const dismiss = (): void => this.set(null)
    this.codeButton = button("secondary", words.offer.show, () => this.set(codeCard(place, link, address, dismiss)))
    this.set({
      name: "invitation",
      title: words.inviteTitle,
      dismiss,
      content: [
        connections.problems,
        isShareable
          ? text(words.share)
          : text(place.relays.length > 0 ? words.onlyThisComputer : words.onlyHere, "note"),
        this.sharing.element,
        this.unsaved.element,
        actions(
          isShareable
            ? "share" in navigator &&
              button("secondary", words.send, () => navigator.share({ url: link() }).catch(() => {}))
            : button("secondary", words.openWindow, () => open(link(), "_blank", "noopener,width=900,height=700")),
          this.codeButton
        ),
        this.party.live.element,
        connections.details,
        actions(node.page.isEmbedded && startNew("secondary", words.leave), button("primary", words.continue, dismiss))
      ]
    })
  }

  update(): void {
    if (this.card === null) return
    const { isSaved } = this.node.status
    this.sharing.show(this.link(), () => this.linkParts())
    this.unsaved.show(isSaved, () => [!isSaved && text(words.notSaved, "note")])
    this.codeButton!.hidden = this.node.party.isLocked
    this.party.update()
  }

  private readonly link = (): string => {
    const [link, { name }] = [withRoom(this.node.link, this.room), this.node.visitor]
    return name === null ? link : withParameter(link, "from", name)
  }

  private linkParts(): ReadonlyArray<Child> {
    const field = element("input", { readOnly: true, value: this.link() })
    field.setAttribute("aria-label", words.link)
    const copy = (pressed: HTMLElement): void => {
      field.select()
      // `navigator.clipboard` is only available over HTTPS.
      if (!document.execCommand("copy")) return
      pressed.textContent = words.copied
      setTimeout(() => pressed.textContent = words.copy, copiedMs)
    }
    const row = element("div", { className: "link" }, field, button("secondary", words.copy, copy))
    return [this.isShareable && qrCode(this.link()), row]
  }

  private set(card: Card | null): void {
    this.card = card
    this.update()
    this.changed()
  }
}
