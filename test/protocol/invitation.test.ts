import { Config, ConfigProvider, Effect, Either, Redacted } from "effect"
import { inspect } from "node:util"
import { assert, describe, it } from "vitest"
import * as Invitation from "../../src/protocol/Invitation.ts"
import { ClusterConfig } from "../../src/services/node/ClusterConfig.ts"

const invitation = Invitation.create((length) => Uint8Array.from({ length }, (_, at) => at))
const text = Redacted.value(invitation)
const parsed = (typed: string): string => Either.merge(Either.map(Invitation.parse(typed), Redacted.value))

describe("an invitation", () => {
  it("keeps its text and its keys from release to release", () => {
    const { discovery, links, signalling, topic } = Invitation.keysOf(invitation)
    const keys = [links, discovery, signalling].map((key) => Buffer.from(key).toString("hex").slice(0, 16))
    assert.deepEqual(
      [text, ...keys, topic],
      [
        "h1-000g40r40m30e209185gr38e1zwrpmb1",
        "7270c7c28fb3d32a",
        "4f3bf88b313a7562",
        "50085f4537bebaca",
        "f1d1ec8a38f34b3ca5002628339a6d19"
      ]
    )
  })

  it("is different each time", () => {
    assert.notEqual(Redacted.value(Invitation.create()), Redacted.value(Invitation.create()))
  })

  it("may be typed in capitals, with spaces, and with look-alike letters", () => {
    const lookAlike = text.replaceAll("0", "O").replaceAll("1", "l")
    for (const typed of [text.toUpperCase(), ` ${text.slice(0, 20)}\r\n ${text.slice(20)}`, lookAlike]) {
      assert.equal(parsed(typed), text)
    }
  })

  it("is refused with any one wrong character, or two swapped ones", () => {
    for (let at = 3; at < text.length; at++) {
      const swapped = text.slice(0, at) + (text[at + 1] ?? "") + text[at] + text.slice(at + 2)
      const wrong = Array.from("07hzu!", (one) => text.slice(0, at) + one + text.slice(at + 1))
      for (const typed of [swapped, ...wrong]) if (typed !== text) assert.include(parsed(typed), "typing error")
    }
  })

  it("is not interchangeable with its player key", () => {
    const playerKey = Redacted.value(Invitation.playerKeyOf(invitation))
    assert.include(parsed(playerKey), "This is a player key")
    assert.include(parsed(playerKey.replace("p", "h")), "typing error")
    assert.include(Either.merge(Invitation.parsePlayerKey(text)) as string, "This is an invitation")
  })

  it("is read from Config, and is hidden when the settings are printed", () => {
    const load = (value: string) =>
      Effect.runSync(
        Effect.either(
          ConfigProvider.fromMap(new Map([["HOSTLESS.INVITATION", value]])).load(Config.unwrap(ClusterConfig.config))
        )
      )
    const settings = Either.getOrThrow(load(text))
    assert.equal(Redacted.value(settings.invitation!), text)
    assert.notInclude(JSON.stringify(settings) + inspect(settings), text)
    assert.deepEqual(Either.getOrThrow(load("")), ClusterConfig.defaults)
    const problem = String(Either.getOrThrow(Either.flip(load(text.slice(0, -1)))))
    assert.deepEqual([problem.includes("31 characters"), problem.includes(text.slice(3, -1))], [true, false])
  })
})
