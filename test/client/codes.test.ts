import { randomBytes } from "@noble/hashes/utils.js"
import { afterEach, assert, beforeEach, describe, it, vi } from "vitest"
import { joinByCode } from "../../src/client/tab/CodeJoin.ts"
import { type CodeOffer, offerCode } from "../../src/client/tab/CodeOffer.ts"
import * as Topic from "../../src/client/tab/Topic.ts"
import * as Envelope from "../../src/core/noise/Envelope.ts"
import { keyPairOf } from "../../src/core/noise/KeyPair.ts"
import { agree, commitmentOf, meetingOf } from "../../src/core/tab/CodeCheck.ts"
import { attemptsMax, codeLifeMs, Doorkeeper } from "../../src/core/tab/Doorkeeper.ts"
import { CodeMessage } from "../../src/protocol/Party.ts"
import { parseCode } from "../../src/protocol/Unlisted.ts"
import { systemClock } from "../../src/webrtc/Clock.ts"
import type { MeetingDriver, MeetingEvent } from "../../src/webrtc/Driver.ts"

const fragment = "#join=h1-secret"
const pass = (ms = 100) => vi.advanceTimersByTimeAsync(ms)

/** A relay that loses the messages for which `isLost` holds, and a player who shows a code at it. */
const table = (isLost = (_number: number) => false) => {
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
  const place = { page: { clock: systemClock, meeting: () => driver }, relays: [] as Array<string>, game: "coins" }
  const self = { offer: null! as CodeOffer, checks: [] as Array<string>, overheard: [] as Array<CodeMessage> }
  const close = offerCode(place, () => `https://my.example/${fragment}`, (offer) => self.offer = offer)
  Topic.join(driver, meetingOf("coins", self.offer.code), CodeMessage, { message: (one) => self.overheard.push(one) })
  const join = (code = self.offer.code, more = {}) =>
    joinByCode({ ...place, ...more }, { code, name: "Bo", onCheck: (check) => self.checks.push(check) })
  return Object.assign(self, { close, join })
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
