/** The screens before a tab has a game: start one, continue one, or join one with a code or a pasted link. */
import { Either } from "effect"
import * as InvitationLink from "../../protocol/InvitationLink.ts"
import { parseCode } from "../../protocol/Unlisted.ts"
import { isListedByApp, savedIn, type SavedMatch } from "../client/saved/listSavedMatches.ts"
import { MatchIndex } from "../client/saved/MatchIndex.ts"
import { joinByCode } from "../client/tab/CodeJoin.ts"
import type { CodePlace } from "../client/tab/CodeOffer.ts"
import type { Page } from "../client/tab/Page.ts"
import { linkOfSaved } from "../client/tab/Tabs.ts"
import { checkPictures } from "./codeCard.ts"
import { actions, button, element, form, text } from "./elements.ts"
import type { Overlay } from "./Overlay.ts"
import type { PlayerName } from "./PlayerName.ts"
import { describeSaved } from "./SavedWords.ts"
import { words } from "./words.ts"

const savedMatchRow = (match: SavedMatch, resume: (id: string) => void): HTMLElement => {
  const words = describeSaved(match)
  const made = element("div", { className: "saved", role: "group", ariaLabel: words.title })
  const offer = button("secondary resume", words.title, () => resume(match.id))
  offer.append(element("small", {}, words.detail))
  const ask = button("secondary small", words.forget, () => {
    const question = text(words.question)
    const keep = button("secondary small", words.keep, () => {
      made.replaceChildren(offer, ask)
      ask.focus()
    })
    const forget = button("secondary small", words.forget, () => {
      match.forget().then(() => made.remove(), () => question.textContent = words.closeFirst)
    })
    made.replaceChildren(element("div", { className: "note stack" }, question, actions(keep, forget)))
    keep.focus()
  })
  made.append(offer, ask)
  return made
}

/** The list of the matches that this browser can continue. */
const savedMatches = (matches: ReadonlyArray<SavedMatch>, resume: (id: string) => void): HTMLElement =>
  element("div", { className: "stack matches" }, ...matches.map((match) => savedMatchRow(match, resume)))

const metaOf = (selector: string): string | undefined =>
  document.querySelector<HTMLMetaElement>(`meta[${selector}]`)?.content

export class StartScreen {
  private choose = (_link: string | null): void => {}
  /** Ends the attempt with a code, which continues behind the form while nobody answers. */
  private attempt: AbortController | null = null

  constructor(
    private readonly overlay: Overlay,
    private readonly place: CodePlace & { readonly page: Page },
    private readonly name: PlayerName
  ) {}

  /** Resolves to text that holds a valid invitation, or to null for a new game. `leave` is called at the same moment. */
  run(leave: (isNew: boolean) => void): Promise<string | null> {
    return new Promise((resolve) => {
      this.choose = (link) => {
        leave(link === null)
        resolve(link)
      }
      void this.showStart()
    })
  }

  private async showStart(): Promise<void> {
    this.attempt?.abort()
    const { page } = this.place
    const saved = isListedByApp() ? [] : await savedIn(await MatchIndex.open(page))
    // Another tab may have forgotten the match meanwhile.
    const resume = (id: string): void => void linkOfSaved(page, id).then(this.choose, () => this.showStart())
    const picture = metaOf("name=hostless-picture")
    const description = metaOf("name=hostless-description")
    const content = form(
      () => this.choose(null),
      this.name.field(),
      actions(
        element("button", { className: "primary" }, words.start),
        button("secondary", words.join.open, () => this.showJoin())
      )
    )
    this.overlay.show({
      name: "start",
      title: metaOf("property='og:title'") ?? this.place.game,
      picture: picture !== undefined && element("img", { className: "picture", src: picture, alt: "" }),
      content: [
        description !== undefined && text(description),
        text(metaOf("name=hostless-majority") === undefined ? words.about : words.aboutMajority, "quiet"),
        this.place.relays.length === 0 && text(words.onlyHere, "note"),
        savedMatches(saved, resume),
        content
      ]
    })
  }

  private showJoin(typed = "", problem?: keyof typeof words.join.problems): void {
    const field = element("input", { value: typed, required: true, spellcheck: false, autofocus: true })
    for (const name of ["autocomplete", "autocorrect", "autocapitalize"]) field.setAttribute(name, "off")
    const content = form(
      () => void this.join(field.value),
      element("label", { className: "entry" }, words.join.field, field),
      problem !== undefined && element("p", { className: "note", role: "alert" }, words.join.problems[problem]),
      this.name.field(),
      actions(
        button("secondary", words.back, () => void this.showStart()),
        element("button", { className: "primary" }, words.join.join)
      )
    )
    this.overlay.show({ name: "join", title: words.join.title, content: [text(words.join.how), content] })
  }

  private async join(typed: string): Promise<void> {
    this.attempt?.abort()
    if (parseCode(typed) === null) {
      if (Either.isRight(InvitationLink.read(typed))) return this.choose(typed)
      return this.showJoin(typed, typed.trim().length > 12 ? "damaged" : "malformed")
    }
    const cancelling = new AbortController()
    this.attempt = cancelling
    const cancel = actions(button("secondary", words.cancel, () => {
      cancelling.abort()
      this.showJoin(typed)
    }))
    this.overlay.show({
      name: "knocking",
      title: words.join.title,
      content: [text(words.join.looking, "trying"), cancel]
    })
    const onCheck = (check: string, names: string): void =>
      this.overlay.show({
        name: "check",
        title: words.join.checkTitle,
        content: [...checkPictures(check, names), text(words.join.check), text(words.join.waiting, "trying"), cancel]
      })
    const result = await joinByCode(this.place, {
      code: typed,
      name: this.name.value,
      onCheck,
      onSilence: (problem) => this.showJoin(typed, problem),
      signal: cancelling.signal
    })
    if (result === "cancelled") return
    if (typeof result === "string") this.showJoin(typed, result === "unknown" ? "expired" : result)
    else if (Either.isRight(InvitationLink.read(result.fragment))) this.choose(result.fragment)
    else this.showJoin(typed, "damaged")
  }
}
