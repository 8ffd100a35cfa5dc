/** A room keeps out the players whom it has removed. */
import { Schema } from "effect"
import { assert, it } from "vitest"
import { hashOfAccount, withBan } from "../../src/core/room/Bans.ts"
import { refusalOf } from "../../src/core/room/Moderation.ts"
import * as Players from "../../src/core/room/Players.ts"
import { withoutSecrets } from "../../src/core/room/Recorded.ts"
import * as Room from "../../src/core/room/Room.ts"
import { RoomSnapshot } from "../../src/protocol/Event.ts"
import { bannedMax, barredEarlierMax, barredMax } from "../../src/protocol/Moderation.ts"
import { foldAll, reignOf, room, rules } from "./logs.ts"

const empty = foldAll([{ _tag: "opened", seq: 1, room, seed: 7 }])
const hashesOf = (prefix: string, length: number) => Array.from({ length }, (_, at) => hashOfAccount(prefix + at))

/** Seats each player, with one alias, and lets the rules remove them. */
const afterRemoving = (count: number): Room.RoomState => {
  const aliases = hashesOf("guest", count)
  return hashesOf("player", count).reduce((state, tokenHash, at) => {
    const seat = state.nextSeat
    const player = { seat, tokenHash, aliases: [aliases[at]], profile: { name: "Ada", color: "#123456" } }
    const seated = foldAll([{ _tag: "seated", seq: state.seq + 1, node: reignOf(1).host, ...player }], state)
    return Players.ruled(rules, seated, { _tag: "remove", seat })
  }, empty)
}

it("refuses every one of many removed players and their aliases, also after it was stored", () => {
  const count = 5 * barredMax
  const state = Schema.decodeUnknownSync(RoomSnapshot)(JSON.parse(JSON.stringify(afterRemoving(count))))
  const [stranger] = hashesOf("stranger", 1)
  for (const hash of hashesOf("player", count)) assert.equal(refusalOf(state, hash), "removed")
  for (const alias of hashesOf("guest", count)) assert.equal(refusalOf(state, stranger, alias), "removed")
  assert.isNull(refusalOf(state, stranger))
})

it("hashes as in releases that forgot them, and keeps them out of replays", () => {
  const state = afterRemoving(barredMax + 1)
  const { barredEarlier, ...forgetful } = state
  assert.lengthOf(barredEarlier, 2)
  assert.deepEqual(state.moderation.barred, hashesOf("player", barredMax + 1).slice(1))
  assert.equal(Room.hash(state), Room.hash(forgetful))
  assert.notProperty(withoutSecrets(state), "barredEarlier")
})

it("refuses a seat after an old ban from watching, and forgets only the oldest once it is full", () => {
  const hashes = hashesOf("player", bannedMax + barredEarlierMax + 1)
  const state = hashes.reduce(withBan, empty)
  assert.isTrue(Schema.is(RoomSnapshot)(state))
  assert.deepEqual(hashes.slice(0, 2).map((hash) => refusalOf(state, hash)), [null, "removed"])
})
