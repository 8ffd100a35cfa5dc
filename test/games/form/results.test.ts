/** Places, the ways out of a match, the order of play, and points that jump. */
// oxlint-disable typescript/no-explicit-any, no-sequences -- the rules differ from case to case, and are one line each
import { describe, expect, it } from "vitest"
import { game, move, outOfTurn, Schema } from "../../../src/entries/games.ts"
import { testRoom } from "../../../src/tools/testkit/index.ts"

const players = ["Ada", "Bo", "Cy", "Di"]

/** A match of four, in which `run` executes any code as a move. */
const matchOf = (members: object = {}, options: object = { queued: true }) => {
  let code = (_ctx: any, _state: any): unknown => null
  const rule = (state: any, ctx: any) => void code(ctx, state)
  const rules = game({
    players: { min: 4, max: 4 },
    queue: { rated: true },
    State: Schema.Struct({ x: Schema.Int, left: Schema.Array(Schema.Int) }),
    setup: () => ({ x: 0, left: [] }),
    leave: (state: any, ctx: any) => void state.left.push(ctx.seat),
    moves: { run: "turns" in members ? outOfTurn(rule) : rule },
    Saved: Schema.Struct({ games: Schema.Int }),
    savedDefaults: { games: 0 },
    settle: (saved: any) => void saved.games++,
    ...members
  } as never)
  const room: any = testRoom(rules, { players, ...options })
  const run = (seat: number, given: typeof code) => (code = given, room.moves(seat).run())
  const all = (field: string) => room.result.players.map((one: any) => one[field])
  return { all, room, run }
}

const teams = { queue: { rated: true, teams: 2 } }
const list = (...seats: Array<number>) => ({ scores: () => seats.map((seat, at) => ({ seat, score: 30 + at })) })

describe("places", () => {
  it.each([
    ["scores", {}, { scores: { 1: 1, 2: 7, 3: 7, 4: 3 } }, [4, 1, 1, 3], [2, 3]],
    ["equal scores", {}, { scores: { 1: 2, 2: 2, 3: 2, 4: 2 } }, [1, 1, 1, 1], []],
    ["a named winner before better scores", {}, { winner: 1, scores: { 1: 1, 2: 7, 3: 5 } }, [1, 2, 3, 4], [1]],
    ["a draw despite the scores", {}, { winner: null, scores: { 1: 9 } }, [1, 1, 1, 1], []],
    ["everybody as winners", {}, { winners: [1, 2, 3, 4] }, [1, 1, 1, 1], [1, 2, 3, 4]],
    ["a ranked list that omits a player", list(3, 1, 2), {}, [2, 3, 1, 4], [3]],
    ["summed scores", teams, { scores: { 1: 9, 3: 8, 2: 10, 4: 0 } }, [1, 2, 1, 2], [1, 3]],
    ["one partner as the winner", teams, { winner: 4, scores: { 1: 9 } }, [2, 1, 2, 1], [2, 4]],
    ["mean places", { ...teams, ...list(1, 2, 4, 3) }, {}, [1, 1, 1, 1], []],
    ["better mean places", { ...teams, ...list(2, 1, 4, 3) }, {}, [2, 1, 2, 1], [2, 4]]
  ])("follow %s", (_, members, ending, places, winners) => {
    const { all, room, run } = matchOf(members)
    run(1, (ctx) => ctx.end(ending))
    expect([all("place"), room.result.winners]).toEqual([places, winners])
    expect(all("ratingChange")).toEqual([1, 2, 3, 4].map((seat) => room.rating(seat) - 1_000))
    for (const [a, b] of [[0, 1], [1, 2], [2, 3]] as const) {
      expect(Math.sign(room.rating(a + 1) - room.rating(b + 1))).toBe(Math.sign(places[b]! - places[a]!))
    }
  })

  it("put a named winner who has left last, and let the scores decide", () => {
    const { all, room, run } = matchOf()
    room.leave(1)
    run(2, (ctx) => ctx.end({ winner: 1, scores: { 1: 9, 2: 1, 3: 2 } }))
    expect([all("place"), all("name"), all("score"), room.result.winner]).toEqual([
      [4, 2, 1, 3],
      players,
      [9, 1, 2, 0],
      3
    ])
  })

  it("stay as they are if the rule that ends the match also removes its winner", () => {
    const { all, room, run } = matchOf()
    run(1, (ctx) => (ctx.end({ winner: 1 }), ctx.remove(1)))
    expect([room.result.winner, all("exit")[0], room.seats]).toEqual([1, null, [2, 3, 4]])
  })

  it.each(["resign", "remove"])(
    "put a player last whom the rule takes out with %s before it ends the match",
    (call) => {
      const { all, room, run } = matchOf()
      run(1, (ctx) => (ctx[call](1), ctx.end({ scores: { 1: 9, 2: 1 } })))
      expect([all("place"), all("left")[0], room.result.winner]).toEqual([[4, 1, 2, 2], call === "remove", 2])
    }
  )

  it("give a loser no rating for being ahead of a leaver, when the winners share a place", () => {
    const { all, room, run } = matchOf()
    room.leave(4)
    run(1, (ctx) => ctx.end({ winners: [1, 2] }))
    expect(all("ratingChange").map(Math.sign)).toEqual([1, 1, -1, -1])
  })

  it("change nothing in a void match", () => {
    const { all, room, run } = matchOf()
    room.leave(4)
    run(1, (ctx) => ctx.end({ voided: true, data: "cheating" }))
    expect(room.result).toMatchObject({ voided: true, rated: false, winners: [], data: "cheating" })
    expect([all("ratingChange")[3], room.rating(4), room.saved(1)]).toEqual([null, 1_000, { games: 0 }])
  })
})

