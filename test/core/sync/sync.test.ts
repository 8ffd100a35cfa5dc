/** How a new host synchronises all logs. */
import { assert, describe, it } from "vitest"
import { compareHeads } from "../../../src/core/room/Room.ts"
import * as Sync from "../../../src/core/sync/Sync.ts"
import type { Head } from "../../../src/protocol/Event.ts"
import type { PeerId, RoomId } from "../../../src/protocol/Ids.ts"
import { fc } from "../../setup/chance.ts"

const id = (n: number) => `0000000${n}-0000-4000-8000-000000000000` as PeerId
const [a, b, c, d, e] = [id(1), id(2), id(3), id(4), id(5)]
const main = "main" as RoomId
const side = "side" as RoomId
const head = (epoch: number, seq: number, room = main): Head =>
  ({ room, seq, reign: { epoch, host: id(1 + epoch % 5) } }) as Head

/** Drives node A's sync manually, and checks its invariants after every step. */
class Host {
  state: Sync.State
  nowMs = 0
  hasRules = true
  /** Between tabs, only a node that is `alone` may begin. */
  membership: "alone" | "paired" | "out" = "alone"
  readonly health = new Map<PeerId, { readonly state: "up" | "suspect"; readonly silentMs?: number }>()
  readonly heads = new Map<RoomId, Head>()

  constructor(
    up: ReadonlyArray<PeerId>,
    own: ReadonlyArray<Head> = [],
    { deposed = null, forgot = false, members }: {
      readonly members?: ReadonlyArray<PeerId>
      readonly deposed?: PeerId | null
      readonly forgot?: boolean
    } = {}
  ) {
    this.state = Sync.initial({
      self: a,
      quorum: members === undefined ? null : { members, self: a },
      deposed,
      sinceMs: 0,
      forgot
    })
    for (const peer of up) this.health.set(peer, { state: "up" })
    for (const one of own) this.heads.set(one.room, one)
  }

  step(input: Sync.Input): ReadonlyArray<Sync.Output> {
    const { nowMs, health, heads } = this
    const { outputs, state } = Sync.step(this.state, input, {
      nowMs,
      health,
      mayBegin: () => this.hasRules && this.membership === "alone",
      awaitsPair: this.membership === "paired",
      head: (room) => heads.get(room)
    })
    this.state = state
    assert.deepStrictEqual(Sync.invariants(state), [])
    return outputs
  }

  accepted(whole = false, isHeal = false) {
    return this.step({ _tag: "accepted", whole, isHeal })
  }

  answered(from: PeerId, heads: ReadonlyArray<Head>, forgot = false) {
    return this.step({ _tag: "answered", from, heads, forgot })
  }

  /** Delivers a fetched room, which is adopted if it is further ahead. */
  taken(one: Head, from = this.state.fetching!.peer) {
    const own = this.heads.get(one.room)
    if (own === undefined || compareHeads(one, own) > 0) this.heads.set(one.room, one)
    return this.step({ _tag: "taken", from, head: one })
  }

  gone(peer: PeerId, state: "suspect" | "down") {
    if (state === "down") this.health.delete(peer)
    else this.health.set(peer, { state })
    return this.step({ _tag: "gone", peer })
  }
}

const nothing: ReadonlyArray<Sync.Output> = []
const begin: ReadonlyArray<Sync.Output> = [{ _tag: "begin" }]
const ask = (...peers: ReadonlyArray<PeerId>): ReadonlyArray<Sync.Output> => [{ _tag: "ask", peers }]
const fetch = (peer: PeerId, room = main): ReadonlyArray<Sync.Output> => [{ _tag: "fetch", peer, room }]

describe("a host that wins a heal while it has a partner", () => {
  /** C is on the side that has lost, and its log has the higher epoch. */
  const winner = () => {
    const host = new Host([b, c], [head(2, 50)])
    host.membership = "paired"
    assert.deepStrictEqual(host.accepted(true, true), nothing)
    assert.deepStrictEqual(host.answered(b, [head(2, 50)]), nothing)
    assert.deepStrictEqual(host.answered(c, [head(34, 90)]), nothing)
    return host
  }

  it("continues its own log once it is the only member", () => {
    const host = winner()
    host.membership = "alone"
    assert.deepStrictEqual(host.step({ _tag: "ask" }), begin)
  })

  it("fetches the newest log if the partner has continued without it", () => {
    const host = winner()
    host.membership = "out"
    assert.deepStrictEqual(host.step({ _tag: "ask" }), fetch(c))
  })
})

