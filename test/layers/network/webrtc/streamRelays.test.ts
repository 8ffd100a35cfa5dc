/** The workarounds for a browser that reaches TURN only over TCP. test/journeys/nat/pairs.long.test.ts runs a real one. */
import { createHmac } from "node:crypto"
import { crc32 } from "node:zlib"
import { assert, describe, it } from "vitest"
import type { RtcDriver, RtcEvent } from "../../../../src/browser/webrtc/Driver.ts"
import { withholding } from "../../../../src/layers/network/webrtc/PublicCandidates.ts"
import { repairTieBreaker } from "../../../../src/layers/network/webrtc/Stun.ts"
import { fc } from "../../../setup/chance.ts"

/** Appends an attribute of this size, whose value may depend on what comes before it. */
const append = (message: Buffer, type: number, size: number, value: (before: Buffer) => Buffer) => {
  message.writeUInt16BE(message.length - 20 + 4 + size, 2)
  return Buffer.concat([message, Buffer.of(type >> 8, type & 255, 0, size), value(message)])
}
const header = (type: number) => Buffer.of(0, type, 0, 0, 0x21, 0x12, 0xa4, 0x42, ...new Uint8Array(12).fill(7))
const withFingerprint = (message: Buffer) =>
  append(message, 0x8028, 4, (before) => {
    const value = Buffer.alloc(4)
    value.writeInt32BE(crc32(before) ^ 0x5354554e)
    return value
  })
const check = (role: number, tieBreaker: number, password: string) => {
  const unsigned = append(header(1), role, 8, () => Buffer.of(...new Uint8Array(7), tieBreaker))
  return withFingerprint(append(unsigned, 8, 20, (before) => createHmac("sha1", password).update(before).digest()))
}
const envelopes = {
  channel: (packet: Buffer) => Buffer.concat([Buffer.of(0x40, 0, 0, packet.length), packet]),
  indication: (packet: Buffer) => withFingerprint(append(header(0x17), 0x13, packet.length, () => packet))
}
const repaired = (message: Buffer) => {
  repairTieBreaker(message, "secret")
  return message
}

describe.each(Object.entries(envelopes))("a check in a TURN %s", (_name, wrap) => {
  it.each([0x8029, 0x802a])("with role %i and the tie-breaker 0 gets another, and valid checksums", (role) => {
    assert.deepEqual(repaired(wrap(check(role, 0, "secret"))), wrap(check(role, 1, "secret")))
  })

  it("is left alone if it is forged or needs no repair", () => {
    for (const packet of [check(0x8029, 0, "guess"), check(0x8029, 9, "secret")]) {
      assert.deepEqual(repaired(wrap(packet)), wrap(packet))
    }
  })

  it("may be cut off or damaged anywhere", async () => {
    const whole = wrap(check(0x8029, 0, "guess"))
    const place = fc.nat(whole.length - 1)
    await fc.assert(fc.property(place, place, fc.nat(255), (end, at, byte) => {
      const damaged = Buffer.from(whole).fill(byte, at, at + 1).subarray(0, end)
      assert.deepEqual(repaired(Buffer.from(damaged)), damaged)
    }))
  })
})

describe("a process's public addresses", () => {
  const candidate = (address: string, type: string, priority = 1) =>
    `candidate:1 1 udp ${priority} ${address} 9 typ ${type}`
  const harmless = [candidate("192.168.1.2", "host"), candidate("203.0.113.10", "relay")]
  const publicOnes = [candidate("2001:db8::2", "host"), candidate("198.18.1.2", "srflx")]

  const toldTo = async (origin: string, ...remote: ReadonlyArray<string>) => {
    const told: Array<string> = []
    let emit = (_event: RtcEvent) => {}
    const driver: RtcDriver = (_role, inner) => {
      emit = inner
      return () => {}
    }
    const control = withholding(driver)("offer", (event) => {
      if (event._tag === "candidate") told.push(event.candidate)
    })
    for (const candidate of [...publicOnes, ...harmless]) emit({ _tag: "candidate", candidate })
    control({ _tag: "description", sdp: `v=0\r\no=${origin} 1 2 IN IP4 127.0.0.1\r\n` })
    for (const candidate of remote) control({ _tag: "candidate", candidate })
    await Promise.resolve()
    return told
  }

  it("are withheld from a Chrome that has shown only TURN over TCP", async () => {
    const remote = [candidate("a.local", "host", 2113937151), candidate("203.0.113.10", "relay", 16785407)]
    assert.deepEqual(await toldTo("-", ...remote), harmless)
  })

  it("are told to a Chrome that can use UDP, and to any other peer", async () => {
    const all = [...harmless, ...publicOnes]
    assert.deepEqual(await toldTo("-", candidate("198.18.2.2", "srflx")), all)
    assert.deepEqual(await toldTo("-", candidate("203.0.113.10", "relay", 33562623)), all)
    assert.deepEqual(await toldTo("rtc"), all)
  })
})