describe("a finished player", () => {
  it("keeps the place after leaving, and the match ends with the last one", () => {
    const { all, room, run } = matchOf()
    run(3, (ctx) => ctx.finish())
    room.leave(3)
    run(1, (ctx) => ctx.finish([1, 2]))
    expect([run(1, () => {}), room.result]).toEqual(["You have finished this match.", null])
    run(4, (ctx) => ctx.finish())
    expect([all("place"), all("left"), room.state.left]).toEqual([[2, 2, 1, 4], [false, false, true, false], []])
    expect(room.rating(3)).toBeGreaterThan(room.rating(1))
  })

  it("can be knocked out, and the last one standing wins when another leaves", () => {
    const { all, room, run } = matchOf()
    for (const seat of [2, 4]) run(1, (ctx) => ctx.finish(seat, "last"))
    room.leave(1)
    expect([all("place"), room.result.winner]).toEqual([[4, 3, 1, 2], 3])
  })

  it.each([
    ["after a finisher", {}, [1, 4, 3, 2]],
    ["down to one team", teams, [2, 1, 2, 1]]
  ])("is knocked out %s, which ends the match", (_, members, places) => {
    const { all, run } = matchOf(members)
    if (members !== teams) run(1, (ctx) => ctx.finish())
    for (const seat of members === teams ? [1, 3] : [2, 3]) run(4, (ctx) => ctx.finish(seat, "last"))
    expect(all("place")).toEqual(places)
  })

  it("stays ahead of the one who remains", () => {
    const { all, room, run } = matchOf()
    run(2, (ctx) => ctx.finish())
    room.leave(1)
    room.leave(3)
    expect(all("place")).toEqual([3, 1, 3, 2])
  })

  it("counts towards the team's mean place", () => {
    const { room, run } = matchOf(teams)
    for (const seat of [2, 1, 4]) run(seat, (ctx) => ctx.finish())
    run(3, (ctx) => ctx.end())
    expect(room.result.winners).toEqual([2, 4])
  })

  it("pauses nothing, loses their timers and turns, and sends no inputs", () => {
    const { room, run } = matchOf({
      turns: true,
      Input: Schema.Int,
      step: (state: any, inputs: any) => inputs.forEach(({ input }: any) => state.x += input),
      timers: { own: () => {} }
    })
    run(1, (ctx) => (ctx.after(9_000, "own", { seat: 1 }), ctx.finish()))
    expect([room.turn, room.timeLeft("own", 1)]).toEqual([[2], null])
    room.input(1, 5)
    room.input(2, 1)
    room.away(1)
    room.tick()
    expect([room.stage, room.state.x]).toEqual(["playing", 1])
  })
})

it("a player who resigns is out until the rematch, even with lateJoin", () => {
  const { all, room, run } = matchOf({ queue: undefined, lateJoin: true }, {})
  run(2, (ctx) => ctx.resign())
  room.away(2)
  room.back(2)
  expect([room.state.left, run(2, () => {})]).toEqual([[2], "You are not playing in this match."])
  run(1, (ctx) => ctx.resign([1, 3]))
  expect([all("exit"), room.result.winner]).toEqual([["resigned", "resigned", "resigned", null], 4])
  room.start()
  expect([run(2, () => {}), room.result]).toEqual([null, null])
})

it("nobody wins if everybody resigns at once", () => {
  const { all, room, run } = matchOf()
  run(1, (ctx) => ctx.resign([1, 2, 3, 4]))
  expect([new Set(all("exit")), room.result.winners]).toEqual([new Set(["resigned"]), []])
})

it("rates a large match with many ties", () => {
  const names = Array.from({ length: 40 }, (_, at) => `P${at}`)
  const { all, room, run } = matchOf({ players: { min: 40, max: 40 } }, { players: names, queued: true })
  room.leave(40)
  run(1, (ctx) => ctx.end({ winner: 1 }))
  const changes = all("ratingChange")
  expect([changes[0] > 0, changes[1] <= 0, changes[39] < changes[1]]).toEqual([true, true, true])
})

