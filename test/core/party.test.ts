import { Record } from "effect"
import { assert, describe, it } from "vitest"
import { diagnose, type Evidence } from "../../src/core/diagnosis/Diagnose.ts"
import { Matches, type Own } from "../../src/core/tab/Matches.ts"
import { mayTake, mustGiveWay, type Table } from "../../src/core/tab/Turns.ts"
import { causeOf } from "../../src/layers/network/webrtc/Diagnosing.ts"
import { RefusalReason } from "../../src/protocol/Handshake.ts"
import type { PeerId } from "../../src/protocol/Ids.ts"
import type { Signpost, Standing } from "../../src/protocol/Party.ts"
import { schemaProblem } from "../../src/protocol/SchemaProblem.ts"
import { pongPlay } from "../../src/showcase/games/pong/Rules.ts"
import { PongState } from "../../src/showcase/games/pong/Schemas.ts"

describe("the matches of a link", () => {
  const own = (standing: Standing): Own => ({ standing, hasHost: standing !== "waiting", players: [] })
  /** Two tabs exchange everything that follows from the first one's call. */
  const meet = (matches: ReadonlyArray<string>, standings: ReadonlyArray<Standing>) => {
    const tabs = matches.map((match, at) => new Matches(match, String(at), 0))
    const said: Array<Signpost> = []
    for (let next = tabs[0]!.due(own(standings[0]!), 0), to = 1; next !== null; to = 1 - to) {
      said.push(next)
      next = tabs[to]!.hear(next, own(standings[to]!), 0)
    }
    return { tabs, said, follows: tabs.map((tab, at) => tab.toFollow(standings[at]!, 0)) }
  }

  it.each(
    [
      ["waiting", "waiting", null, null],
      ["waiting", "fresh", "b", null],
      ["fresh", "waiting", null, ""],
      ["fresh", "fresh", "b", null],
      ["fresh", "played", "b", null],
      ["played", "fresh", null, ""],
      ["played", "played", null, null]
    ] as const
  )("a %s founder and a %s friend follow %j and %j, whoever calls", (first, second, ...follows) => {
    assert.deepEqual(meet(["", "b"], [first, second]).follows, follows)
    assert.deepEqual(meet(["b", ""], [second, first]).follows, [...follows].reverse())
  })

  it("a tab believes neither a late answer nor one for another tab", () => {
    const [, reply] = meet(["", "b"], ["waiting", "played"]).said
    for (const [tab, nowMs] of [["0", 6_000], ["2", 0]] as const) {
      const matches = new Matches("", tab, 0)
      matches.hear(reply!, own("waiting"), nowMs)
      assert.isEmpty(matches.others(nowMs))
    }
  })

  it.each([["waiting", "b"], ["played", null]] as const)(
    "thirty %s tabs find another match with few signposts",
    (standing, follow) => {
      const tabs = Array.from({ length: 60 }, (_, at) => ({
        matches: new Matches(at < 30 ? "" : "b", String(at), 0),
        state: { ...own(at < 30 ? standing : "played"), isQuiet: at % 30 >= 3 }
      }))
      const run = (fromMs: number, toMs: number) => {
        let count = 0
        for (let nowMs = fromMs; nowMs < toMs; nowMs += 500) {
          for (const caller of tabs) {
            const said = [caller.matches.due(caller.state, nowMs) ?? []].flat()
            for (const one of said) {
              said.push(
                ...tabs.flatMap(({ matches, state }) => matches.hear(one, state, nowMs) ?? [])
              )
            }
            count += said.length
          }
        }
        return count
      }
      assert.isBelow(run(0, 2_000), 2 * tabs.length)
      for (const { matches } of tabs.slice(0, 30)) assert.equal(matches.toFollow(standing, 2_000), follow)
      if (follow !== null) return
      assert.isBelow(run(2_000, 62_000), 100)
      for (const { matches } of tabs) assert.lengthOf(matches.others(62_000), 1)
    }
  )

  it("a usual game calls once, and again after a freeze", () => {
    const matches = new Matches("", "0", 0)
    const times = [...Array.from({ length: 1_000 }, (_, at) => at * 500), 600_000]
    assert.deepEqual(times.filter((nowMs) => matches.due(own("played"), nowMs) !== null), [0, 600_000])
  })
})

