import { testRoom } from "hostless/testkit"
import { expect, test } from "vitest"
import game from "./game.ts"
import { rules, tickRate } from "./settings.ts"

const [ada, bo, cleo] = [1, 2, 3]
const players = ["Ada", "Bo", "Cleo"]
const stroke = { _tag: "draw", ink: 0, pen: 1, points: [{ x: 1, y: 2 }], continues: false } as const

/** Ada is drawing "ice cream". */
const drawing = () => {
  const room = testRoom(game, { players, options: { rounds: 1 } })
  room.tick()
  room.state = { ...room.state, choices: ["ice cream", "kite", "moon"] }
  room.send(ada, { _tag: "choose", index: 0 })
  return room
}

test("the lobby's avatars and rounds carry into the match", () => {
  const lobby = [[bo, { _tag: "avatar", avatar: 7 }], [ada, { _tag: "rounds", rounds: 4 }]] as const
  const { view } = testRoom(game, { players, lobby })
  expect(Object.values(view.players).map(({ avatar }) => avatar)).toEqual([0, 7, 2])
  expect(view.rounds).toBe(4)
  expect(() => testRoom(game, { players, lobby: [[bo, { _tag: "avatar", avatar: 0 }]] })).toThrow("Someone else")
  expect(() => testRoom(game, { players, lobby: [[bo, { _tag: "rounds", rounds: 1 }]] })).toThrow("first player")
})

test("only the first player can remove someone", () => {
  const room = drawing()
  expect(room.send(bo, { _tag: "remove", seat: cleo })).toBe("Only the first player can remove someone.")
  expect(room.send(ada, { _tag: "remove", seat: cleo })).toBeNull()
  expect(room.seats).toEqual([ada, bo])
})

test("only the drawer sees the word, even after a close guess and a right one", () => {
  const room = drawing()
  expect(room.send(bo, { _tag: "guess", text: "ice creams" })).toBe("So close!")
  expect(room.send(bo, { _tag: "guess", text: "Ice-Cream!" })).toBeNull()
  expect(room.privateView(ada).word).toBe("ice cream")
  expect(JSON.stringify([room.view, room.privateView(bo), room.privateView(cleo)])).not.toMatch(/cream/i)
  expect(room.view.clue).toBe("___ _____")
  room.tick(rules.drawSeconds * tickRate / 2)
  expect(room.view.clue.replace(/[_ ]/g, "")).toHaveLength(1)
})

test("only the drawer draws, and undo takes back a whole stroke", () => {
  const room = drawing()
  expect(room.send(bo, stroke)).toBe("It is not your turn to draw.")
  for (const continues of [false, false, true]) room.send(ada, { ...stroke, continues })
  expect(room.view.strokes.map(({ points }) => points.length)).toEqual([1, 2])
  room.send(ada, { _tag: "undo" })
  expect(room.view.strokes).toHaveLength(1)
})

test("an early guess earns more, and the turn ends when everyone has the word", () => {
  const room = drawing()
  room.send(bo, { _tag: "guess", text: "ice cream" })
  expect(room.send(bo, { _tag: "guess", text: "ice cream" })).toBe("You already know the word.")
  room.tick(rules.drawSeconds * tickRate / 2)
  room.send(cleo, { _tag: "guess", text: "ice cream" })
  expect(Object.values(room.view.players).map(({ score }) => score)).toEqual([300, 500, 300])
  expect(room.view).toMatchObject({ phase: "reveal", clue: "ice cream" })
})

test("a turn ends if its drawer leaves or stays away", () => {
  const [left, away] = [drawing(), drawing()]
  left.leave(ada)
  away.away(ada)
  away.tick(rules.absenceSeconds * tickRate + 1)
  expect([left.view.phase, away.view.phase]).toEqual(["reveal", "reveal"])
})

test("a late player gets a turn, and the match ends after the last one", () => {
  const room = drawing()
  const dev = room.join("Dev", { id: "dev", data: { wins: 3 } })
  const drawers = new Set<number | null>()
  for (const seat of room.seats) room.addBot(seat)
  while (!room.outcome.over) {
    drawers.add(room.view.drawer)
    room.tick(tickRate)
  }
  expect([...drawers]).toEqual([ada, bo, cleo, dev])
  expect(room.view.players[dev].wins).toBe(3)
})

test("thirty players get their own avatars, short rounds and a fair share for drawing", () => {
  const room = testRoom(game, { players: Array.from({ length: 30 }, (_, at) => `P${at}`), options: { rounds: 2 } })
  expect(new Set(Object.values(room.view.players).map(({ avatar }) => avatar)).size).toBe(30)
  const drawers: Array<number> = []
  room.tick()
  while (!room.outcome.over) {
    const drawer = room.view.drawer!
    drawers.push(drawer)
    room.send(drawer, { _tag: "choose", index: 0 })
    for (const seat of room.seats) room.send(seat, { _tag: "guess", text: room.state.word })
    expect(room.view.players[drawer].gained).toBeLessThanOrEqual(rules.drawerPointsMax)
    room.tick(rules.revealSeconds * tickRate)
  }
  expect(drawers).toEqual(room.seats.slice(0, 2 * rules.turnsPerRound))
})