it.each([
  [(ctx: any) => ctx.end({ scores: { Ada: 5 } }), "each key of scores must be the number of a seat, but is \"Ada\""],
  [(ctx: any) => ctx.end({ scores: [5, 1] }), "scores must be an object by seat"],
  [(ctx: any) => ctx.end({ scores: { 1: NaN } }), "the score of seat 1 must be a number"],
  [(ctx: any) => ctx.finish(9), "nobody has ever had the seat 9"],
  [(ctx: any) => ctx.finish(1, 0), "a place counts from 1"],
  [(ctx: any) => ctx.resign("1"), "must be the number of a seat"],
  [(ctx: any) => ctx.end({ voided: true, winner: 1 }), "a void match has no winners"],
  [(ctx: any) => ctx.forget("a"), "requires the game to set rewind"]
])("names the mistake in %s", (code, message) => expect(() => matchOf().run(1, code)).toThrow(message))

it("refuses the ways out of a game without matches", () => {
  const { run } = matchOf({ players: { max: 4 }, queue: undefined }, {})
  expect(() => run(1, (ctx) => ctx.resign())).toThrow("must set players.min")
})

describe("the order of play", () => {
  const turnsOf = ({ room, run }: ReturnType<typeof matchOf>, pass: (ctx: any) => unknown, count = 5) =>
    Array.from({ length: count }, () => {
      const { turn } = room
      run(turn[0], pass)
      room.sleep(2_000)
      return turn.join("+")
    }).join(" ")

  it("continues after one break or two", () => {
    const pause = (ctx: any) => ctx.turn([], { ms: 1_000 })
    expect(turnsOf(matchOf({ turns: true }), pause)).toBe("1 2 3 4 1")
    expect(turnsOf(matchOf({ turns: true }), (ctx) => (pause(ctx), pause(ctx)))).toBe("1 2 3 4 1")
  })

  it("gives a shared turn to the same players after a break, with its time limit", () => {
    const match = matchOf({ turns: true, setup: (ctx: any) => (ctx.turn([2, 4], { ms: 60_000 }), { x: 0, left: [] }) })
    expect(turnsOf(match, (ctx) => ctx.turn([], { ms: 1_000 }), 2)).toBe("2+4 2+4")
    expect(match.room.timeLeft()).toBeGreaterThan(58_000)
  })

  it("alternates between the teams again when a player joins late", () => {
    const match = matchOf({ queue: { teams: 2 }, turns: true, lateJoin: true }, {})
    match.room.leave(1)
    match.room.join("Ed")
    expect(turnsOf(match, (ctx) => ctx.endTurn())).toBe("2 3 4 5 2")
    match.room.leave(4)
    match.room.leave(3)
    match.room.join("Flo")
    match.room.join("Gus")
    const order = turnsOf(match, (ctx) => ctx.endTurn(), 4).split(" ").map(Number)
    let sides: Array<number> = []
    match.run(2, (ctx) => sides = order.map((seat) => ctx.player(seat).team))
    expect(["1212", "2121"]).toContain(sides.join(""))
  })
})

describe("a point", () => {
  const shooter = (snapBeyond?: number) => {
    const match = matchOf({
      step: (state: any) => void state.x++,
      rewind: { ms: 500, of: ({ x }: any) => ({ a: [x], b: [0] }), ...snapBeyond && { snapBeyond } }
    })
    match.room.tick(20)
    match.room.delay(2, 200)
    const seen = () => {
      let points = {}
      match.run(2, (ctx) => points = ctx.seen(2))
      return points
    }
    return { ...match, seen }
  }

  it.each([
    ["has jumped", 5, (_ctx: any, state: any) => state.x += 100, 121],
    ["is forgotten", undefined, (ctx: any) => ctx.forget("a"), 21]
  ])("that %s has no past, until the player sees its new place", (_, snapBeyond, code, later) => {
    const { room, run, seen } = shooter(snapBeyond)
    expect(seen()).toEqual({ a: [16], b: [0] })
    run(1, code)
    expect(seen()).toEqual({ b: [0] })
    room.tick(2)
    expect(seen()).toEqual({ b: [0] })
    room.tick(3)
    expect(seen()).toEqual({ a: [later], b: [0] })
  })

  it("is forgotten within the rule", () => {
    let points = {}
    shooter().run(2, (ctx) => (ctx.forget("a"), points = ctx.seen(2)))
    expect(points).toEqual({ b: [0] })
  })
})

it("a lobby's keys keep the rules' order", () => {
  const State = Schema.Record({ key: Schema.String, value: Schema.Int })
  const next = move(Schema.String, (line: any, name) => void (delete line[name], line[name] = 0))
  const { room } = matchOf({ lobby: { State, setup: () => ({ a: 0, b: 0 }), moves: { next } } })
  room.moves(1).next("a")
  expect(Object.keys(room.lobby)).toEqual(["b", "a"])
})