describe("a new host asks", () => {
  it("every live peer, and repeats for those that have not answered", () => {
    const host = new Host([b, c])
    assert.deepStrictEqual(host.step({ _tag: "ask" }), ask(b, c))
    host.answered(b, [])
    assert.deepStrictEqual(host.step({ _tag: "ask" }), ask(c))
    assert.deepStrictEqual(host.step({ _tag: "there", peer: d }), ask(d))
  })

  it("a suspected peer briefly, but not the host that went silent", () => {
    const host = new Host([b], [], { deposed: c })
    host.health.set(c, { state: "suspect" }).set(d, { state: "suspect" })
    assert.deepStrictEqual(host.step({ _tag: "ask" }), ask(b, d))
    host.nowMs = Sync.suspectsAskedMs
    assert.deepStrictEqual(host.step({ _tag: "ask" }), ask(b))
  })

  it("no peer that fell silent well before the previous host", () => {
    const host = new Host([b], [], { deposed: c })
    host.health.set(d, { state: "suspect", silentMs: 2_000 })
    assert.deepStrictEqual(host.step({ _tag: "ask" }), ask(b))
    host.health.set(c, { state: "suspect", silentMs: 2_000 - Sync.lingeringMs + 1 })
    assert.deepStrictEqual(host.step({ _tag: "ask" }), ask(b, d))
    host.health.set(c, { state: "suspect", silentMs: 250 })
    host.accepted()
    assert.deepStrictEqual(host.answered(b, []), begin)
  })

  it("the deposed host too, if it is reachable", () => {
    assert.deepStrictEqual(new Host([b, c], [], { deposed: c }).step({ _tag: "ask" }), ask(b, c))
  })
})

describe("the sync completes", () => {
  it("at once if there is nobody to ask", () => assert.deepStrictEqual(new Host([]).accepted(), begin))

  it("when every live peer has answered and none is ahead", () => {
    const host = new Host([b, c], [head(6, 88)])
    assert.deepStrictEqual(host.accepted(), nothing)
    assert.deepStrictEqual(host.answered(b, [head(6, 88)]), nothing)
    assert.deepStrictEqual(host.answered(c, []), begin)
  })

  it("only after the reign has begun, using the answers received so far", () => {
    const host = new Host([b], [head(6, 88)])
    assert.deepStrictEqual(host.answered(b, [head(6, 90)]), nothing)
    assert.deepStrictEqual(host.accepted(), fetch(b))
  })

  it("without answers if no peer's log can be ahead", () => {
    assert.deepStrictEqual(new Host([b, c], [head(6, 88)]).accepted(true), begin)
  })

  it("without a peer that is down or has been suspected for too long", () => {
    const host = new Host([b, c, d])
    host.accepted()
    host.answered(b, [])
    assert.deepStrictEqual(host.gone(c, "down"), nothing)
    assert.deepStrictEqual(host.gone(d, "suspect"), nothing, "it may hold what nobody else does")
    host.nowMs = Sync.suspectsAskedMs
    assert.deepStrictEqual(host.step({ _tag: "ask" }), begin)
  })

  it("only once, and a peer that answers later follows from its own heads", () => {
    const host = new Host([b])
    host.accepted()
    assert.deepStrictEqual(host.answered(b, []), begin)
    assert.deepStrictEqual(host.accepted(), nothing)
    assert.deepStrictEqual(host.taken(head(6, 1), b), nothing)
    const late = [head(5, 7)]
    assert.deepStrictEqual(host.answered(c, late), [{ _tag: "follow", peer: c, heads: late }])
    host.gone(c, "down")
    assert.deepStrictEqual([...host.state.answers.keys()], [b])
  })

  it("after a failed handover, having ordered nothing during it", () => {
    const host = new Host([])
    host.accepted()
    host.step({ _tag: "suspended" })
    assert.notStrictEqual(host.state.stage, "over")
    host.step({ _tag: "resumed" })
    assert.strictEqual(host.state.stage, "over")
  })
})

