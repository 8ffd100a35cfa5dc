/** The players in the invitation dialog. The moderator can lock the game, remove a player, and move it to a new link. */
import type { Answer } from "../../client/tab/Messages.ts"
import type { NodeInTab } from "../../client/tab/NodeInTab.ts"
import type { Party, Person } from "../../core/tab/Joining.ts"
import { actions, button, type Child, element, Live, text } from "./elements.ts"
import { listed, words } from "./words.ts"

/** A longer list scrolls, and shows how many are online. */
const rowsShown = 4

export class PartyList {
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
    const [{ scrollTop }, focused] = [list, list.querySelector<HTMLElement>(":focus")?.dataset["member"]]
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
    const lock = (): Promise<void> =>
      this.act(this.node.order({ path: `api/members/${isLocked ? "unlock" : "lock"}`, body: "" }))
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
    const { isDone, text: said } = await answer
    this.isBusy = false
    this.message = isDone ? null : said.includes("is an older member") ? words.party.isOlder : words.party.failed
    if (isDone) done(JSON.parse(said))
    this.update()
  }
}
