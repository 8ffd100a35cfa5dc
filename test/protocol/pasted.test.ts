import { Either, Redacted } from "effect"
import { assert, it } from "vitest"
import { parseUrl } from "../../src/browser/client/WebSocketEndpoint.ts"
import * as Invitations from "../../src/programs/node/Invitations.ts"
import * as Invitation from "../../src/protocol/Invitation.ts"
import { fragmentOf, read } from "../../src/protocol/InvitationLink.ts"
import { roomIn, withRoom } from "../../src/protocol/RoomLink.ts"
import { roomIdOf } from "../../src/protocol/RoomName.ts"
import { parseCode } from "../../src/protocol/Unlisted.ts"

const invitation = Invitation.create((length) => new Uint8Array(length).fill(7))
const [secret, key] = [Redacted.value(invitation), Redacted.value(Invitation.playerKeyOf(invitation))]
const site = "https://my.example/"
const textOf = (parsed: Either.Either<Redacted.Redacted, string>) => Either.merge(Either.map(parsed, Redacted.value))

type Mangle = (text: string) => string
const each = (kind: string, signs: string, mangle: (sign: string) => Mangle) =>
  Array.from(signs, (sign): [string, Mangle] => [`${kind} U+${sign.codePointAt(0)!.toString(16)}`, mangle(sign)])
const marks = "\u00ad\u061c\u200b\u200e\u202a\u202c\u2060\u2066\u2069\ufe0f\ufeff"

it.each([
  ...each("surrounding", marks, (mark) => (text) => `${mark}${text}${mark}.${mark}`),
  ...each("scattered", marks, (mark) => (text) => text.replace(/\w{3}/g, `$&${mark}`)),
  ...each("the dash", "‐‑‒–—―−﹣－ー⁃", (dash) => (text) => text.replaceAll("-", dash)),
  ...each("two hyphens as", "–—", (dash) => (text) => text.replaceAll("--", dash)),
  ...each("a final", ".。．।", (stop) => (text) => text + stop)
])("codes, keys and links survive %s", (_, mangle) => {
  assert.equal(parseCode(mangle("K7M-4QX")), "K7M-4QX")
  assert.equal(textOf(Invitation.parse(mangle(secret))), secret)
  assert.equal(textOf(Invitation.parsePlayerKey(mangle(key))), key)
  assert.equal(parseUrl(site, mangle(key)).key, key)
  assert.equal(roomIdOf(roomIn(mangle(withRoom(site, "my-room")))!), "my-room")
  const inBrowser: Mangle = (link) => new URL(`#${mangle(link).split("#")[1]}`, site).href
  for (const change of [mangle, inBrowser]) {
    const link = change(site + fragmentOf({ invitation, match: "0a1b2c3d" }))
    const found = Either.getOrThrow(read(link))
    assert.deepEqual([Redacted.value(found.invitation), found.match], [secret, "0a1b2c3d"])
    assert.equal(Either.getOrThrow(Invitations.parse(link)).link, site)
    assert.equal(parseUrl(change(`${site}#key=${key}`), "").key, key)
    assert.equal(roomIn(change(withRoom(site, "code--k7m-4qx"))), "code--k7m-4qx")
  }
})

it.each(["ゲーム", "a−b", "👩‍🚀", "v1.", "code-abc-def"])("a link keeps the room name %s", (room) => {
  assert.equal(roomIn(`${withRoom(site, room)}.`), room)
})
