import { testRoom } from "hostless/testkit"
import { expect, test } from "vitest"
import game from "./game.ts"
import { rules, tickRate } from "./settings.ts"

const [ada, bo, cleo] = [1, 2, 3]
const players = ["Ada", "Bo", "Cleo"]
const stroke = { ink: 0, pen: 1, points: [{ x: 1, y: 2 }], continues: false }

/** Ada is drawing "ice cream". */
const drawing = () => {
  const room = testRoom(game, { players, options: { rounds: 1 } })
  room.tick()
  room.state.choices = ["ice cream", "kite", "moon"]
  room.moves(ada).choose(0)
  return room
}

test("the lobby's avatars and rounds carry into the match", () => {
  const room = testRoom(game, { players, start: false })
  expect(room.moves(bo).avatar(0)).toBe("Someone else has that one.")
  expect(room.moves(bo).rounds(1)).toBe("Only the first player can set the rounds.")
  room.moves(bo).avatar(7)
  room.moves(ada).rounds(4)
  room.start()
  expect(Object.values(room.view.players).map(({ avatar }) => avatar)).toEqual([0, 7, 2])
  expect(room.options.rounds).toBe(4)
})

test("the first player can start before everyone is ready", () => {
  const room = testRoom(game, { players, start: false })
  expect(room.moves(ada).start()).toBe("At least 2 players must be ready.")
  room.ready(bo)
  expect(room.moves(bo).start()).toBe("Only the first player can start the game.")
  expect(room.moves(ada).start()).toBeNull()
  expect(room.stage).toBe("playing")
  expect(room.moves(cleo).guess("kite")).toBe("There is nothing to guess right now.")
})

test("only the first player can remove someone", () => {
  const room = drawing()
  expect(room.moves(bo).remove(cleo)).toBe("Only the first player can remove someone.")
  expect(room.moves(ada).remove(cleo)).toBeNull()
  expect(room.seats).toEqual([ada, bo])
})

test("only the drawer sees the word, even after a close guess and a right one", () => {
  const room = drawing()
  expect(room.moves(bo).guess("ice creams")).toBe("So close!")
  expect(room.moves(bo).guess("Ice-Cream!")).toBeNull()
  expect(room.privateView(ada).word).toBe("ice cream")
  expect(JSON.stringify([room.view, room.privateView(bo), room.privateView(cleo)])).not.toMatch(/cream/i)
  expect(room.view.clue).toBe("___ _____")
  room.tick(rules.seconds.drawing * tickRate / 2)
  expect(room.view.clue.replace(/[_ ]/g, "")).toHaveLength(1)
  room.tick(rules.seconds.drawing * tickRate / 4 + 1)
  expect(room.view.clue.replace(/[_ ]/g, "")).toHaveLength(2)
})

test("only the drawer draws, and undo takes back a whole stroke", () => {
  const room = drawing()
  expect(room.moves(bo).draw(stroke)).toBe("It is not your turn.")
  for (const continues of [false, false, true]) room.moves(ada).draw({ ...stroke, continues })
  expect(room.view.strokes.map(({ points }) => points.length)).toEqual([1, 2])
  room.moves(ada).undo()
  expect(room.view.strokes).toHaveLength(1)
})

test("an early guess earns more, and the turn ends when everyone has the word", () => {
  const room = drawing()
  room.moves(bo).guess("ice cream")
  expect(room.moves(bo).guess("ice cream")).toBe("You already know the word.")
  room.tick(rules.seconds.drawing * tickRate / 2)
  room.moves(cleo).guess("ice cream")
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

test("a turn ends if its last guesser leaves or stays away", () => {
  const [left, away, back] = [drawing(), drawing(), drawing()]
  for (const room of [left, away, back]) room.moves(bo).guess("ice cream")
  left.leave(cleo)
  for (const room of [away, back]) room.away(cleo)
  back.back(cleo)
  for (const room of [away, back]) room.tick(rules.absenceSeconds * tickRate + 1)
  expect([left, away, back].map(({ view }) => view.phase)).toEqual(["reveal", "reveal", "drawing"])
})

test("the game waits while everyone is away", () => {
  const room = drawing()
  for (const seat of room.seats) room.away(seat)
  room.tick(60 * tickRate)
  expect(room.view.phase).toBe("waiting")
  room.back(cleo)
  room.tick()
  expect(room.view).toMatchObject({ phase: "choosing", drawer: cleo })
})

test("a late player gets a turn, and the match ends after the last one", () => {
  const room = drawing()
  const dev = room.join("Dev", { id: "dev", saved: { games: 5, wins: 3, points: 0 } })
  const drawers = new Set<number | null>()
  for (const seat of room.seats) room.addBot(seat)
  while (room.result === null) {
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
  while (room.result === null) {
    const drawer = room.view.drawer!
    drawers.push(drawer)
    room.moves(drawer).choose(0)
    for (const seat of room.seats) room.moves(seat).guess(room.state.word)
    expect(room.view.players[drawer].gained).toBeLessThanOrEqual(rules.drawerPointsMax)
    room.tick(rules.seconds.reveal * tickRate)
  }
  expect(drawers).toEqual(room.seats.slice(0, 2 * rules.turnsPerRound))
})

test("a match counts for everybody, and the next one shows their wins", () => {
  const room = testRoom(game, { players, options: { rounds: 1 }, savedData: [{ games: 3, wins: 2, points: 0 }] })
  room.state.players[bo].score = 100
  room.sleep(3_600_000)
  expect(room.saved(bo)).toEqual({ games: 1, wins: 1, points: 100 })
  expect(room.leaderboard("wins")).toEqual([{ name: "Ada", score: 2 }, { name: "Bo", score: 1 }])
  room.start()
  expect(room.view.players[bo].wins).toBe(1)
})
