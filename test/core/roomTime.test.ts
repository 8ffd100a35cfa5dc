// oxlint-disable typescript/no-explicit-any -- each version of the game has another state
import { Schema } from "effect"
import { assert, describe, it } from "vitest"
import { LiveRoom } from "../../src/core/host/LiveRoom.ts"
import { Sequencer } from "../../src/core/host/sequencer/Sequencer.ts"
import * as Sleep from "../../src/core/host/sequencer/Sleep.ts"
import { ownState } from "../../src/core/room/context/OwnState.ts"
import * as Room from "../../src/core/room/Room.ts"
import { type AnyGame, move, type PlayerContext } from "../../src/entries/games.ts"
import { migrate } from "../../src/games/Migrate.ts"
import { ClusterConfig } from "../../src/services/node/ClusterConfig.ts"
import { dayMs, lettersOf, migrationFrom, Play, playing, sleeping } from "../layers/server/letters.ts"
import type { Definition } from "../setup/definition.ts"
import { supervisorOf } from "./faults/supervised.ts"
import { reignOf, room } from "./logs.ts"

const node = reignOf(1).host

/** A host with one seated player and a clock that the test moves. */
const hosting = (game: AnyGame = lettersOf(1, sleeping)) => {
  const host = {
    wallMs: 1e12,
    state: null as unknown as Room.RoomState,
    order: (...drafts: ReadonlyArray<object>) => {
      for (const draft of drafts) {
        host.state = Room.apply(game, host.state, Room.numbered(draft as never, host.state), reignOf(1)) as never
      }
    },
    move: (afterMs: unknown) =>
      host.order({ _tag: "actions", by: 1, actions: [playing({ points: 1, afterMs: afterMs as number })] }),
    ticks: (count: number) => {
      for (let done = 0; done < count; done++) {
        host.wallMs += 1_000 / game.tickRate
        host.order(...sequencer.tick(new LiveRoom(host.state), 0))
      }
    },
    game: () => ownState(host.state.game) as any
  }
  const sequencer = new Sequencer(game, ClusterConfig.defaults, () => host.wallMs, supervisorOf(game))
  const profile = { name: "Ada", color: "#123456" }
  host.order(
    { _tag: "opened", room, seed: 1, secret: "0".repeat(32), options: game.match?.defaults },
    { _tag: "seated", seat: 1, tokenHash: "1".repeat(64), profile, node }
  )
  host.ticks(1)
  return Object.assign(host, { sequencer, rules: game })
}

const matches: Definition = {
  Options: Schema.Struct({ words: Schema.Int }),
  defaults: { words: 3 },
  players: { min: 1, max: 4 },
  pauseWhenAway: false
}

describe("real time", () => {
  it.each([1, 7, 60])("at %i ticks a second, a deadline fires once, in its tick", (tickRate) => {
    const host = hosting(lettersOf(1, { ...sleeping, tickRate }))
    host.move(3_000)
    host.ticks(3 * tickRate - 1)
    assert.strictEqual(host.game().missed, 0)
    host.ticks(1)
    assert.strictEqual(host.game().missed, 1)
    host.ticks(5 * tickRate)
    assert.deepInclude(host.game(), { missed: 1, sleptMs: 0 })
  })

  it("a deadline that has passed comes before a late move", () => {
    const host = hosting()
    host.move(1_500)
    host.wallMs += 3_000
    const request = { _tag: "actions", by: 1, actions: [playing({ points: 1 })], sender: "1".repeat(64), number: 1 }
    host.order(...host.sequencer.request(new LiveRoom(host.state), node, request as never) as ReadonlyArray<object>)
    assert.deepEqual(host.game(), { points1: { 1: 1 }, missed: 1, sleptMs: 3_000 })
  })

  it("does not run backwards under a host whose clock is behind", () => {
    const host = hosting()
    host.move(1_000)
    host.wallMs -= dayMs
    host.order({ _tag: "timed", atMs: host.wallMs })
    host.ticks(5)
    assert.deepInclude(host.game(), { missed: 1, sleptMs: 0 })
  })

  it("the end of a match cancels its deadline", () => {
    const step: Definition["step"] = (state, _inputs, ctx) => state.points1[1] === 2 && ctx.end()
    const host = hosting(lettersOf(1, { ...sleeping, ...matches, step }))
    host.order({ _tag: "acted", seat: 1, act: "ready", ballot: 0 }, { _tag: "acted", seat: 1, act: "vote", ballot: 1 })
    host.ticks(20)
    host.move(1_000)
    host.move(1_000)
    host.ticks(20)
    assert.deepEqual([host.state.match!.stage, host.game().missed], ["over", 0])
  })

  it("a room sleeps until its seat runs out, and then until it expires", () => {
    const host = hosting()
    assert.isFalse(Sleep.maySleep(host.rules, host.state, host.wallMs))
    host.order({ _tag: "away", seat: 1 })
    const leftMs = host.wallMs
    for (const [days, seats] of [[30, 1], [60, 0]]) {
      assert.isTrue(Sleep.maySleep(host.rules, host.state, host.wallMs))
      assert.lengthOf(host.state.seats, seats)
      host.wallMs = Sleep.wakeAtMs(host.rules, host.state)!
      assert.strictEqual(host.wallMs, leftMs + days * dayMs)
      host.ticks(2)
    }
    assert.deepInclude(host.state, { ended: true, why: "expired" })
  })

  it.each([-1, NaN, 400 * dayMs, "5"])("ctx.after refuses %s", (afterMs) => {
    const play = move(Play, (_state, _played, ctx: PlayerContext) => ctx.after(afterMs as number, "turn"))
    const host = hosting(lettersOf(1, { ...sleeping, moves: { play } }))
    assert.throws(() => host.move(1), /ctx.after takes from 0 ms up to a year/)
  })
})