describe("the adopted log", () => {
  it("is the longest one of the highest reign", () => {
    const host = new Host([b, c], [head(6, 88)])
    host.accepted()
    host.answered(b, [head(6, 90)])
    assert.deepStrictEqual(host.answered(c, [head(5, 120)]), fetch(b))
    assert.deepStrictEqual(host.taken(head(6, 90)), begin)
  })

  it("is chosen per room", () => {
    const host = new Host([b, c], [head(6, 88)])
    host.accepted()
    host.answered(b, [head(6, 89), head(4, 5, side)])
    assert.deepStrictEqual(host.answered(c, [head(6, 88), head(4, 6, side)]), fetch(b, main))
    assert.deepStrictEqual(host.taken(head(6, 89)), fetch(c, side))
    assert.deepStrictEqual(host.taken(head(4, 6, side)), begin)
  })

  it("is the next best if its holder has gone", () => {
    const host = new Host([b, c], [head(6, 1)])
    host.accepted()
    host.answered(b, [head(6, 2)])
    assert.deepStrictEqual(host.answered(c, [head(6, 3)]), fetch(c))
    assert.deepStrictEqual(host.gone(c, "down"), fetch(b))
    assert.deepStrictEqual(host.gone(b, "down"), begin)
  })

  it("is never one that the game rejects, whose holder is asked again", () => {
    const host = new Host([b], [head(6, 1)])
    host.accepted()
    assert.deepStrictEqual(host.answered(b, [head(6, 2)]), fetch(b))
    assert.deepStrictEqual(host.step({ _tag: "unusable", from: b }), nothing)
    assert.deepStrictEqual(host.step({ _tag: "ask" }), ask(b))
    assert.deepStrictEqual(host.answered(b, [head(6, 1)]), begin)
  })
})

describe("a host that may not run its logs yet", () => {
  it("reads a peer again that has been away meanwhile, however long that took", () => {
    const host = Object.assign(new Host([b], [head(6, 1)]), { hasRules: false })
    assert.deepStrictEqual(host.accepted(true), nothing)
    assert.deepStrictEqual(host.answered(b, [head(6, 1)]), [{ _tag: "yield" }])
    host.nowMs = 2 * Sync.patienceMs
    host.gone(b, "down")
    host.health.set(b, { state: "up" })
    host.hasRules = true
    assert.deepStrictEqual(host.step({ _tag: "ask" }), ask(b))
    assert.deepStrictEqual(host.answered(b, [head(7, 9)]), fetch(b))
    assert.deepStrictEqual(host.taken(head(7, 9)), begin)
  })
})

describe("a live peer", () => {
  it("that never answers is waited for only until the timeout", () => {
    const host = new Host([b, c], [head(6, 1)])
    host.accepted()
    host.answered(c, [head(6, 1)])
    host.nowMs = Sync.patienceMs - 1
    assert.deepStrictEqual(host.step({ _tag: "ask" }), ask(b))
    host.nowMs = Sync.patienceMs
    assert.deepStrictEqual(host.step({ _tag: "ask" }), [...ask(b), ...begin])
  })

  it("that never sends its advertised log times out, and the next best is adopted", () => {
    const host = new Host([b, c], [head(6, 1)])
    host.accepted()
    host.answered(c, [head(6, 3)])
    host.nowMs = 100
    assert.deepStrictEqual(host.answered(b, [head(6, 900)]), fetch(b))
    host.nowMs += Sync.patienceMs - 1
    assert.deepStrictEqual(host.step({ _tag: "ask" }), fetch(b))
    host.nowMs += 1
    assert.deepStrictEqual(host.step({ _tag: "ask" }), fetch(c))
    assert.deepStrictEqual(host.taken(head(6, 3)), begin)
  })

  it("that sends less than it advertised is judged by what it sent", () => {
    const host = new Host([b, c], [head(6, 5)])
    host.accepted()
    host.answered(c, [head(6, 7)])
    assert.deepStrictEqual(host.answered(b, [head(6, 900)]), fetch(b))
    assert.deepStrictEqual(host.taken(head(6, 4)), fetch(c))
    assert.deepStrictEqual(host.taken(head(6, 7)), begin)
  })
})

