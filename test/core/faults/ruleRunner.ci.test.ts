/** What a host does when a rule fails. The stories in `test/matrix/bugStories.ts` cover whole clusters. */
import { Schema } from "effect"
import { assert, describe, it, onTestFinished } from "vitest"
import { Applier } from "../../../src/core/host/faults/Applier.ts"
import { Failed, install } from "../../../src/core/host/faults/TimeLimit.ts"
import { suspendedMax } from "../../../src/core/host/sequencer/Lifecycle.ts"
import * as Room from "../../../src/core/room/Room.ts"
import { attemptOf } from "../../../src/core/room/Suspended.ts"
import { type Context, type PlayerContext, withoutDraft } from "../../../src/entries/games.ts"
import * as RuleTimeouts from "../../../src/layers/hosting/process/RuleTimeouts.ts"
import { fail, gameWith, Host, note, type Notes, seated } from "./supervised.ts"

const day = 86_400_000
const loop = (): never => {
  for (;;);
}

const match = { players: { min: 1, max: 2 } }
const begin = (host: Host) => {
  for (const act of ["ready", "vote"]) host.request({ _tag: "act", seat: 1, act, ballot: host.state.match!.ballot })
}

const circular: Array<unknown> = []
circular.push(circular, circular)

const adding = (entry: unknown) => (notes: Notes) => void notes.unshift(entry)

it.each<[string, (notes: Notes, ctx: Context) => unknown, RegExp]>([
  ["throws", fail, /a typo/],
  ["is async", async () => fail(), /returned a Promise/],
  ["breaks the schema", adding(7), /State schema/],
  ["adds a Map", adding(new Map()), /state\.0 is an instance of Map/],
  ["adds undefined to a list", adding({ winners: [undefined] }), /state\.0\.winners\.0 is undefined/],
  ["adds an inherited function", adding({ constructor: Object }), /is a function/],
  ["adds __proto__", adding({ ["__proto__"]: 1 }), /reserved key/],
  ["nests too deeply for a link", adding(JSON.parse("[".repeat(59) + "]".repeat(59))), /more than \d+ deep/],
  ["adds a cycle", adding(circular), /circular/],
  ["adds too much", adding("x".repeat(4 << 20)), /too large/],
  ["emits an invalid effect", (_, ctx) => ctx.emit(7), /effect/]
])("a move that %s changes nothing and emits nothing", (_, bad, cause) => {
  const host = seated({
    State: Schema.Array(Schema.Union(Schema.String, Schema.Object)),
    act: (notes: Notes, text: string, ctx: Context) => {
      notes.push(text)
      ctx.emit(text)
      return text === "bad" ? bad(notes, ctx) : undefined
    }
  })
  assert.deepEqual(host.act("one", "bad", "two"), [1])
  assert.deepEqual(host.notes, ["join 1", "one", "two"])
  assert.lengthOf(host.state.outbox!.pending, 2)
  assert.match(String(host.failures[0]!.thrown), cause)
})

it("a move that uses withoutDraft and returns nothing is refused", () => {
  const host = seated({ act: withoutDraft(() => undefined as never) })
  assert.deepEqual(host.act("one"), [0])
  assert.match(String(host.failures[0]!.thrown), /must return/)
})

it("a state that grows in small steps stops at the limit", () => {
  const host = seated({ act: adding("é".repeat(100_000)) })
  while (host.act("more")!.length === 0);
  assert.lengthOf(host.notes, 21)
})

it("a join that fails displaces nobody", () => {
  const host = seated({ join: (_: Notes, { seat }: PlayerContext) => seat === 3 && fail() }, 2)
  host.order({ _tag: "away", seat: 2 })
  // Until the time to reconnect has passed, the room is full and `join` is not called.
  const { state } = host.order(...Array.from({ length: 101 }, () => ({ _tag: "tick", inputs: [] })))
  assert.isTrue(host.seat(3).isSeatRefused)
  assert.strictEqual(host.state, state)
})

it("a lobby's move is refused, and so is a move after which the scores fail", () => {
  const scores = (notes: Notes) => notes.includes("mate") ? fail() : {}
  const host = seated({ ...match, lobby: { moves: { team: fail } }, scores })
  assert.deepEqual(host.act({ move: "team" }), [0])
  begin(host)
  assert.deepEqual(host.tick(31).act("mate"), [0])
  assert.deepEqual(host.failures.map(({ rule }) => rule), ["lobby.moves.team", "scores"])
})

it("a failure names the move, or the timer that has run within a step", () => {
  const host = seated({
    act: (_: Notes, text: string, ctx: Context) => text === "arm" ? ctx.after(100, "deadline") : fail(),
    deadline: fail
  })
  host.act("bad", "arm")
  assert.equal(host.tick(3).state.suspended?.rule, "timers.deadline")
  assert.deepEqual(host.failures.map(({ rule }) => rule), ["moves.act", "timers.deadline"])
})

