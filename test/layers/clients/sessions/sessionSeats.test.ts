/** The seats of one node's clients: ownership, and reporting silent players. */
import { Effect } from "effect"
import { assert, describe } from "vitest"
import { opened } from "../../../../src/core/room/Match.ts"
import type { RoomId } from "../../../../src/protocol/Ids.ts"
import type { ShownView } from "../../../../src/services/clients/GameClient.ts"
import type { Served } from "../../../../src/services/clients/ServedClient.ts"
import { Gather } from "../../../../src/showcase/games/gather/Gather.ts"
import { token } from "../../http/page/gatewayHouse.ts"
import { inTime } from "../../node/mesh/checks.ts"
import { MemoryGame } from "./memoryGame.ts"
import { house, joining, settle } from "./sessionsFixture.ts"

const main = "main" as RoomId
const right = { dx: 1, dy: 0 }
const input = (number: number) => ({ _tag: "inputs", epoch: 1, inputs: [[number, right]] }) as const

describe("Sessions: seats", () => {
  inTime("a token plays only at its newest client, even after an earlier one has gone", () =>
    Effect.gen(function*() {
      const { game, open } = yield* house()
      const [first, second, third] = [open(), open(), open()]
      for (const screen of [first, second]) yield* screen.join("main", token(1))
      assert.strictEqual(first.last("refused")?.reason, "token")
      yield* first.gone
      const seat = game.rooms.get("main")!.seats.get(1)!
      assert.isFalse(seat.away)
      yield* third.join("main", token(1))
      assert.strictEqual(second.last("refused")?.reason, "token")
      assert.isUndefined(third.last("refused"))
      yield* second.say(input(1))
      assert.strictEqual(seat.waiting.size, 0)
      yield* third.say(input(1))
      assert.strictEqual(seat.waiting.size, 1)
      assert.strictEqual(game.rooms.get("main")!.seats.size, 1)
    }))

  inTime(
    "a client that rejoins with its own token keeps its seat and gets a confirmation",
    () =>
      Effect.gen(function*() {
        const { game, open } = yield* house()
        const screen = open()
        yield* screen.join("main", token(1))
        yield* screen.join("main", token(1))
        assert.deepStrictEqual(screen.all("seated").map(({ seat }) => seat as number), [1, 1])
        assert.isEmpty(screen.all("refused"))
        assert.isFalse(game.rooms.get("main")!.seats.get(1)!.away)
      })
  )

  inTime(
    "a client releases its seat when it takes another or starts watching",
    () =>
      Effect.gen(function*() {
        const { game, open } = yield* house()
        const screen = open()
        const { seats } = game.rooms.get("main")!
        yield* screen.join("main", token(1))
        yield* screen.join("main", token(2))
        assert.deepStrictEqual([...seats.values()].map(({ away }) => away), [true, false])
        yield* screen.join("main")
        assert.deepStrictEqual([...seats.values()].map(({ away }) => away), [true, true])
        yield* screen.say(input(1))
        assert.deepStrictEqual([...seats.values()].map(({ waiting }) => waiting.size), [0, 0])
        // Another client that presents the first token does not affect this one.
        const other = open()
        yield* other.join("main", token(1))
        assert.isEmpty(screen.all("refused"))
      })
  )

  inTime(
    "if a client joins with several tokens at once, only the last is seated",
    () =>
      Effect.gen(function*() {
        const { game, open } = yield* house()
        const screen = open()
        yield* screen.join("main", token(1))
        yield* screen.say(joining("main", token(2)), joining("main", token(3)))
        const { seats } = game.rooms.get("main")!
        const here = () => [...seats.values()].filter(({ away }) => !away).map(({ seat }) => seat as number)
        assert.deepStrictEqual(here(), [screen.last("seated")!.seat as number])
        yield* screen.say(input(1))
        assert.strictEqual(seats.get(here()[0]!)!.waiting.size, 1)
        // That client holds the last token, so another client can take its seat with it.
        const other = open()
        yield* other.join("main", token(3))
        assert.strictEqual(screen.last("refused")?.reason, "token")
        yield* screen.gone
        assert.deepStrictEqual(here(), [other.last("seated")!.seat as number])
        yield* other.gone
        assert.isEmpty(here())
      })
  )

  inTime(
    "if several clients join with one token at once, the last plays and the others are notified",
    () =>
      Effect.gen(function*() {
        const { game, open } = yield* house()
        const [first, second, third] = [open(), open(), open()]
        yield* first.join("main", token(1))
        for (const screen of [second, third]) screen.tell(joining("main", token(1)))
        yield* settle
        for (const screen of [first, second]) assert.strictEqual(screen.last("refused")?.reason, "token")
        assert.isUndefined(third.last("refused"))
        const seat = game.rooms.get("main")!.seats.get(1)!
        yield* second.say(input(1))
        assert.strictEqual(seat.waiting.size, 0)
        yield* third.say(input(1))
        assert.strictEqual(seat.waiting.size, 1)
        yield* second.gone
        assert.isFalse(seat.away)
        yield* third.gone
        assert.isTrue(seat.away)
      })
  )

  inTime("a client that disconnects before it is seated leaves no occupied seat", () =>
    Effect.gen(function*() {
      const { game, open } = yield* house()
      const screen = open()
      const joining = screen.join("main", token(1))
      yield* Effect.zip(joining, screen.gone, { concurrent: true })
      yield* settle
      for (const seat of game.rooms.get("main")!.seats.values()) assert.isTrue(seat.away)
      const next = open()
      yield* next.join("main", token(1))
      assert.strictEqual(next.last("seated")?.seat as number | undefined, 1)
      assert.isEmpty(screen.all("refused"))
    }))

  inTime("a client that leaves releases its seat, and can no longer send for it", () =>
    Effect.gen(function*() {
      const { game, open } = yield* house()
      const [player, watcher] = [open(), open()]
      yield* player.join("main", token(1))
      yield* watcher.join("main")
      yield* watcher.say({ _tag: "leave" })
      assert.strictEqual(game.rooms.get("main")!.seats.size, 1)
      yield* player.say({ _tag: "leave" }, input(1), { _tag: "leave" })
      assert.strictEqual(game.rooms.get("main")!.seats.size, 0)
      // Its token is free, so a client that presents it is accepted and displaces nobody.
      yield* watcher.join("main", token(1))
      assert.isEmpty([...player.all("refused"), ...watcher.all("refused")])
    }))
})