describe("with a quorum, the sync completes", () => {
  const members = [a, b, c, d, e]
  it("once the answers intersect every majority", () => {
    const host = new Host([b], [], { members })
    host.accepted()
    assert.deepStrictEqual(host.answered(b, []), nothing, "two of five")
    assert.deepStrictEqual(host.answered(c, []), begin)
  })

  it("not with exactly half of the members, since the previous reign may have had other members", () => {
    for (const members of [[a, b], [a, b, c, d]]) {
      const others = members.slice(1)
      const host = new Host(others, [head(6, 1)], { members })
      host.accepted()
      const [answering, [holder, ...silent]] = [others.slice(0, others.length >> 1), others.slice(others.length >> 1)]
      for (const peer of answering) host.answered(peer, [head(6, 1)])
      for (const peer of [holder!, ...silent]) assert.deepStrictEqual(host.gone(peer, "down"), nothing)
      assert.notStrictEqual(host.state.stage, "over")
      host.answered(holder!, [head(6, 1)])
      assert.strictEqual(host.state.stage, "over")
    }
  })

  it("without counting peers that lost their logs", () => {
    const host = new Host([b, c, d, e], [], { members })
    host.accepted()
    host.answered(b, [], true)
    host.answered(c, [], true)
    assert.deepStrictEqual(host.gone(e, "down"), nothing)
    assert.deepStrictEqual(host.answered(d, []), nothing, "two of five know what they held")
    assert.deepStrictEqual(host.answered(e, []), begin)
  })

  it("once all have answered, even if they lost their logs", () => {
    const host = new Host([b, c], [], { members: [a, b, c], forgot: true })
    host.accepted()
    assert.deepStrictEqual(host.answered(b, [], true), nothing)
    assert.deepStrictEqual(host.answered(c, [], true), begin)
  })

  it("but not with a majority that has too few intact logs, and it says what an operator must stop", () => {
    const host = new Host([b, c, d], [], { members: [a, b, c, d, e], forgot: true })
    host.accepted()
    host.answered(b, [], true)
    assert.isNull(Sync.blocked(host.state), "without a majority, recovery applies already")
    host.answered(c, [head(6, 1)])
    host.answered(d, [head(6, 1)])
    assert.deepStrictEqual(host.taken(head(6, 1)), nothing)
    assert.deepStrictEqual(Sync.blocked(host.state), { missing: [e], toStop: 2 })
    host.answered(e, [head(6, 1)])
    assert.isNull(Sync.blocked(host.state))
    assert.strictEqual(host.state.stage, "over")
  })

  it("without waiting for non-members or using their logs", () => {
    const host = new Host([b, d], [head(6, 1)], { members: [a, b, c] })
    host.accepted()
    host.answered(d, [head(9, 9)])
    assert.deepStrictEqual(host.answered(b, [head(6, 1)]), begin)
  })

  it("from a non-member's log if all members have lost theirs", () => {
    const host = new Host([b, d], [], { members: [a, b], forgot: true })
    host.accepted()
    host.answered(d, [head(9, 9)])
    assert.deepStrictEqual(host.answered(b, [], true), fetch(d))
  })
})