describe("a migration", () => {
  const old = Object.freeze(hosting(lettersOf(1)).state)

  it("crosses several versions and keeps the room's place in its log", () => {
    const next = migrate(lettersOf(3), 1, old) as Room.RoomState
    assert.deepEqual(ownState(next.game), { points3: { 1: 0 }, missed: 0, sleptMs: 0 })
    assert.deepEqual(next, { ...old, game: next.game, migrated: { from: 1, seq: old.seq } })
  })

  it.each<[(state: any) => unknown, RegExp]>([
    [() => assert.fail("oops"), /migrations\[1\] threw .*oops/],
    [(state) => state, /points2: is missing/],
    [(state) => ({ ...state, points2: {} }), /points1: is unexpected/],
    [(state) => void delete state.missed, /must return the new state/],
    [async (state) => state, /returned a Promise/],
    [() => ({ points2: new Map(), missed: 0, sleptMs: 0 }), /points2 is .*Map.*not plain data/]
  ])("that is wrong names the room and the cause, and leaves the old state (%#)", (step, cause) => {
    const before = structuredClone(old)
    const problem = migrate(lettersOf(2, { migrations: { 1: step } }), 1, old) as string
    assert.match(problem, /^Room "main" cannot be migrated from version 1 to 2 of letters: /)
    assert.match(problem, cause)
    assert.deepEqual(old, before)
  })

  it("converts the data of accounts, or names the seat", () => {
    const state = { ...old, seats: [{ ...old.seats[0]!, account: { id: "ada", data: { level: 3 } } }] }
    const AccountData = Schema.Struct({ rank: Schema.Int })
    const next = lettersOf(2, { AccountData })
    assert.match(migrate(next, 1, state) as string, /account of seat 1 does not match AccountData: rank: is missing/)
    const step = { state: migrationFrom(1), accountData: ({ level }: any) => ({ rank: level }) }
    const { seats } = migrate(lettersOf(2, { AccountData, migrations: { 1: step } }), 1, state) as Room.RoomState
    assert.deepEqual(seats[0]!.account, { id: "ada", data: { rank: 3 } })
  })

  it("converts options, and gives new ones their defaults", () => {
    const { state } = hosting(lettersOf(1, matches))
    const match = {
      ...matches,
      Options: Schema.Struct({ turns: Schema.Int, hints: Schema.Boolean }),
      defaults: { turns: 1, hints: true }
    }
    const step = { state: migrationFrom(1), options: ({ words }: any) => ({ turns: 2 * words }) }
    assert.deepInclude(migrate(lettersOf(2, { ...match, migrations: { 1: step } }), 1, state) as never, {
      options: { turns: 6, hints: true }
    })
  })
})

it.each<[object, RegExp]>([
  [{ migrations: { 3: () => 0 } }, /key 3, but each key is the version that it migrates from/],
  [{ migrations: { 1: () => 0 } }, /none from version 2/],
  [{ migrations: { 2: { State: () => 0 } } }, /migrations\[2\] has no member "State"/],
  [{ lifetime: { roomMs: 30 } }, /from a second to a year/],
  [{ lifetime: { roomMs: dayMs, seatsMs: 1 } }, /no member "seatsMs"/],
  [{ lifetime: { roomMs: dayMs, seatMs: 2 * dayMs } }, /from a second to roomMs/],
  [{ lifetime: { roomMs: dayMs }, ordering: "committed" }, /lifetime cannot be used with ordering: "committed"/],
  [{ lifetime: { roomMs: dayMs }, ...matches, pauseWhenAway: true }, /pauseWhenAway: false/]
])(
  "game refuses %j",
  (wrong, message) => assert.throws(() => lettersOf(3, wrong), message)
)