describe("Sessions: inputs", () => {
  inTime("a loss from a split is reported only in its room, and is not a dispute", () =>
    Effect.gen(function*() {
      const { game, open, tick } = yield* house({ rooms: ["main", "other"] })
      const [here, there] = [open(), open()]
      yield* here.join("main", token(1))
      yield* there.join("other", token(2))
      yield* here.say(input(1))
      yield* tick
      const seat = game.rooms.get("main")!.seats.get(1)!
      game.lose(main, { ticks: 1, scores: [] })
      yield* settle
      // The other partition applied different inputs under these numbers.
      Object.assign(seat, { lastInput: 1, inputHash: 77 })
      yield* tick
      assert.lengthOf(here.all("lost"), 1)
      assert.isEmpty(there.all("lost"))
      assert.isEmpty(game.disputes)
      yield* here.say(input(2))
      yield* tick
      assert.strictEqual(seat.lastInput, 2)
      assert.isEmpty(game.disputes)
      Object.assign(seat, { lastInput: 3, inputHash: 78 })
      yield* tick
      assert.lengthOf(game.disputes, 1, "nobody sent a third one")
    }))

  inTime("another player's input number in the view causes no dispute", () =>
    Effect.gen(function*() {
      let isMine = true
      const client = (real: Served): Served => ({
        ...real,
        take: (room, player) =>
          Effect.map(real.take(room, player), (held) => ({
            ...held,
            within: (shown: ShownView) => isMine ? held.within(shown) : null
          }))
      })
      const { game, open, tick } = yield* house({ client })
      const screen = open()
      yield* screen.join("main", token(1))
      const seat = game.rooms.get("main")!.seats.get(1)!
      yield* screen.say(input(1))
      isMine = false
      Object.assign(seat, { lastInput: 5, inputHash: 99 })
      yield* tick
      assert.isEmpty(game.disputes)
      isMine = true
      yield* tick
      assert.lengthOf(game.disputes, 1)
    }))
})

