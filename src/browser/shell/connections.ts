/** Shows the route to each peer, and why a connection fails. */
import { concernsPlayers, type Explanation, routeText } from "../../core/diagnosis/Explain.ts"
import type { Person } from "../../core/tab/Joining.ts"
import { readable } from "../../protocol/Ids.ts"
import type { PeerRoute } from "../../protocol/Routes.ts"
import { button, element } from "./elements.ts"
import { wording, words } from "./words.ts"

/** A player who cannot reach anybody has the same problem with many peers. */
const shownMax = 2

export const notes = (diagnoses: ReadonlyArray<Explanation>): ReadonlyArray<HTMLElement> =>
  diagnoses.filter(({ code }, at) => diagnoses.findIndex((one) => one.code === code) === at).slice(0, shownMax)
    .map(({ advice, causes, code, message }) => {
      const note = element("div", { className: "note diagnosis" }, element("p", {}, message), element("p", {}, advice))
      Object.assign(note.dataset, { diagnosis: code, causes: causes.join(" ") })
      return note
    })

const row = ({ name, route, rttMs, via }: PeerRoute, _at: number, all: ReadonlyArray<PeerRoute>): HTMLElement => {
  const forwarder = all.find(({ peerId }) => peerId === via)?.name ?? null
  const made = element(
    "li",
    {},
    element("b", {}, readable(name)),
    element("span", {}, routeText(route!, forwarder, wording)),
    element("span", {}, rttMs === null ? "…" : `${Math.max(1, Math.round(rttMs))} ms`)
  )
  made.dataset["route"] = route!
  return made
}

/** The parts of the page that change while their card stays. */
export class Connections {
  /** For the invitation. */
  readonly problems = element("div", { className: "stack" })
  private readonly peers = element("ul", { className: "peers", ariaLabel: words.connections, ariaLive: "off" })
  readonly details = element("details", { hidden: true }, element("summary", {}, words.details), this.peers)
  /** For the corner of an app, which has no other place for problems. */
  readonly notice = element("aside", { className: "notice", role: "status" })
  private shown = ""

  showPeers(peers: ReadonlyArray<PeerRoute>, people: ReadonlyArray<Person>): void {
    const named = peers.map((peer) => ({
      ...peer,
      name: people.find(({ id }) => id === peer.peerId)?.name ?? peer.name
    }))
    this.peers.replaceChildren(...named.filter(({ route }) => route !== null).map(row))
    this.details.hidden = this.peers.childElementCount === 0
  }

  showDiagnoses(all: ReadonlyArray<Explanation>): void {
    const diagnoses = all.filter(({ code }) => concernsPlayers(code))
    const key = JSON.stringify(diagnoses)
    if (key === this.shown) return
    this.shown = key
    this.problems.replaceChildren(...notes(diagnoses))
    const close = button("secondary", words.close, () => this.notice.replaceChildren())
    // A player who cannot be reached gets the advice on their own page.
    const own = diagnoses.filter(({ peer }) => peer === null)
    this.notice.replaceChildren(...own.length === 0 ? [] : [...notes(own), close])
  }
}
