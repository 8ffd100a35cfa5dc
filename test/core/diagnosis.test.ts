import { assert, describe, it } from "vitest"
import { judge, type Measured, type MeetingResult, type NetworkResult } from "../../src/core/diagnosis/Checkup.ts"
import { diagnose, type Evidence, patienceMs, type Stranded, unreportedMs } from "../../src/core/diagnosis/Diagnose.ts"
import { english } from "../../src/core/diagnosis/English.ts"
import { explain } from "../../src/core/diagnosis/Explain.ts"
import { loadWording } from "../../src/core/diagnosis/Languages.ts"
import { type Mapping, natOf } from "../../src/core/diagnosis/Network.ts"
import { Epoch } from "../../src/protocol/Ids.ts"
import type { NetworkReport } from "../../src/protocol/NetworkReport.ts"
import { ofCluster } from "../../src/showcase/page/play/Halt.ts"

const mapping = (port: number, more: Partial<Mapping> = {}): Mapping => ({
  socket: "a",
  address: "198.51.100.1",
  port,
  isLocal: false,
  ...more
})
const answering = (...hosts: ReadonlyArray<string>) => hosts.map((host) => ({ host, url: `stun:${host}`, rttMs: 20 }))

describe("the kind of NAT", () => {
  it.each<[string, ReadonlyArray<string>, ReadonlyArray<Mapping>, string]>([
    ["no answer", [], [], "unknown"],
    ["one answer", ["a"], [mapping(1)], "unknown"],
    ["two equal answers", ["a", "b"], [mapping(1), mapping(1)], "cone"],
    ["two equal answers from one host", ["a", "a"], [mapping(1), mapping(1)], "unknown"],
    ["two ports", ["a", "a"], [mapping(1), mapping(2)], "strict"],
    ["two public addresses", ["a", "b"], [mapping(1), mapping(1, { address: "198.51.100.2" })], "strict"],
    ["two sockets", ["a"], [mapping(1), mapping(2, { socket: "b" })], "unknown"],
    ["IPv4 and IPv6", ["a", "b"], [mapping(1), mapping(2, { address: "2001:db8::1" })], "unknown"],
    ["a server inside the LAN", ["a", "b"], [mapping(1), mapping(2, { isLocal: true })], "unknown"],
    ["the machine's own address", ["a"], [mapping(1, { isLocal: true })], "none"]
  ])("with %s", (_, hosts, mappings, nat) => {
    assert.equal(natOf({ stun: answering(...hosts), mappings, turn: [] }), nat)
  })
})