describe("for any order of events", () => {
  const anyHead = fc.tuple(fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1, max: 4 })).map(([epoch, seq]) =>
    head(epoch, seq)
  )
  const world = fc.record({
    heads: fc.array(fc.option(anyHead), { minLength: 5, maxLength: 5 }),
    forgot: fc.array(fc.boolean(), { minLength: 5, maxLength: 5 }),
    quorum: fc.boolean(),
    steps: fc.array(
      fc.tuple(
        fc.constantFrom("answer", "answer", "answer", "fetched", "fetched", "down", "down", "suspect", "back", "time"),
        fc.integer({ min: 1, max: 4 })
      ),
      { minLength: 10, maxLength: 40 }
    )
  })
  const everyone = [a, b, c, d, e]

  /** Runs the events. Afterwards every peer is up and answers all requests. */
  const play = ({ forgot, heads, quorum, steps }: typeof world extends fc.Arbitrary<infer W> ? W : never) => {
    const held = everyone.map((_, i) => quorum && forgot[i] ? null : heads[i] ?? null)
    const host = new Host(everyone.slice(1), held[0] ? [held[0]] : [], {
      ...(quorum ? { members: everyone } : {}),
      forgot: quorum && forgot[0]!
    })
    host.step({ _tag: "ask" })
    let times = 0
    const began = () => times
    const see = (next: ReadonlyArray<Sync.Output>) => {
      for (const output of next) {
        if (output._tag === "begin") times++
        if (output._tag === "fetch") assert.strictEqual(host.health.get(output.peer)?.state, "up")
      }
    }
    const answer = (i: number) => see(host.answered(everyone[i]!, held[i] ? [held[i]] : [], quorum && forgot[i]!))
    const fetched = () => {
      const from = host.state.fetching
      if (from !== null) see(host.taken(held[everyone.indexOf(from.peer)]!))
    }
    see(host.accepted())
    for (const [what, i] of steps) {
      const peer = everyone[i]!
      if (what === "answer") answer(i)
      else if (what === "down" || what === "suspect") see(host.gone(peer, what))
      else if (what === "back") {
        host.health.set(peer, { state: "up" })
        see(host.step({ _tag: "there", peer }))
      } else if (what === "time") {
        host.nowMs += 200
        see(host.step({ _tag: "ask" }))
      } else fetched()
      if (began() > 0) break
    }
    const early = began() > 0
    for (const peer of everyone.slice(1)) host.health.set(peer, { state: "up" })
    for (let turn = 0; turn < 12 && began() === 0; turn++) {
      see(host.step({ _tag: "ask" }))
      for (let i = 1; i < 5 && began() === 0; i++) if (!host.state.answers.has(everyone[i]!)) answer(i)
      fetched()
    }
    return { host, held, began: began(), early }
  }

  it("the sync eventually completes, once, and no peer that answered is ahead", async () => {
    await fc.assert(
      fc.property(world, (given) => {
        const { began, held, host } = play(given)
        assert.strictEqual(began, 1)
        const own = host.heads.get(main)
        for (const peer of host.state.answers.keys()) {
          const theirs = held[everyone.indexOf(peer)]
          if (theirs) assert.isTrue(own !== undefined && compareHeads(own, theirs) >= 0)
        }
      }),
      { numRuns: 500 }
    )
  })

  it("with a quorum, nothing that a majority held is lost unless all were asked and had lost it", async () => {
    let early = 0
    await fc.assert(
      fc.property(world, (given) => {
        const { early: isEarly, host } = play({ ...given, quorum: true })
        const heard = everyone.filter((peer) => peer === a || host.state.answers.has(peer))
        if (heard.length === 5) return
        if (isEarly) early++
        const all = given.heads.map((one) => one ?? head(0, 0)).sort((x, y) => compareHeads(y, x))
        const byMajority = all[2]!
        const own = host.heads.get(main) ?? head(0, 0)
        assert.isTrue(compareHeads(own, byMajority) >= 0)
      }),
      { numRuns: 2_000 }
    )
    assert.isAbove(early, 20, "it often went on without all of them")
  })

  it("does not revive a room whose end it or its peers missed", () => {
    const end = { ...head(3, 9), seed: 1, ended: true as const }
    const open = (seq: number, seed = 1): Head => ({ ...head(3, seq), seed })
    const host = new Host([b, c], [open(7)])
    host.accepted()
    host.answered(b, [end])
    assert.deepStrictEqual(host.answered(c, [open(8)]), [{ _tag: "conclude", end, peer: b }])
    assert.deepStrictEqual(host.taken(end, b), begin)
    const knows = new Host([b], [end])
    knows.accepted()
    assert.deepStrictEqual(knows.answered(b, [open(8)]), begin)
    const newcomer = new Host([b, c])
    newcomer.accepted()
    newcomer.answered(b, [end])
    assert.deepStrictEqual(newcomer.answered(c, [open(8)]), begin)
    // A reopened room with that name is a different room.
    const next = new Host([b, c], [open(10, 2)])
    next.accepted()
    next.answered(b, [end])
    assert.deepStrictEqual(next.answered(c, [open(12, 2)]), [{ _tag: "fetch", room: main, peer: c }])
  })
})