describe("a suspended room", () => {
  it("lets the fixed rules catch up on its players and effects", () => {
    const host = seated({ step: fail }, 2)
    host.act("buy")
    const { game } = host.tick().state
    host.request({ _tag: "settle", key: host.state.outbox!.pending[0]!.key, answer: { ok: true, value: null } })
    host.order({ _tag: "away", seat: 1 }, { _tag: "left", seat: 2 })
    host.seat(3)
    assert.deepInclude(host.tick(1_000).state, { game, nextSeat: 3 })
    assert.isEmpty(host.state.outbox!.pending)
    assert.deepEqual(new Host(gameWith(), host).tick(2).notes, [...host.notes, "answer buy", "away 1", "leave 2"])
  })

  it("is retried once by each new process", () => {
    const host = seated({ step: fail }).tick(20)
    const next = new Host(gameWith({ step: fail }), host).tick(20)
    assert.deepEqual([host.failures.length, next.failures.length], [1, 1])
  })

  it("leaves a player as much time as they had", () => {
    const timed = { act: (_: Notes, __: string, ctx: Context) => ctx.after(5_000, "deadline"), deadline: note("late") }
    const host = seated({ ...timed, leave: fail }, 2).tick()
    host.act("move")
    host.order({ _tag: "left", seat: 2 })
    host.ms += 3 * day
    const next = new Host(gameWith(timed), host.tick())
    assert.notInclude(next.tick(48).notes, "late")
    assert.include(next.tick(4).notes, "late")
  })

  it("begins its match once the start has been fixed", () => {
    const host = seated({ ...match, join: (_: Notes, { name }: PlayerContext) => name === "P1" && fail() })
    begin(host)
    assert.equal(host.tick(100).state.suspended?.rule, "join")
    const next = new Host(gameWith(match), host).tick(2)
    begin(next)
    assert.equal(next.state.match!.stage, "countdown")
  })

  it.each([[undefined, 30], [{ roomMs: day }, 30], [{ roomMs: 90 * day }, 90]])(
    "with the lifetime %j lasts %i days",
    (lifetime, days) => {
      const host = seated({ lifetime, away: fail }).tick()
      host.order({ _tag: "away", seat: 1 })
      host.ms += days * day - 1_000
      assert.lengthOf(host.tick().state.seats, 1)
      assert.isFalse(host.state.ended)
      assert.equal(host.tick(10).state.why, "expired")
    }
  )

  it("outlasts a wrong clock, although no storage keeps a copy of it", () => {
    const host = new Host(gameWith({ away: fail }), seated(), { nowMs: () => 0 })
    host.order({ _tag: "away", seat: 1 })
    host.ms += 1_000 * day
    assert.isFalse(host.tick().state.ended)
  })

  it("makes way for newer ones at the bound, if it has neither players nor a lifetime", () => {
    const host = seated({ away: fail })
    const { state } = host.order({ _tag: "away", seat: 1 })
    const newer = { ...state!, room: "newer" as never, suspended: { ...state!.suspended!, atMs: host.ms + 1 } }
    host.ruleRunner.retries.limit([...Array.from({ length: suspendedMax - 1 }, () => newer), state])
    assert.isFalse(host.tick().state.ended)
    host.ruleRunner.retries.limit([...Array.from({ length: suspendedMax }, () => newer), state])
    assert.isTrue(host.tick().state.ended)
  })

  it("starts again once for two requests, and never on a server", () => {
    const host = seated({ step: fail }).tick()
    const restart = { _tag: "restart", ...attemptOf(host.state) }
    assert.isEmpty(new Host(gameWith(), host, { hasOperator: true }).request(restart).events)
    assert.lengthOf(host.request(restart).events, 1)
    assert.isEmpty(host.tick().request(restart).events)
  })
})

it("an event that throws ends the room only in a reign whose host has not tried it", () => {
  const { state } = seated()
  const applier = new Applier(gameWith({ step: fail }))
  const after = (before: Room.RoomState, draft: Room.Draft) =>
    applier.apply(before, Room.numbered(draft, before), state.reign)
  assert.equal(after(state, { _tag: "tick", inputs: [] }), "failed")
  const old = after(state, { _tag: "reigned", reign: state.reign, cause: "crash" }) as Room.RoomState
  assert.include(after(old, { _tag: "tick", inputs: [] }) as Room.RoomState, { ended: true, why: "rules" })
})

describe("a rule that does not return", () => {
  const limited = () => onTestFinished(install(RuleTimeouts.make(150)))

  it("suspends its room, which only other rules retry", () => {
    limited()
    const host = seated({ act: loop })
    assert.deepEqual(host.act("draw"), [0])
    assert.isDefined(new Host(gameWith({ act: loop }), host).tick(3).state.suspended)
    assert.isUndefined(new Host(gameWith(), host).tick().state.suspended)
  })

  it("is not run by the next host, which waits for the first one's report", () => {
    limited()
    const before = seated()
    const next = new Host(gameWith({ act: loop }), before)
    const host = new Host(gameWith({ act: loop }), before, {
      reportSlow: (...notice) => next.ruleRunner.onSlow("first" as never, ...notice)
    })
    host.act("draw")
    assert.isUndefined(next.act("draw"))
    next.request({ _tag: "halt", ...host.loops[0] })
    assert.deepEqual(next.act("draw"), [0])
    assert.isEmpty(next.failures)
  })

  it("is not called again if it is a view", () => {
    limited()
    const host = seated({ view: (notes: Notes) => notes.includes("draw") ? loop() : notes })
    host.ruleRunner.views.watch(host.state.room)
    assert.deepEqual(host.act("draw"), [])
    assert.instanceOf(host.ruleRunner.views.shared(host.tick(5).state), Failed)
    assert.deepEqual(host.loops.map(({ rule }) => rule), ["view"])
  })
})
