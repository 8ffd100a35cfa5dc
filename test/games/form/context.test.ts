// oxlint-disable no-sequences -- It keeps each small rule on one line.
import { assert, describe, it } from "@effect/vitest"
import { z } from "zod"
import { game, move, timer } from "../../../src/entries/games.ts"
import { testRoom } from "../../../src/tools/testkit/index.ts"
import { Dice, payMs, peekMs, turnMs } from "./dice.ts"

const players = ["Ada", "Bo", "Cleo"]
const Log = z.object({ log: z.array(z.unknown()) })
const setup = () => ({ log: [] })

describe("timers", () => {
  it("start when the countdown ends, and run in the order in which they are due", () => {
    const room = testRoom(Dice, { players })
    assert.equal(room.timeLeft("turn"), turnMs)
    room.moves(2).peek()
    room.moves(1).roll(3)
    assert.deepEqual([room.timeLeft("cover", 2), room.timeLeft("cover", 1), room.deadlineInMs], [peekMs, null, payMs])
    room.tick(payMs / 50 - 1)
    assert.equal(room.view.points[1], 0)
    room.tick()
    assert.deepEqual([room.eventsFor(1), room.eventsFor(2)], [[{ paid: room.view.points[1]! }], []])
    assert.equal(room.privateView(2).die, room.state.hidden[2])
    room.sleep(turnMs - payMs)
    assert.deepInclude(room.view, { missed: 1, turn: 3, peeking: [] })
  })

  it("are replaced by name and key", () => {
    const room = testRoom(Dice, { players })
    room.moves(1).peek()
    room.moves(2).peek()
    room.sleep(1_000)
    room.moves(1).peek()
    room.sleep(peekMs - 1_000)
    assert.deepEqual([room.view.peeking, room.timeLeft("cover", 1)], [[1], 1_000])
  })

  it.each([7, 30, 60])("wait during a pause, at %i ticks a second", (tickRate) => {
    const Paused = game({
      players: { min: 2 },
      tickRate,
      pauseWhenAway: true,
      State: Log,
      setup: (ctx) => (ctx.after(2_000, "a"), ctx.after(9_000, "b"), setup()),
      timers: { a: (state) => state.log.push("a"), b: (state) => state.log.push("b") }
    })
    const room = testRoom(Paused, { players })
    room.away(1)
    room.sleep(20_000)
    room.back(1)
    assert.deepEqual([room.timeLeft("a"), room.timeLeft("b")], [2_000, 9_000])
    room.sleep(9_000)
    assert.deepEqual(room.state.log, ["a", "b"])
  })

  it.each([false, true])("do not run once an earlier one has cancelled them or ended the game (step: %s)", (steps) => {
    const room = testRoom(game({
      State: Log,
      setup: (ctx) => {
        for (const key of [1, 2, 3, 4]) ctx.after(100, "ring", { key })
        return setup()
      },
      ...steps && { step: () => {} },
      timers: {
        ring: (state, ctx) => {
          state.log.push(ctx.key)
          if (ctx.key === 1) ctx.cancel("ring", 2)
          if (ctx.key === 3) ctx.end()
        }
      }
    }))
    room.sleep(1_000)
    assert.deepEqual([room.state.log, room.result!.winners], [[1, 3], []])
  })

  it("that set themselves again at once run once in each tick", () => {
    const room = testRoom(game({
      State: Log,
      setup: (ctx) => (ctx.after(0, "again"), setup()),
      timers: { again: (state, ctx) => (state.log.push(ctx.now), ctx.after(0, "again")) }
    }))
    room.tick(3)
    assert.deepEqual(room.state.log, [0, 50, 100, 150])
  })

  it("have the same key whether a seat is a number or a string", () => {
    const room = testRoom(
      game({
        State: Log,
        setup,
        join: (_, ctx) => ctx.after(100, "ring", { key: String(ctx.seat) }),
        leave: (_, ctx) => ctx.cancel("ring", ctx.seat),
        timers: { ring: (state, ctx) => state.log.push(ctx.key) }
      }),
      { players }
    )
    room.leave(2)
    assert.deepEqual([room.timeLeft("ring", 1), room.timeLeft("ring")], [100, null])
    room.sleep(100)
    assert.deepEqual(room.state.log, ["1", "3"])
  })

  it("keep their argument as it was when they were set", () => {
    const room = testRoom(
      game({
        State: Log,
        setup,
        moves: { set: (state, ctx) => (ctx.after(100, "ring", { arg: state.log }), state.log.push("later")) },
        timers: { ring: timer(z.array(z.unknown()), (state, log) => state.log.push(log)) }
      }),
      { players }
    )
    room.moves(1).set()
    room.sleep(100)
    assert.deepEqual(room.state.log, ["later", []])
  })
})