describe("taking turns", () => {
  /** Seat N is at the tab "N". `queue` maps the other tabs to the round since which they have waited. */
  const table = (seats: ReadonlyArray<number>, queue: Record<string, number>, stage = "over") =>
    ({
      seatsMax: 3,
      others: Object.entries(queue).map(([id, round]) => ({ id, queued: { room: "main", round } })),
      view: {
        room: "main",
        match: { stage, round: 1, players: [1, 2, 3] },
        seats: Object.fromEntries(seats.map((seat) => [seat, { node: String(seat), away: false, profile: {} }]))
      }
    }) as unknown as Table
  const giving = (one: Table) => Object.keys(one.view.seats).map(Number).filter((seat) => mustGiveWay(one, seat))

  it("frees one seat for each who waits, oldest first, and only after a match", () => {
    assert.deepEqual(giving(table([1, 2, 3], { 4: 0, 5: 1 })), [1, 2])
    assert.isEmpty(giving(table([1, 2, 3], { 4: 0 }, "lobby")))
  })

  it("does not set off a chain, however late the reports are", () => {
    assert.isEmpty(giving(table([2, 3], { 4: 0, 1: 2 })))
    assert.isEmpty(giving(table([2, 3, 4], { 4: 0, 1: 2 })))
  })

  it("tells a waiting replica from the clients that it serves, also before a new seat is claimed", () => {
    const served = (one: Table): Table => ({
      ...one,
      others: one.others.map((other) => ({ ...other, seats: [] })),
      view: { ...one.view, seats: Record.map(one.view.seats, (seat) => ({ ...seat, node: "4" as PeerId })) }
    })
    assert.deepEqual(giving(served(table([1, 2, 3], { 4: 0 }))), [1])
    assert.isEmpty(giving(served(table([2, 3, 4], { 5: 0, 1: 2 }))))
  })

  it("leaves a free seat to the player who has waited longer", () => {
    assert.deepEqual([mayTake(table([2, 3], { 4: 0 }), 2), mayTake(table([2, 3], { 1: 2 }), 0)], [false, true])
    assert.isTrue(mayTake(table([2, 3], {}), 2))
  })

  it.each([2, 3, 4, 5])("Pong with seatsMax fits its board to %i players", (count) => {
    const seats = Array.from({ length: count }, (_, at) => at + 1)
    const state = seats.reduce(
      (now, seat) => pongPlay.join(now, seat as never, null!),
      pongPlay.initial(1, { seatsMax: 4 })
    )
    assert.deepEqual(
      [state.seats, Object.keys(state.paddles).length, state.phase],
      [Math.min(4, count), Math.min(4, count), "serving"]
    )
    assert.isNull(schemaProblem(PongState, state, true))
    const started = pongPlay.step(state, [])
    assert.equal(pongPlay.join(started, 9 as never, null!), started)
  })
})

describe("a refusal", () => {
  const network = {
    stun: "unnamed",
    nat: "unknown",
    turn: "unnamed",
    hasCredentialsFailed: false,
    isRelayOnly: false
  } as const
  const peer = { name: "Bo", waitedMs: 9_000, silentMs: 0, negotiatedMs: 9_000, isTurnTried: false, network }
  const evidence: Evidence = {
    meetingServers: [],
    cutOffMs: 0,
    aloneMs: 9_000,
    isQuotaUsedUp: false,
    network,
    stranded: [peer]
  }
  const codes = (more: Partial<Evidence>) => diagnose({ ...evidence, ...more }).map(({ code }) => code)

  it.each(RefusalReason.literals)("for %s is not reported as a network fault", (reason) => {
    const refusal = causeOf({ reason, detail: "" })
    assert.deepEqual([codes({}), codes({ stranded: [{ ...peer, refusal }] })], [["no-stun"], [refusal]])
  })

  it("is also named for a node that is never dialled, and so is a missing WebRTC", () => {
    assert.deepEqual(codes({ stranded: [], foreign: "other-game" }), ["other-game"])
    assert.deepEqual(codes({ network: { ...network, lacksWebRtc: true } }), ["no-webrtc-here"])
  })
})
