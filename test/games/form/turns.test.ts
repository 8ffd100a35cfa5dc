/** Turns, seat timers, the lobby's timers and results, as a game's own tests meet them. */
import { assert, describe, it } from "vitest"
import { game, keepsDate, move, outOfTurn, Schema } from "../../../src/entries/games.ts"
import { testRoom } from "../../../src/tools/testkit/index.ts"

const State = Schema.Struct({ log: Schema.Array(Schema.String) })
const base = { State, setup: () => ({ log: [] }) }
const three = { players: ["Ada", "Bo", "Cy"] }

/** A game whose move `run` calls the function that the test has put in `rule`. */
const scripted = (members = {}, options = three) => {
  let rule = (_ctx) => {}
  const room = testRoom(
    game({
      ...base,
      players: { min: 2 },
      turns: { ms: 10_000 },
      moves: { pass: (_, ctx) => ctx.endTurn(), run: outOfTurn((_, ctx) => rule(ctx)) },
      ...members
    }),
    options
  )
  return {
    room,
    run: (given, seat = 1) => {
      rule = given
      return room.moves(seat).run()
    }
  }
}

const logged = (state, ctx) => void state.log.push(`${ctx.currentTurn.seats} waits for ${ctx.currentTurn.waiting}`)

describe("turns", () => {
  it("pass on after a move, a timeout and a leave, and refuse everybody else", () => {
    const { room } = scripted({ onTurnEnd: logged }, { players: ["Ada", "Bo", "Cy", "Di"] })
    assert.deepEqual([room.turn, room.moves(2).pass()], [[1], "It is not your turn."])
    room.moves(1).pass()
    assert.deepEqual([room.turn, room.timeLeft()], [[2], 10_000])
    room.sleep(10_000)
    room.leave(4)
    assert.deepEqual(room.turn, [3])
    room.leave(3)
    assert.deepEqual([room.turn, room.state.log], [[1], ["1 waits for ", "2 waits for 2", "3 waits for "]])
  })

  it("keep the time limit of ctx.turn if the game has none", () => {
    const { room, run } = scripted({ turns: true })
    assert.isNull(room.timeLeft())
    run((ctx) => ctx.turn(3, { ms: 500 }))
    room.sleep(500)
    assert.deepEqual([room.turn, room.timeLeft()], [[1], 500])
  })

  it("can be shared, and then end with the last player", () => {
    const { room, run } = scripted({ onTurnEnd: logged })
    run((ctx) => ctx.turn([3, 1]))
    room.sleep(4_000)
    room.moves(3).pass()
    assert.deepEqual([room.turn, room.timeLeft(), room.moves(3).pass()], [[1], 6_000, "It is not your turn."])
    room.leave(1)
    assert.deepEqual([room.turn, room.state.log], [[3], ["1,3 waits for "]])
  })

  it("can be a break, which lasts as long as any other turn", () => {
    const { room, run } = scripted()
    run((ctx) => ctx.turn([]))
    assert.deepEqual([room.turn, room.timeLeft()], [[], 10_000])
    run((ctx) => ctx.turn([], { ms: null }))
    assert.deepEqual([room.turn, room.timeLeft()], [[], null])
    run((ctx) => ctx.turn([], { ms: 2_000 }))
    room.sleep(2_000)
    assert.deepEqual([room.turn, room.timeLeft()], [[2], 10_000])
  })

  it("take their whole time if they are hidden and their players have left", () => {
    const { room, run } = scripted({ view: () => ({}), privateView: () => null })
    room.leave(2)
    run((ctx) => ctx.turn([2]))
    assert.deepEqual([room.turn, room.timeLeft()], [[], 10_000])
    room.sleep(10_000)
    assert.deepEqual(room.turn, [3])
  })

  it("skip a seat that has left, and fail a rule that names only such seats for ever", () => {
    const { room, run } = scripted()
    room.leave(2)
    run((ctx) => ctx.turn(2))
    assert.deepEqual(room.turn, [3])
    const stubborn = scripted({ onTurnEnd: (_, ctx) => ctx.turn(9) })
    assert.throws(() => stubborn.room.moves(1).pass(), /nobody can move/)
  })

  it("are undone with a refused move", () => {
    const { room, run } = scripted()
    assert.equal(
      run((ctx) => {
        ctx.turn(3)
        ctx.refuse("No.")
      }),
      "No."
    )
    assert.deepEqual(room.turn, [1])
  })

  it.each(["tick", "committed"])("wait for the next player of a game without a lobby: %s", (ordering) => {
    const { room } = scripted({ players: {}, turns: true, ordering }, { players: [] })
    assert.isNull(room.turn)
    room.leave(room.join("Ada"))
    assert.deepEqual(room.turn, [])
    room.join("Bo")
    room.join("Cy")
    assert.deepEqual([room.turn, room.moves(3).pass()], [[2], "It is not your turn."])
  })

  it("call a bot only in its own", () => {
    const asked: Array<number> = []
    const { room } = scripted({
      bot: ({ seat }) => {
        asked.push(seat)
        return { move: "pass" }
      }
    })
    room.addBot(2)
    room.tick(5)
    room.moves(1).pass()
    room.tick(5)
    assert.deepEqual([asked, room.turn], [[2], [3]])
  })

  it.each([
    [(ctx) => ctx.turn("2"), /must be the number of a seat, but is "2"/],
    [(ctx) => ctx.turn([1, undefined]), /must be the number of a seat, but is undefined/],
    [(ctx) => ctx.turn(1, { seconds: 3 }), /only ms and shown/],
    [(ctx) => ctx.turn(1, { ms: -1 }), /up to a year/],
    [(ctx) => ctx.turn(1, { shown: false }), /requires privateView/],
    [(ctx) => ctx.end({ winner: 1, winners: [1] }), /not both/],
    [(ctx) => ctx.end({ winner: 4 }), /ctx.end: the winner must be a player, but nobody has ever had the seat 4/],
    [
      (ctx) => ctx.end({ winners: [1, 9] }),
      /ctx.end: each winner must be a player, but nobody has ever had the seat 9/
    ],
    [(ctx) => ctx.end({ data: new Map() }), /not plain data/],
    [(ctx) => ctx.end({ data: "x".repeat(2_000) }), /the limit is 1024/],
    [(ctx) => ctx.announce("hi", { to: [1, undefined] }), /each recipient must be the number of a seat/]
  ])("name a mistake in a call: %s", (rule, message) => assert.throws(() => scripted().run(rule), message))

  it("accept a winner who has left, who is placed last all the same", () => {
    const { room, run } = scripted()
    room.leave(3)
    run((ctx) => ctx.end({ winner: 3 }))
    assert.deepEqual(room.result!.players.map(({ place }) => place), [1, 1, 3])
  })

  it("accept any winner in a log without a date, as 0.6.0 did", () => {
    const { room, run } = scripted()
    room["room"] = { ...room["room"], dated: undefined, edition: undefined, leavers: undefined }
    run((ctx) => ctx.end({ winner: 4 }))
    assert.equal(room.result!.winner, 4)
  })

  it.each([
    [{ turns: 30_000 }, /turns must be true, or an object/],
    [{ turns: { ms: 0 } }, /turns.ms is 0/],
    [{ turns: { ms: 5 }, ordering: "committed" }, /needs a clock/],
    [{ onTurnEnd: () => {} }, /onTurnEnd requires turns/],
    [{ moves: { resign: keepsDate(() => {}) } }, /moves.resign uses keepsDate, which is only for timers/],
    [{ moves: { resign: outOfTurn(() => {}) } }, /outOfTurn, which requires turns/],
    [{ absenceMs: { lobby: 5_000 } }, /requires players.min/],
    [{ absenceMs: { match: 86_400_000 } }, /For longer, set lifetime/]
  ])(
    "name a mistake in a definition: %j",
    (members, message) => assert.throws(() => game({ ...base, ...members }), message)
  )

  it("need to be switched on", () => {
    const room = testRoom(game({ ...base, moves: { pass: (_, ctx) => ctx.turn(1) } }), three)
    assert.throws(() => room.moves(1).pass(), /turns: true/)
  })
})