it("a refused move leaves the state, the generator and the timers as they were", () => {
  const [tried, untouched] = [testRoom(Dice, { players }), testRoom(Dice, { players })]
  assert.equal(tried.moves(2).roll(3), "It is not your turn.")
  assert.isNull(tried.timeLeft("pay", 2))
  for (const room of [tried, untouched]) room.moves(1).roll(3)
  assert.deepEqual(tried.state, untouched.state)
})

it("a move that catches its refusal is still refused", () => {
  const Catching = game({
    State: Log,
    setup,
    moves: {
      try: (state, { refuse }) => {
        try {
          refuse("No.")
        } catch {
          state.log.push(1)
        }
      }
    }
  })
  const room = testRoom(Catching, { players })
  assert.deepEqual([room.moves(1).try(), room.state.log], ["No.", []])
})

it("draws every face about equally often, and the same for the same seed", () => {
  const Drawing = game({
    State: z.object({ faces: z.array(z.int()), floats: z.array(z.number()), order: z.array(z.int()) }),
    setup: ({ random }) => ({
      faces: Array.from({ length: 6_000 }, () => random.die()),
      floats: Array.from({ length: 100 }, random.float),
      order: random.shuffle([1, 2, 3, 4, 5, 6, 7, 8])
    })
  })
  const { faces, floats, order } = testRoom(Drawing).state
  for (let face = 1; face <= 6; face++) assert.closeTo(faces.filter((one) => one === face).length, 1_000, 120)
  assert.isTrue(floats.every((one) => one >= 0 && one < 1))
  assert.sameMembers(order, [1, 2, 3, 4, 5, 6, 7, 8])
  assert.deepEqual(testRoom(Drawing).state.order, order)
  assert.notDeepEqual(testRoom(Drawing, { seed: 2 }).state.order, order)
})

it("tells a rule the players in order, with their presence, options and accounts", () => {
  const Telling = game({
    players: { min: 2, max: 5 },
    PlayerOptions: z.object({ hero: z.string(), level: z.int() }),
    playerDefaults: { hero: "elf", level: 1 },
    AccountData: z.object({ wins: z.int() }),
    State: Log,
    setup,
    moves: {
      ask: (state, ctx) => {
        state.log = ctx.players.map(({ away, name, options, seat }) => [seat, name, away, options, ctx.account(seat)])
        state.log.push(ctx.next(1), ctx.next(3))
      }
    }
  })
  const room = testRoom(Telling, { players: ["Ada", "Bo"], start: false })
  room.join("Cleo", { id: "c", data: { wins: 4 } }, { hero: "orc" })
  room.leave(2)
  room.start()
  room.away(3)
  room.moves(1).ask()
  assert.deepEqual(room.state.log, [
    [1, "Ada", false, { hero: "elf", level: 1 }, null],
    [3, "Cleo", true, { hero: "orc", level: 1 }, { id: "c", data: { wins: 4 } }],
    3,
    1
  ])
  assert.throws(() => testRoom(Telling, { players, playerOptions: [{ hero: 1 }] }), /PlayerOptions schema: hero/)
})

