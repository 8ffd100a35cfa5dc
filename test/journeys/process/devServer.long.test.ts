/** The dev server with several nodes, stuck code, a crash and a debugger. */
import { once } from "node:events"
import { expect, onTestFinished, test, vi } from "vitest"
import WebSocket from "ws"
import { devProject, rules, soon } from "./devProject.ts"
import { eventually } from "./nodes.ts"

type Project = Awaited<ReturnType<typeof devProject>>
type Player = Awaited<ReturnType<Project["player"]>>

const field = "State: Schema.Struct({ words, round: Schema.Int }), setup: () => ({ words: [], round: 1 }),"

const hooks = "export default { onError: () => {} }"

const isAt = (room: Player, node: string) =>
  soon(node, () => room.connection.node === node && room.connection.status === "connected")

const waits = (room: Player) => soon("the room to wait", () => room.connection.status === "suspended")

const plays = async (room: Player, word: string, words: ReadonlyArray<string>): Promise<void> => {
  await room.moves.play(word)
  await soon("the move", () => room.view.words.at(-1) === room.seat + word)
  expect(room.view.words).toEqual(words)
}

const call = async ({ url }: Project, name: string, body: object): Promise<string> => {
  const request = { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) }
  const response = await fetch(`${url}@hostless/inspector/api/${name}`, request)
  const text = await response.text()
  expect(response.status, text).toBe(200)
  return text
}

test("several nodes log once, rerun without effects, and take a later node", async () => {
  const members = (
    refused: string
  ) => `Effect: Schema.String, view: (s) => (console.log("seen", s.words.join() + "."), s),
    moves: playing((s, word, ctx) => (console.log("played", word), word === "${refused}" && ctx.refuse("No."), say(s, word, ctx.seat), ctx.emit(word))),`
  const dev = await devProject(
    {
      "game.ts": rules(members(""), "console.log('top level')"),
      "server.js": "export default { onEffect: () => void console.log('onEffect ran') }"
    },
    { nodes: 2, server: "server.js" }
  )
  const [ada, bo] = [await dev.player(), await dev.player(1)]
  await ada.moves.play("a")
  await bo.moves.play("b")
  await plays(ada, "c", ["1a", "2b", "1c"])
  await soon("the effects and the view", () => dev.lines("onEffect ran").length === 3 && dev.lines("1c.").length)
  await call(dev, "backend/inspect", { id: "main", at: 5 })
  expect(["top level", "seen 1a,2b,1c."].map((text) => dev.lines(text).length)).toEqual([1, 1])
  await dev.save(rules(members("c") + field))
  await dev.api.start()
  await dev.api.kill()
  await plays(bo, "d", ["1a", "2b", "2d"])
  await soon("the effect", () => dev.lines("onEffect ran").length >= 4)
  expect(["played", "onEffect ran", "Reran 2 of 3", "diverged"].map((text) => dev.lines(text).length)).toEqual([
    4,
    4,
    1,
    0
  ])
  expect([...dev.errors, ...dev.lines("Date.now")]).toEqual([])
})

test("stuck code keeps the position", async () => {
  const dev = await devProject({ "game.ts": rules() })
  const ada = await dev.player()
  await ada.moves.play("a")
  await dev.save(rules("moves: playing(() => { for (;;) console.log('again') })"))
  await expect(ada.moves.play("loop")).rejects.toThrow()
  await soon("the error", () => dev.errors.length)
  expect(dev.errors[0]).toMatch(/RuleTimeout[^]*seat 1 sent .*'loop'[^]*game.ts:12:/)
  expect(dev.lines("again")).toHaveLength(500)
  await dev.save(rules())
  await isAt(ada, "node-1")
  await plays(ada, "b", ["1a", "1b"])

  dev.write("game.ts", rules("", "Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100_000)"))
  await soon("the second node to be stuck too", () => dev.lines("node-2 is stuck").length)
  await dev.save(rules())
  await isAt(ada, "node-3")
  await plays(ada, "c", ["1a", "1b", "1c"])
})

test("seats, bots and the past survive a crash of the only node and a broken server file", async () => {
  const bot = "bot: () => null,"
  const dev = await devProject({ "game.ts": rules(bot), "server.js": hooks }, { bots: 1, server: "server.js" })
  const ada = await dev.player()
  await call(dev, "dev/bot", { id: "main" })
  await soon("the bots", () => ada.players.length === 3)
  const { seat } = ada
  await ada.moves.play("a")
  const rollbacks: Array<unknown> = []
  ada.onRollback((one) => rollbacks.push(one))
  const hasAbsence = async () => /"is(?:Vacant|Away)":true/.test(await call(dev, "backend/inspect", { id: "main" }))
  await call(dev, "local/crash", {})
  await isAt(ada, "node-2")
  await eventually("the bots' successors", async () => await hasAbsence() ? null : true)
  expect([ada.players.length, rollbacks]).toEqual([3, []])
  expect(await dev.save("export default missing", "server.js")).toMatchObject({ type: "error" })
  await dev.save(hooks, "server.js")
  await isAt(ada, "node-4")
  await dev.save(rules(bot + field))
  await plays(ada, "b", [`${seat}a`, `${seat}b`])
  expect([ada.players.length, dev.lines("cannot play")]).toEqual([3, []])
  await eventually("both bots", async () => await hasAbsence() ? null : true)
})

