import { Either, Redacted } from "effect"
import { assert, describe, it } from "vitest"
import * as Link from "../../src/browser/client/tab/Link.ts"
import type { Page } from "../../src/browser/client/tab/Page.ts"
import * as Invitations from "../../src/programs/node/Invitations.ts"
import * as Invitation from "../../src/protocol/Invitation.ts"
import { clusterOf, find, fragmentOf, read } from "../../src/protocol/InvitationLink.ts"
import { withParameter } from "../../src/protocol/LinkParameters.ts"
import { roomIn, withRoom } from "../../src/protocol/RoomLink.ts"
import { WebStorage } from "../layers/tab/evenings/Browser.ts"

const invitation = Invitation.create((length) => new Uint8Array(length).fill(7))
const secret = Redacted.value(invitation)
const site = "https://my.example/coins/"
const place = { invitation, match: "0a1b2c3d" }
const link = withParameter(withRoom(site + fragmentOf(place), "Bo's room."), "from", "Zoë (2)")

const manglings: Record<string, (link: string) => string> = {
  "nothing": (one) => one,
  "a full stop": (one) => `${one}.`,
  "brackets": (one) => `(${one}).`,
  "a sentence": (one) => `Come and play: ${one} thanks!`,
  "Markdown": (one) => `_[play](${one})_`,
  "a query after the fragment": (one) => `${one}?utm_source=chat&utm_medium=x`,
  "a query before it": (one) => one.replace("#", "?fbclid=Iw-1&from=ad#"),
  "a router's slash": (one) => one.replace("#", "#/"),
  "a router's route": (one) => one.replace("#", "#/lobby?"),
  "an encoded fragment": (one) => one.replace(/#(.*)/, (_, rest) => `#${encodeURIComponent(rest)}`),
  "a redirector": (one) => `https://l.example/?u=${encodeURIComponent(one)}&h=1`,
  "HTML entities": (one) => one.replaceAll("&", "&amp;"),
  "capitals": (one) => one.replace(secret, secret.toUpperCase()),
  "a line break": (one) => one.replace(secret, `${secret.slice(0, 20)}%0D%0A${secret.slice(20)}`),
  "an invisible character": (one) => one.replace(secret, `${secret.slice(0, 9)}%E2%80%8B${secret.slice(9)}`),
  "a stray percent sign": (one) => `${one} 100%`
}

describe("a link", () => {
  it.each(Object.entries(manglings))("keeps its match, room and sender with %s", (_, mangle) => {
    const found = Either.getOrThrow(find(mangle(link))!)
    assert.deepEqual(
      [Redacted.value(found.invitation), found.match, found.inviter, roomIn(mangle(link))],
      [secret, place.match, "Zoë (2)", "Bo's room."]
    )
  })

  it.each([
    `#join=${secret.slice(0, -1)}`,
    `#/join=${secret.slice(0, -1)}z).`,
    "#join=",
    `#/lobby?${secret.slice(0, 25)}`
  ])(
    "is damaged, rather than a new game, with %s",
    (fragment) => assert.isTrue(Either.isLeft(find(site + fragment)!))
  )

  it.each(["", "#/join", "#join-us", "#/rooms?join=5", "#h1-title", "?join=yes"])(
    "holds no invitation with %j",
    (rest) => {
      assert.isNull(find(site + rest))
      assert.match(Either.getOrThrow(Either.flip(read(site + rest))), /holds no invitation/)
    }
  )

  it("takes a Node process to the cluster of its match", () => {
    const joining = Either.getOrThrow(Invitations.parse(`${link}).`))
    assert.deepEqual([Redacted.value(joining.invitation), joining.link], [Redacted.value(clusterOf(place)), site])
    assert.notEqual(Redacted.value(clusterOf(place)), secret)
    assert.equal(clusterOf({ invitation, match: "" }), invitation)
  })
})

describe("a page's URL", () => {
  const pageAt = (first: string, isEmbedded = false) => {
    let url = first
    const session = new WebStorage()
    const replaceUrl = (next: string) => void (url = next)
    return { url: () => url, replaceUrl, session: () => session, site: "/", isEmbedded } as unknown as Page
  }
  const root = { invitation, match: "", inviter: "Ada" }
  const own = `#join=${secret}`

  it.each([
    ["?tv", `?tv${own}`],
    [`#/join%3D${secret}).`, own],
    ["#/lobby", "#/lobby"],
    [`#/a?join=${secret}`, `#/a?join=${secret}`]
  ])(
    "%s becomes %s, and still leads to the game",
    (before, after) => {
      const page = pageAt(site + before)
      assert.equal(Link.show(page, root, root), site + before.replace(/#.*/, "") + own)
      assert.equal(page.url(), site + after)
      assert.equal(Redacted.value(Link.ofPage(page)!.invitation), secret)
    }
  )

  it("passes its query on, without tracking parameters and invitations", () => {
    const page = pageAt(`${site}?utm_source=chat&level=2&fbclid=1&join=${secret}&hard`)
    assert.equal(Link.show(page, root, root), `${site}?level=2&hard${own}`)
  })

  it.each([true, false])("without a fragment leads to the last game only in a frame (%s)", (isEmbedded) => {
    const page = pageAt(site, isEmbedded)
    Link.show(page, root, root)
    page.replaceUrl(site)
    assert.equal(Link.ofPage(page) !== null, isEmbedded)
    Link.forget(page)
    assert.isNull(Link.ofPage(page))
  })
})