describe("the diagnosis", () => {
  const home: NetworkReport = {
    stun: "answered",
    nat: "cone",
    turn: "unnamed",
    hasCredentialsFailed: false,
    isRelayOnly: false
  }
  const calm: Evidence = {
    meetingServers: [{ state: "connected", detail: null }],
    cutOffMs: 0,
    aloneMs: 0,
    isQuotaUsedUp: false,
    network: home,
    stranded: []
  }
  const bo: Stranded = {
    name: "Bo",
    waitedMs: patienceMs,
    silentMs: 0,
    negotiatedMs: patienceMs,
    isTurnTried: true,
    network: home
  }
  const codesOf = (evidence: Partial<Evidence>): string =>
    diagnose({ ...calm, ...evidence }).map(({ code }) => code).join()
  type Side = Partial<NetworkReport>
  /** The code, and then all causes. */
  const between = (here: Side, there: Side, isQuotaUsedUp = false): string => {
    const stranded = [{ ...bo, network: { ...home, ...there } }]
    const [finding] = diagnose({ ...calm, isQuotaUsedUp, network: { ...home, ...here }, stranded })
    return `${finding!.code}: ${finding!.causes.join(" ")}`
  }
  const [strict, blocked, unnamed] = [
    { nat: "strict" },
    { stun: "silent", nat: "unknown" },
    { stun: "unnamed" }
  ] as const

  it.each<[Side, Side, string]>([
    [strict, strict, "strict-nat-both: strict-nat-both"],
    [strict, {}, "strict-nat-here: strict-nat-here"],
    [{ nat: "unknown" }, { nat: "unknown" }, "no-route: no-route"],
    [blocked, strict, "udp-blocked-here: udp-blocked-here"],
    [blocked, blocked, "stun-unreachable: stun-unreachable"],
    [blocked, unnamed, "stun-unreachable: stun-unreachable"],
    [unnamed, {}, "no-stun: no-stun"],
    [{ ...unnamed, isOverloaded: true }, unnamed, "overloaded-here: overloaded-here"],
    [{ ...blocked, isOverloaded: true }, {}, "overloaded-here: overloaded-here"],
    [{ ...strict, isOverloaded: true }, strict, "strict-nat-both: strict-nat-both"],
    [{ isRelayOnly: true }, strict, "relay-only-here: relay-only-here"],
    [{ isRelayOnly: true, turn: "refused" }, { turn: "allocated" }, "turn-refused: relay-only-here turn-refused"],
    [{ ...strict, turn: "refused" }, { ...strict, turn: "refused" }, "turn-refused: strict-nat-both turn-refused"],
    [{ ...strict, turn: "unreachable" }, strict, "turn-unreachable: strict-nat-both turn-unreachable"],
    [{ ...strict, turn: "allocated" }, { turn: "refused" }, "turn-no-traffic: strict-nat-here turn-no-traffic"],
    [{ ...blocked, turn: "unreachable" }, { turn: "allocated" }, "udp-blocked-here: udp-blocked-here turn-unreachable"],
    [{ ...unnamed, hasCredentialsFailed: true }, {}, "credentials-failed: no-route credentials-failed"]
  ])("of %j and %j is the same on both sides", (here, there, expected) => {
    assert.equal(between(here, there), expected)
    assert.equal(between(there, here), expected.replaceAll("-here", "-there"))
  })

  it("names a used-up quota together with the reason why it was needed", () => {
    assert.equal(between(strict, strict, true), "quota-used-up: strict-nat-both quota-used-up")
    assert.equal(codesOf({ isQuotaUsedUp: true }), "")
  })

  it("blames neither STUN nor a NAT while every meeting server can carry the game", () => {
    const carrying = { ...calm.meetingServers[0]!, frames: { state: "available" } }
    const stranded = [bo]
    for (const side of [unnamed, strict, blocked, { lacksWebRtc: true }]) {
      assert.equal(codesOf({ meetingServers: [carrying], network: { ...home, ...side }, stranded }), "too-slow")
    }
    assert.equal(codesOf({ meetingServers: [carrying], stranded: [{ ...bo, negotiatedMs: null }] }), "no-answer")
    assert.equal(codesOf({ meetingServers: [carrying, ...calm.meetingServers], stranded }), "no-route")
  })

  it("waits for the peer's report, and claims nothing about its network without it", () => {
    assert.equal(codesOf({ stranded: [{ ...bo, waitedMs: patienceMs - 1 }] }), "")
    assert.equal(codesOf({ stranded: [{ ...bo, network: null }] }), "")
    const stranded = [{ ...bo, network: null, waitedMs: unreportedMs }]
    assert.equal(codesOf({ stranded, network: { ...home, ...blocked } }), "stun-unreachable")
    assert.equal(codesOf({ stranded, network: { ...home, ...unnamed } }), "no-answer")
    assert.equal(codesOf({ stranded, network: { ...home, turn: "allocated" } }), "no-route")
  })

  it("blames TURN for lost traffic only if it was tried", () => {
    const network = { ...home, turn: "allocated" } as const
    assert.equal(codesOf({ network, stranded: [{ ...bo, network, isTurnTried: false }] }), "no-route")
  })

  it("does not blame the network for a peer that has crashed, left or does not answer", () => {
    assert.equal(codesOf({ stranded: [{ ...bo, silentMs: bo.waitedMs }] }), "")
    assert.equal(codesOf({ stranded: [{ ...bo, waitedMs: 60_000, silentMs: 11_000 }] }), "")
    assert.equal(codesOf({ stranded: [{ ...bo, negotiatedMs: null }], network: { ...home, ...strict } }), "no-answer")
  })

  it("calls a room empty only while a meeting server works", () => {
    const late = { aloneMs: patienceMs, cutOffMs: patienceMs }
    assert.equal(codesOf({ aloneMs: patienceMs }), "nobody")
    assert.equal(codesOf({ ...late, meetingServers: [{ state: "connecting", detail: null }] }), "meeting-unreachable")
    assert.equal(codesOf({ ...late, meetingServers: [{ state: "connected", detail: "blocked" }] }), "meeting-refused")
    assert.equal(codesOf({ aloneMs: patienceMs, cutOffMs: 1 }), "")
  })

  it("covers the page of a node that has never reached the game, and no other", () => {
    const cluster = { host: null, diagnoses: [{ code: "nobody", causes: ["nobody"], peer: null }] }
    assert.equal(ofCluster({ ...cluster, epoch: null })?.because, english.causes.nobody[0])
    assert.isNull(ofCluster({ ...cluster, epoch: Epoch.make(1) }))
  })

  it("is explained in each language, even if it comes from a later release", async () => {
    const diagnosis = { code: "turn-refused", causes: ["strict-nat-both", "turn-refused"], peer: "Bo" }
    assert.match(explain(diagnosis, english).message, /^Cannot connect to Bo\. You are both.* The TURN server refused/)
    assert.match(explain(diagnosis, await loadWording(["fr", "de-AT"])).advice, /^Lade das Spiel neu/)
    assert.equal(
      explain({ code: "constructor", causes: ["constructor"], peer: null }, english).message,
      "(constructor)"
    )
  })
})

