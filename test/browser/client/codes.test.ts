import { randomBytes } from "@noble/hashes/utils.js"
import { afterEach, assert, beforeEach, describe, it, vi } from "vitest"
import { joinByCode } from "../../../src/browser/client/tab/CodeJoin.ts"
import { type CodeOffer, offerCode } from "../../../src/browser/client/tab/CodeOffer.ts"
import * as Topic from "../../../src/browser/client/tab/Topic.ts"
import { systemClock } from "../../../src/browser/webrtc/Clock.ts"
import type { MeetingDriver, MeetingEvent } from "../../../src/browser/webrtc/Driver.ts"
import * as Envelope from "../../../src/core/network/noise/Envelope.ts"
import { keyPairOf } from "../../../src/core/network/noise/KeyPair.ts"
import { agree, commitmentOf, meetingOf, pictures } from "../../../src/core/tab/CodeCheck.ts"
import { attemptsMax, codeLifeMs, Doorkeeper } from "../../../src/core/tab/Doorkeeper.ts"
import { wordsOf } from "../../../src/core/tab/PictureWords.ts"
import { CodeMessage } from "../../../src/protocol/Party.ts"
import { parseCode } from "../../../src/protocol/Unlisted.ts"

const fragment = "#join=h1-secret"
const pass = (ms = 100) => vi.advanceTimersByTimeAsync(ms)

/** A relay that loses the messages for which `isLost` holds, and a player who shows a code at it. */
const table = (isLost = (_number: number) => false, relays: Array<string> = []) => {
  const members = new Map<(event: MeetingEvent) => void, string>()
  let number = 0
  const driver: MeetingDriver = (topic, emit) => {
    members.set(emit, topic)
    return (command) => {
      if (command._tag === "close") members.delete(emit)
      if (command._tag !== "publish" || isLost(++number)) return
      setTimeout(
        () => members.forEach((at, hear) => at === topic && hear({ _tag: "message", bytes: command.bytes })),
        10
      )
    }
  }
  const place = { page: { clock: systemClock, meeting: () => driver }, relays, game: "coins" }
  const self = { offer: null! as CodeOffer, checks: [] as Array<string>, overheard: [] as Array<CodeMessage> }
  const close = offerCode(place, () => `https://my.example/${fragment}`, (offer) => self.offer = offer)
  Topic.join(driver, meetingOf("coins", self.offer.code), CodeMessage, { message: (one) => self.overheard.push(one) })
  const join = (code = self.offer.code, more = {}) =>
    joinByCode({ ...place, ...more }, { code, name: "Bo", onCheck: (check) => self.checks.push(check) })
  const connect = (state: "connected" | "connecting") =>
    members.forEach((_, hear) => hear({ _tag: "relay", status: { url: relays[0]!, state } } as MeetingEvent))
  return Object.assign(self, { close, connect, join, place })
}

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