test("a room waits for a failing step, a failing rerun and a typo in the app", async () => {
  const dev = await devProject({ "game.ts": rules("", "missing()"), "main.js": "export {}" })
  expect(dev.errors[0]).toMatch(/missing is not defined[^]*game.ts:14:/)
  await dev.save(rules())
  const ada = await dev.player()
  await ada.moves.play("a")
  await dev.save(rules("step: (s) => s.no.such"))
  await soon("the error", () => /step failed[^]*game.ts:12:/.test(dev.errors.at(-1)!))
  await dev.save(rules(`${field}\nmoves: playing((s) => s.no.such)`))
  await soon("the error", () => /sent .*'a'[^]*game.ts:13:/.test(dev.errors.at(-1)!))
  await dev.save(rules(field))
  await plays(ada, "b", ["1a", "1b"])
  await fetch(`${dev.url}main.js`)
  await dev.save("export {(", "main.js")
  await waits(ada)
  await dev.save("export {}", "main.js")
  await isAt(ada, "node-2")
})

test("a committed game waits for a typo, and survives a new field and a restart", async () => {
  const committed =
    "ordering: 'committed', moves: playing((s, word, { seat }) => (console.log('played'), say(s, word, seat))),"
  const dev = await devProject({ "game.ts": rules(committed) })
  const ada = await dev.player()
  await ada.moves.play("a")
  await dev.save(rules("(("))
  await waits(ada)
  await dev.save(rules(committed))
  await isAt(ada, "node-1")
  await plays(ada, "b", ["1a", "1b"])
  await dev.save(rules(committed + field))
  await plays(ada, "c", ["1a", "1b", "1c"])
  await dev.save(rules(`${committed + field} tickRate: 20`))
  await call(dev, "local/crash", {})
  await isAt(ada, "node-3")
  await plays(ada, "d", ["1a", "1b", "1c", "1d"])
  expect([ada.view.round, dev.lines("played").length, dev.errors.length]).toEqual([1, 4, 1])
})

test("a debugger stops in a saved rule for longer than a rule may take", async () => {
  vi.stubEnv("HOSTLESS_DEBUG", "1")
  onTestFinished(() => void vi.unstubAllEnvs())
  const dev = await devProject({ "game.ts": rules() })
  const ada = await dev.player()
  const socket = new WebSocket(/ws:\S+/.exec(dev.lines("Debugger listening")[0]!)![0])
  let heard = ""
  await once(socket.on("message", (data) => heard += data).on("error", () => {}), "open")
  const send = (method: string, params = {}): void => socket.send(JSON.stringify({ id: 1, method, params }))
  send("Debugger.enable")
  await soon("the debugger", () => heard.includes("debuggerId"))
  await dev.save(rules("moves: playing((s, word, { seat }) => { debugger; say(s, word, seat) })"))
  const move = plays(ada, "a", ["1a"])
  await soon("the breakpoint", () => heard.includes("Debugger.paused") && dev.lines("at a breakpoint").length)
  send("Debugger.evaluateOnCallFrame", {
    callFrameId: /"callFrameId":"(.*?)"/.exec(heard)![1],
    expression: "seat + word"
  })
  await soon("the value", () => heard.includes("\"value\":\"1a\""))
  send("Debugger.resume")
  await move
  expect([heard.split("Debugger.paused").length - 1, dev.errors]).toEqual([1, []])
})

test("a match continues after a typo whose fix needs a restart, and logs the inspector's moves", async () => {
  const logging = `(s, word, { seat }) => (console.log("played", word), say(s, word, seat))`
  const match = `moves: playing(${logging}), players: { min: 2, max: 2 },`
  const dev = await devProject({ "game.ts": rules(match) })
  const [ada, bo] = [await dev.player(), await dev.player()]
  const isPlaying = () => soon("the match", () => bo.match?.stage === "playing")
  for (const room of [ada, bo]) room.setReady(true)
  await isPlaying()
  await call(dev, "dev/act", { id: "main", seat: 1, action: { move: "play", arg: "a" } })
  await call(dev, "dev/step", { id: "main", by: -1, unit: "move" })
  await call(dev, "dev/step", { id: "main", by: 1, unit: "move" })
  await call(dev, "dev/play", { id: "main" })
  await dev.save(rules("(("))
  await waits(ada)
  await dev.save(rules(`${match + field} moves: playing(${logging}, Schema.NonEmptyString)`))
  await isAt(bo, "node-2")
  await isPlaying()
  await plays(bo, "b", ["1a", "2b"])
  expect([dev.lines("played a").length, dev.errors.length]).toEqual([1, 1])
})