describe("the doctor's verdict", () => {
  const meeting: MeetingResult = {
    url: "ws://m",
    outcome: "delivered",
    detail: null,
    rttMs: 9,
    quota: null,
    frameMs: null
  }
  const quota = { state: "available", usedBytes: 0, limitBytes: 2 ** 30, renewsInMs: 1 } as const
  const cone: NetworkResult = {
    stun: answering("a", "b"),
    mappings: [mapping(1)],
    turn: [],
    credentialsFailure: null,
    isRelayOnly: false
  }
  const strict = { ...cone, mappings: [mapping(1), mapping(2)] }
  const turn = (rttMs: number | null) => [{ url: "turn:t", outcome: "allocated", rttMs } as const]

  it("asks for a quota if the meeting server could carry the traffic", () => {
    const meetings = [{ ...meeting, quota: { ...quota, state: "off" } } as const]
    const { summary } = judge({ meetings, isAnybodyThere: null, credentialsUrl: null, network: strict })
    assert.include(summary, "a traffic quota at \"hostless meet\"")
  })

  it.each<[string, Partial<Measured>, boolean, string]>([
    ["a home router", {}, true, ""],
    ["an empty room", { isAnybodyThere: false }, false, "nobody"],
    ["no meeting server", { meetings: [] }, false, ""],
    [
      "one dead server of two",
      { meetings: [{ ...meeting, outcome: "unreachable" }, meeting] },
      true,
      "meeting-unreachable"
    ],
    [
      "a dead server",
      { meetings: [{ ...meeting, outcome: "refused" }], isAnybodyThere: false },
      false,
      "meeting-refused"
    ],
    ["a strict NAT", { network: strict }, false, "strict-nat-here"],
    ["a strict NAT and TURN", { network: { ...strict, turn: turn(9) } }, true, "strict-nat-here"],
    [
      "TURN that relays nothing",
      { network: { ...cone, isRelayOnly: true, turn: turn(null) } },
      false,
      "turn-no-traffic"
    ],
    ["frames", { network: { ...cone, stun: [] }, meetings: [{ ...meeting, quota, frameMs: 9 }] }, true, "no-stun"],
    ["lost frames", { network: strict, meetings: [{ ...meeting, quota }] }, false, "strict-nat-here"],
    ["no WebRTC", { network: "missing" }, false, ""]
  ])("with %s", (_, measured, canPlay, codes) => {
    const checkup = judge({
      meetings: [meeting],
      isAnybodyThere: null,
      credentialsUrl: null,
      network: cone,
      ...measured
    })
    assert.deepEqual([checkup.canPlay, checkup.checks.flatMap(({ code }) => code ?? []).join()], [canPlay, codes])
  })
})