describe("Sessions: silence", () => {
  class Match extends MemoryGame {
    stage: string | null = "playing"
    override shown(room: Parameters<MemoryGame["shown"]>[0]): ShownView {
      const shown = super.shown(room)
      const match = this.stage === null ? null : { ...opened, stage: this.stage }
      return { ...shown, view: { ...shown.view, match } } as unknown as ShownView
    }
  }

  const listening = Effect.gen(function*() {
    const said: Array<boolean> = []
    const client = (real: Served): Served => ({
      ...real,
      take: (room, player) =>
        Effect.map(real.take(room, player), (held) => ({
          ...held,
          present: (isPresent: boolean) => Effect.sync(() => void said.push(isPresent))
        }))
    })
    const game = new Match({ game: Gather })
    return { ...(yield* house({ client }, game)), game, said }
  })

  inTime(
    "in a match, a player silent for half a second is marked away once, and back on the next message",
    () =>
      Effect.gen(function*() {
        const { open, said } = yield* listening
        const [player, watcher] = [open(), open()]
        yield* player.join("main", token(1))
        yield* watcher.join("main")
        yield* Effect.sleep(450)
        assert.isEmpty(said)
        yield* Effect.sleep(100)
        assert.deepStrictEqual(said, [false])
        yield* Effect.sleep(1_000)
        watcher.heard()
        yield* settle
        assert.deepStrictEqual(said, [false])
        player.heard()
        yield* settle
        player.heard()
        yield* settle
        assert.deepStrictEqual(said, [false, true])
        yield* Effect.sleep(550)
        assert.deepStrictEqual(said, [false, true, false])
      })
  )

  inTime(
    "a drop-in game does not wait for a silent player",
    () =>
      Effect.gen(function*() {
        const { game, open, said } = yield* listening
        game.stage = null
        const player = open()
        yield* player.join("main", token(1))
        yield* Effect.sleep(5_000)
        assert.isEmpty(said)
      })
  )

  inTime(
    "a requested bot plays until another person joins, and leaves with the last person",
    () =>
      Effect.gen(function*() {
        const { game, open } = yield* house()
        const [first, second] = [open(), open()]
        const { seats } = game.rooms.get("main")!
        const bots = () => [...seats.values()].filter(({ profile }) => profile.bot === true).length
        const pass = Effect.zipRight(Effect.sync(() => game.tick()), settle)
        yield* first.say({ _tag: "add-bot", level: "easy" })
        assert.strictEqual(seats.size, 0, "nobody plays who asks")
        yield* first.join("main", token(1))
        yield* pass
        yield* first.say({ _tag: "add-bot", level: "easy" }, { _tag: "add-bot", level: "hard" })
        yield* pass
        assert.strictEqual(bots(), 2)
        // Its page is reloaded.
        yield* first.gone
        yield* pass
        const again = open()
        yield* again.join("main", token(1))
        yield* pass
        assert.strictEqual(bots(), 2)
        yield* second.join("main", token(2))
        yield* pass
        assert.strictEqual(bots(), 1)
        yield* second.say({ _tag: "leave" })
        yield* again.say({ _tag: "leave" })
        yield* pass
        assert.strictEqual(seats.size, 0)
      })
  )
})