describe("joining by code", () => {
  it.each([["no", () => false], ["every third", (n: number) => n % 3 === 1]])(
    "passes the invitation on only once the guest is admitted, if %s message is lost",
    async (_, isLost) => {
      const ada = table(isLost)
      const joining = ada.join(ada.offer.code.toLowerCase().replace("-", " "))
      await pass(60_000)
      assert.deepEqual(ada.offer.guests.map(({ check, name }) => [name, check]), [["Bo", ada.checks[0]]])
      assert.lengthOf(Array.from(ada.checks[0]!.replaceAll(" ", "")), 3)
      assert.isFalse(ada.overheard.some(({ _tag }) => _tag === "admitted"))
      ada.offer.guests[0]!.admit()
      ada.close()
      await pass(8_000)
      assert.deepEqual(await joining, { fragment })
      const { sealed } = ada.overheard.find((one) => one._tag === "admitted")!
      assert.isNull(Envelope.open(meetingOf("coins", ada.offer.code).key, sealed))
    }
  )

  it.each([
    ["malformed", (ada) => ada.join("K7M-4Q")],
    ["unknown", (ada) => ada.join(ada.offer.code === "AAA-AAA" ? "BBB-BBB" : "AAA-AAA")],
    ["unknown", (ada) => ada.join(undefined, { game: "chess" })],
    ["offline", (ada) => ada.join("AAA-AAA", { relays: ["wss://down.example"] })],
    ["declined", (ada) => setTimeout(() => ada.offer.guests[0]!.decline(), 500) && ada.join()],
    ["expired", (ada) => setTimeout(ada.close, 500) && ada.join()],
    ["expired", (ada) => ada.join()]
  ] as Array<[string, (ada: ReturnType<typeof table>) => Promise<unknown>]>)(
    "ends as %s (%#)",
    async (problem, run) => {
      const ada = table()
      const joining = run(ada)
      await pass(codeLifeMs + 5_000)
      assert.equal(await joining, problem)
      assert.isFalse(ada.overheard.some(({ _tag }) => _tag === "admitted"))
    }
  )

  it.each([[10, null], [60, "expired"]])("after a freeze of %i minutes, the code's end is %s", async (minutes, end) => {
    const ada = table()
    await pass(codeLifeMs - 30_000)
    vi.setSystemTime(Date.now() + minutes * 60_000)
    void ada.join()
    await pass(2_000)
    assert.deepEqual([ada.offer.end, ada.offer.guests.length], [end, end === null ? 1 : 0])
  })

  it("keeps the code and its guests while the tab is offline for ten minutes", async () => {
    let isOffline = false
    const ada = table(() => isOffline, ["wss://relay.example"])
    ada.connect("connected")
    const early = ada.join()
    await pass(60_000)
    isOffline = true
    ada.connect("connecting")
    const [onCheck, onSilence] = [vi.fn(), vi.fn()]
    const late = joinByCode(ada.place, { code: ada.offer.code, name: "Cy", onCheck, onSilence })
    await pass(10 * 60_000)
    isOffline = false
    ada.connect("connected")
    await pass(3_000)
    const { check, words } = ada.offer.guests[1]!
    assert.deepEqual([onCheck.mock.calls, onSilence.mock.calls.length], [[[check, words]], 1])
    for (const { admit } of ada.offer.guests) admit()
    await pass()
    assert.deepEqual([await early, await late], [{ fragment }, { fragment }])
  })

  it.each([
    ["fi", "dog, spanner, thumbs up, house"],
    ["de-AT", "Hund, Schraubenschlüssel, Daumen hoch, Haus"],
    ["es", "perro, llave inglesa, pulgar arriba, casa"]
  ])("has a different word for each picture in %s", (language, some) => {
    assert.equal(new Set(pictures.map((one) => wordsOf(one, [language]))).size, 64)
    assert.equal(wordsOf("🐶 🔧 👍 🏠", [language]), some)
  })

  it("lets thirty guests who type the code together wait their turn", async () => {
    const ada = table()
    const joining = []
    for (; joining.length < 30; await pass(100)) joining.push(ada.join())
    for (let left = 30; left > 0; left -= attemptsMax) {
      await pass(20_000)
      assert.lengthOf(ada.offer.guests, Math.min(left, attemptsMax))
      for (const { admit } of ada.offer.guests) admit()
    }
    await pass()
    assert.deepEqual(await Promise.all(joining), joining.map(() => ({ fragment })))
  })

  it("limits the attempts that are not admitted, but not the guests who are", async () => {
    const ada = table()
    for (const decision of [...Array(10).fill("admit"), ...Array(attemptsMax).fill("decline")] as Array<"admit">) {
      const joining = ada.join()
      await pass()
      ada.offer.guests[0]![decision]()
      await pass()
      assert.notEqual(await joining, "attempts")
    }
    const last = ada.join()
    await pass()
    assert.deepEqual([await last, ada.offer.end], ["attempts", "attempts"])
  })

  it("holds a guest to the key and the name that it has committed to", () => {
    const keeper = new Doorkeeper(randomBytes, 1_000)
    const [first, second] = [keyPairOf(randomBytes(32)), keyPairOf(randomBytes(32))]
    const attempt = commitmentOf(first.publicKey, "Bo")
    const answer = keeper.hear({ _tag: "knock", attempt }, 0)
    assert.deepEqual(keeper.hear({ _tag: "knock", attempt }, 0), answer)
    assert.isNull(keeper.hear({ _tag: "reveal", attempt, publicKey: second.publicKey, name: "Bo" }, 0))
    assert.isNull(keeper.hear({ _tag: "reveal", attempt, publicKey: first.publicKey, name: "Ada" }, 0))
    assert.isNull(keeper.decide(attempt, fragment, 0))
    assert.isNull(agree(first, new Uint8Array(32), attempt, new Uint8Array(32)))
  })

  it("uses 64 different pictures, and reads look-alike letters as digits", () => {
    const own = { publicKey: new Uint8Array(32), agree: () => new Uint8Array(32) }
    const checks = Array.from({ length: 400 }, (_, at) => agree(own, own.publicKey, String(at), own.publicKey)!.check)
    assert.equal(new Set(checks.join(" ").split(" ")).size, 64)
    assert.equal(parseCode(" oil–k7m."), "011-K7M")
  })
})
