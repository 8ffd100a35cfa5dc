import { assert, it } from "vitest"
import { source } from "../../src/core/data/Random.ts"
import { Playback } from "../../src/core/diagnosis/replay/Playback.ts"
import * as Replay from "../../src/core/diagnosis/replay/Replay.ts"
import { isClearlyLonger } from "../../src/core/replication/ColdStart.ts"
import { idlesNow } from "../../src/core/room/Stepless.ts"
import type { Context } from "../../src/entries/games.ts"
import { wrapRules } from "../../src/games/Mutations.ts"
import { following } from "../../src/programs/rules/Reloading.ts"
import { fail, gameWith, Host, note, type Notes, seated } from "./faults/supervised.ts"

const step = undefined
const plain = { act: note("action") }
const deadlines = {
  act: (_: Notes, ms: string, ctx: Context) => ctx.after(Number(ms), "deadline"),
  deadline: note("deadline"),
  onWake: note("woken")
}
const match = { players: { min: 2, max: 2 }, pauseWhenAway: true, absenceMs: { match: 15_000 } }
const lifetime = { roomMs: 21_700, seatMs: 13_100 }

const games = {
  "no timers": plain,
  "deadlines": deadlines,
  "matches": { ...plain, ...match },
  "pauses": { ...deadlines, ...match, pauseAllowanceMs: 7_300 },
  "a lifetime": { ...deadlines, lifetime },
  "long matches": { ...deadlines, lifetime, ...match, pauseWhenAway: false }
}

/** What players can notice. */
const outlineOf = ({ notes, state: { clock, closing, ended, match, seats } }: Host): string =>
  JSON.stringify([closing, ended, notes, match, seats, match?.until && Math.ceil((match.until - clock) / 10)])

const moves: ReadonlyArray<(host: Host, seat: number, ms: number) => unknown> = [
  (host, _, ms) => host.act(String(ms)),
  (host) => [host.seat(1), host.seat(2)],
  (host, seat) => host.request({ _tag: "quit-seat", seat, for: "away" }),
  (host) => {
    for (const act of ["ready", "vote"]) {
      for (const { seat } of host.state.seats) {
        host.request({ _tag: "act", seat, act, ballot: host.state.match?.ballot })
      }
    }
  }
]

for (const [name, rules] of Object.entries(games)) {
  it(`with ${name}, everything happens at the same tick as with an empty step`, () => {
    for (let seed = 1; seed <= 2; seed++) {
      const [idle, ticking, chance] = [seated({ ...rules, step }, 2).tick(), seated(rules, 2).tick(), source(seed)]
      const below = (limit: number): number => Math.floor(chance() * limit)
      for (let turn = 0; turn < 20; turn++) {
        const [move, seat, ms] = [
          moves[turn === 0 ? 3 : below(4)]!,
          idle.state.seats[below(2)]?.seat ?? 1,
          below(9_000)
        ]
        for (const host of [idle, ticking]) move(host, seat, ms)
        for (let left = below(below(300)); left > 0; left--) {
          assert.equal(outlineOf(idle.tick()), outlineOf(ticking.tick()), `seed ${seed}, turn ${turn}`)
        }
      }
      assert.ok(idle.state.seq < ticking.state.seq / 5)
    }
  })
}

it("logs nothing in ten minutes, or one event a minute if the room keeps time", () => {
  const logged = (rules: object): number => {
    const host = seated({ ...rules, step }).tick()
    const { seq } = host.state
    return host.tick(6_000).state.seq - seq
  }
  assert.deepEqual([logged(plain), logged(deadlines)], [0, 10])
})

it("suspends an idle room whose deadline fails, and fires it after a fix", () => {
  const host = seated({ ...deadlines, step, deadline: fail }).tick()
  host.act("30000")
  const { seq, suspended } = host.tick(302).state
  assert.deepEqual([suspended?.rule, host.tick(100).state.seq], ["timers.deadline", seq])
  const fixed = new Host(gameWith({ ...deadlines, step }), host).tick(3)
  assert.deepEqual(fixed.notes, ["join 1", "deadline"])
})

it("stops idling when reloaded rules have a step", () => {
  let rules = gameWith({ step })
  const game = wrapRules(following(rules, () => rules, Error), (_, rule) => rule)
  assert.ok(idlesNow(game))
  rules = gameWith()
  assert.ok(!idlesNow(game))
})

it("gives a log no lead for idle time alone", () => {
  const leads = (seq: number) => isClearlyLonger({ seq, clock: 9_000 } as never, { seq: 20, clock: 100 } as never)
  assert.deepEqual([leads(20), leads(21)], [false, true])
})

it("replays a pause for up to three seconds, and steps back across it", () => {
  const host = seated({ ...plain, step })
  const history = [1, 15, 600, 1].map((ticks) => {
    const before = host.state
    return { before, event: host.order({ _tag: "idled", ticks }).events[0]!, state: host.state }
  })
  const game = gameWith({ ...plain, step })
  const playback = new Playback(game, Replay.of(game, history), host.state.room)
  const after = (ms: number): number => {
    playback.pass(ms)
    return playback.state.clock
  }
  assert.deepEqual([100, 1_400, 100, 2_900, 100].map(after), [1, 1, 16, 16, 616])
  playback.steer({ by: -1 })
  assert.equal(playback.state.clock, 16)
})
