/** The invitation dialog: the link, its QR code, a short code, and the players. */
import type { Party, Person } from "../../core/tab/Joining.ts"
import { mainRoom } from "../../protocol/Ids.ts"
import { withParameter } from "../../protocol/LinkParameters.ts"
import { withRoom } from "../../protocol/RoomLink.ts"
import type { CodePlace } from "../client/tab/CodeOffer.ts"
import type { Answer } from "../client/tab/Messages.ts"
import type { NodeInTab } from "../client/tab/NodeInTab.ts"
import { startNew } from "./cards.ts"
import { codeCard } from "./codeCard.ts"
import type { Connections } from "./connections.ts"
import { actions, button, type Child, element, Live, text } from "./elements.ts"
import type { Card } from "./Overlay.ts"
import { listed, words } from "./words.ts"

/** A longer list scrolls, and shows how many are online. */
const rowsShown = 4

/** The players in the invitation dialog. The moderator can lock the game, remove a player, and move it to a new link. */
class PartyList {
  readonly live = new Live()
  private readonly list = element("ul", { className: "players", ariaLabel: words.party.title, ariaLive: "off" })
  /** The member whose removal awaits a second press. */
  private confirming: string | null = null
  private message: string | null = null
  /** Whether a removed player knows the current link. */
  private isLinkKnown = false
  private isBusy = false

  constructor(private readonly node: NodeInTab) {}

  update(): void {
    const { party } = this.node
    const shown = party.people.map(({ id, isModerator, isOnline, name }) => [id, isModerator, isOnline, name])
    const { list, live } = this
    const { scrollTop } = list
    const focused = list.querySelector<HTMLElement>(":focus")?.dataset["member"]
    live.show(
      [shown, party.isLocked, this.message, this.isLinkKnown, this.isBusy, this.confirming],
      () => this.content(party)
    )
    // In a large party somebody often comes or goes, which must not disturb the moderator.
    if (list.scrollTop !== scrollTop) list.scrollTop = scrollTop
    if (focused !== undefined) {
      list.querySelector<HTMLElement>(`[data-member="${focused}"]`)?.focus({ preventScroll: true })
    }
  }

  private content({ isLocked, people }: Party): ReadonlyArray<Child> {
    const mayDecide = !this.isBusy && people.some(({ isModerator, isSelf }) => isModerator && isSelf)
    const lock = (): Promise<void> => this.act(this.node.lock(!isLocked))
    this.list.replaceChildren(...people.map((person) => this.row(person, mayDecide)))
    return [
      people.length > rowsShown &&
      text(`${words.party.title}: ${people.filter(({ isOnline }) => isOnline).length}`, "quiet"),
      people.length > 1 && this.list,
      this.message !== null && text(this.message, "note"),
      isLocked && text(this.isLinkKnown ? words.party.moveWhy : words.party.locked, "note"),
      mayDecide && (people.length > 1 || isLocked) && actions(
        button("secondary", isLocked ? words.party.unlock : words.party.lock, lock),
        this.isLinkKnown && button("secondary", words.party.move, () => this.move())
      )
    ]
  }

  private row({ id, isOnline, isSelf, name: given }: Person, mayDecide: boolean): HTMLElement {
    const name = given ?? words.party.unnamed
    const isAsking = this.confirming === id
    const remove = button("secondary small", isAsking ? words.party.forSure : words.party.remove, () => {
      this.confirming = isAsking ? null : id
      if (!isAsking) return this.update()
      void this.act(this.node.order({ path: "api/party/remove", body: id }), () => this.isLinkKnown = true)
    })
    remove.dataset["member"] = id
    if (!isAsking) remove.setAttribute("aria-label", words.party.removeName(name))
    const label = element("b", {}, isSelf ? words.party.you(name) : name)
    return element(
      "li",
      {},
      label,
      !isOnline && element("span", {}, words.party.offline),
      mayDecide && !isSelf && remove
    )
  }

  private move(): Promise<void> {
    const { people } = this.node.party
    return this.act(this.node.move(), (ids) => {
      const names = people.filter(({ id }) => (ids as ReadonlyArray<string>).includes(id)).map(({ name }) => name)
      this.isLinkKnown = false
      this.message = names.length === 0
        ? words.party.moved
        : `${words.party.moved} ${words.party.leftBehind(listed(names))}`
    })
  }

  private async act(answer: Promise<Answer>, done: (result: unknown) => void = () => {}): Promise<void> {
    this.isBusy = true
    this.update()
    const { isDone, isOlderMember, text: result } = await answer
    this.isBusy = false
    this.message = isDone ? null : isOlderMember ? words.party.isOlder : words.party.failed
    if (isDone) done(JSON.parse(result))
    this.update()
  }
}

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
    const link = withRoom(this.node.link, this.room)
    const { name } = this.node.visitor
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