describe("a lobby", () => {
  it("has no state until a match starts, and keeps its own across matches", () => {
    const room = testRoom(Dice, { players, start: false })
    assert.deepEqual([room.view, room.stage, room.moves(1).peek()], [null, "lobby", "The match has not started yet."])
    room.moves("Dee").say("Hi")
    assert.equal(room.moves("Dee").goal(1), "Spectators cannot make this move.")
    assert.equal(room.moves(1).goal(0), "The game does not accept these options: goal.")
    room.moves(1).goal(1)
    room.start()
    assert.equal(room.moves(1).goal(5), "The match has already started.")
    room.moves(1).roll(1)
    room.sleep(turnMs)
    assert.deepEqual(
      [room.result!.winner, room.timeLeft("turn"), room.moves(2).peek()],
      [1, null, "The match is over."]
    )
    room.moves(2).say("Again")
    room.start()
    assert.deepEqual([room.result, room.view.points[1], room.lobby.chat], [null, 0, ["Dee: Hi", "Bo: Again"]])
    assert.equal(room.timeLeft("turn"), turnMs)
  })

  it("starts without a player who is not ready", () => {
    const room = testRoom(Dice, { players, start: false })
    assert.equal(room.moves(1).start(), "At least 2 players must be ready.")
    room.ready(3)
    assert.isNull(room.moves(1).start())
    assert.deepEqual([room.view.points, room.moves(2).peek()], [{ 1: 0, 3: 0 }, "You are not playing in this match."])
  })

  it("lets the last player win", () => {
    const room = testRoom(Dice, { players })
    room.leave(1)
    assert.isNull(room.result)
    room.leave(3)
    assert.deepEqual(room.result!.winners, [2])
  })
})

it("a room without a lobby has options too", () => {
  const Mapped = game({
    Options: z.object({ map: z.enum(["cave", "moor"]) }),
    defaults: { map: "cave" },
    State: z.object({ map: z.string() }),
    setup: (ctx) => ({ map: ctx.options.map })
  })
  assert.deepEqual(
    [testRoom(Mapped).view, testRoom(Mapped, { options: { map: "moor" } }).view],
    [{ map: "cave" }, { map: "moor" }]
  )
})

it("reaches the backend with effects, answers, commands and summaries", () => {
  const Shop = game({
    State: Log,
    Effect: z.object({ log: z.array(z.unknown()) }),
    Answer: z.int(),
    Command: z.int(),
    Summary: z.int(),
    setup,
    moves: {
      buy: move(z.int(), (state, item, ctx) => (state.log.push(item), ctx.emit(state), state.log.push("sent")))
    },
    onAnswer: (state, effect, answer) => state.log.push(effect, answer),
    onCommand: (state, command, ctx) => command > 0 ? state.log.push(command) : ctx.refuse("Too low."),
    summary: ({ log }) => log.length
  })
  const room = testRoom(Shop, { players })
  room.moves(1).buy(7)
  assert.deepEqual(room.effects, [{ log: [7] }])
  room.answer({ ok: true, value: 1 })
  assert.deepEqual([room.command(0), room.command(9), room.summary(1)], ["Too low.", null, 5])
  assert.deepEqual(room.state.log, [7, "sent", { log: [7] }, { ok: true, value: 1 }, 9])
})

it("bots finish a match", () => {
  const room = testRoom(Dice, { players, options: { goal: 30 } })
  for (const seat of room.seats) room.addBot(seat)
  room.tick(10_000)
  assert.isAtLeast(room.view.points[room.result!.winner!]!, 30)
})

it("with prediction, a rule that clients repeat cannot read an account", () => {
  const Predicted = game({
    prediction: true,
    State: Log,
    setup,
    moves: { ask: (state, ctx) => state.log.push(ctx.account(1)) }
  })
  assert.throws(
    () => testRoom(Predicted, { players }).moves(1).ask(),
    /clients run moves.ask, so it cannot read an account/
  )
})

it("a committed game refuses timers and the time by name", () => {
  assert.throws(
    () => game({ ordering: "committed", State: Log, setup, timers: { a: () => {} } }),
    /timers cannot be used with/
  )
  const Committed = game({
    ordering: "committed",
    State: Log,
    setup,
    moves: { ask: (state, ctx) => state.log.push(ctx.now) }
  })
  assert.throws(() => testRoom(Committed, { players }).moves(1).ask(), /no clock, so it cannot use ctx.now/)
})