it("a seat's timer knows its player, and ends with the seat", () => {
  const timers = { respawn: (state, ctx) => void state.log.push(`${ctx.name} ${ctx.seat} ${ctx.key}`) }
  const { room, run } = scripted({ turns: true, timers })
  for (const seat of [1, 2]) run((ctx) => ctx.after(1_000, "respawn", { seat }))
  room.leave(1)
  assert.isNull(room.timeLeft("respawn", 1))
  run((ctx) => ctx.after(1_000, "respawn", { seat: 1 }), 2)
  room.sleep(1_000)
  assert.deepEqual(room.state.log, ["Bo 2 2"])
})

it("an account is null once its player has left", () => {
  const { room, run } = scripted()
  room.leave(3)
  assert.isNull(run((ctx) => assert.isNull(ctx.account(3))))
  assert.throws(() => run((ctx) => ctx.account(4)), /nobody has the seat 4/)
})

describe("the lobby", () => {
  const Waiting = game({
    ...base,
    players: { min: 2 },
    Options: Schema.Struct({ stake: Schema.Int }),
    defaults: { stake: 1 },
    lobby: {
      State: Schema.Struct({ rings: Schema.Int }),
      setup: () => ({ rings: 0 }),
      moves: {
        hurry: (_, ctx) => ctx.after(5_000, "begin"),
        trick: move(Schema.Int, (_, stake, ctx) => {
          ctx.start()
          ctx.setOptions({ stake })
        })
      },
      timers: {
        begin: (lobby, ctx) => {
          lobby.rings++
          ctx.start()
        },
        double: (_, ctx) => ctx.setOptions({ stake: 2 })
      }
    },
    moves: {
      win: (_, ctx) => {
        ctx.end({ winner: ctx.seat })
        ctx.after(3_000, "double")
      }
    }
  })
  const waiting = () => testRoom(Waiting, { ...three, start: false })

  it("has timers, which a refusal only stops, and which a match cancels", () => {
    const room = waiting()
    room.moves(1).hurry()
    room.sleep(6_000)
    assert.deepEqual([room.stage, room.lobby, room.deadlineInMs], ["lobby", { rings: 0 }, null])
    room.moves(1).hurry()
    room.start()
    assert.isNull(room.deadlineInMs)
    room.moves(1).win()
    room.sleep(3_000)
    assert.deepEqual(room.options, { stake: 2 })
  })

  it("starts a match from a timer", () => {
    const room = waiting()
    room.ready(1)
    room.ready(2)
    room.moves(3).hurry()
    room.sleep(5_000)
    assert.deepEqual([room.stage, room.lobby], ["playing", { rings: 1 }])
  })

  it("starts no match with players who were ready for other options", () => {
    const room = waiting()
    room.ready(2)
    room.moves(1).trick(100)
    assert.deepEqual([room.stage, room.options], ["lobby", { stake: 100 }])
  })
})

it.each([
  [{ winners: [3, 1, 1] }, { winner: null, winners: [1, 3] }],
  [{ winners: [2] }, { winner: 2, winners: [2] }],
  [{ winners: [] }, { winner: null, winners: [] }],
  [{ winner: 2, data: "on time" }, { winner: 2, winners: [2], data: "on time" }],
  [{ data: null }, { winner: null, winners: [], data: null }],
  [{ scores: { 1: 4, 2: 4, 3: 1 } }, { winner: null, winners: [1, 2] }],
  [{ scores: { 1: 4, 2: 4, 3: 4 } }, { winner: null, winners: [] }]
])("ctx.end(%j) gives %j", (ending, result) => {
  const { room, run } = scripted()
  run((ctx) => ctx.end(ending))
  const { players: _, ...verdict } = room.result!
  assert.deepEqual(verdict, { ...result, rated: false, voided: false })
})
