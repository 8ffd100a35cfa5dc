/** A developer makes the usual mistakes under the Vite plugin, and never loses the position. */
import { expect, onTestFinished, test } from "vitest"
import { connect } from "../../../dist/browser/client/index.js"
import { devProject, notes, rules, soon } from "./devProject.ts"

test("a room survives a throw, a typo, a new field and a restart, and each line is logged once", async () => {
  const logging = `moves: playing((state, word, { seat }) => {
    console.log("played", word)
    if (word === "bug") throw new Error("no bugs")
    say(state, word, seat)
  }),`
  const dev = await devProject({ "game.ts": rules(logging, "console.log('the rules schema')") })
  const [ada, bo] = [await dev.player(), await dev.player()]
  const rollbacks: Array<unknown> = []
  ada.onRollback((one) => rollbacks.push(one))
  await ada.moves.play("a")
  await expect(bo.moves.play("bug")).rejects.toThrow()
  await soon("the overlay", () => dev.sent.at(-1)?.type === "error")
  expect(dev.sent.at(-1)).toMatchObject({ err: { loc: { line: 14 } } })
  expect(dev.errors).toHaveLength(1)
  expect(dev.errors[0]).toMatch(
    /no bugs\nmoves\.play failed in room main.*\nMove: seat 2 sent .*'bug'[^]*14 \| +if \(word/
  )
  expect(dev.lines("the rules schema")).toHaveLength(1)

  expect(await dev.save(rules("(("))).toMatchObject({ type: "error" })
  await soon("the room to wait", () => ada.connection.status === "suspended")
  const field = `${logging} State: Schema.Struct({ words, round: Schema.Int }),`
  expect(await dev.save(rules(field))).toMatchObject({ err: { loc: { line: 11 } } })
  const complete = `${field} setup: () => ({ words: [], round: 1 }),`
  expect(await dev.save(rules(complete))).toMatchObject({ type: "full-reload" })
  await bo.moves.play("b")
  expect(dev.lines("Reran 1 move")).toHaveLength(1)

  await dev.save(rules(`${complete} tickRate: 20`))
  await soon("the new node", () => bo.connection.node === "node-2" && bo.connection.status === "connected")
  await bo.moves.play("c")
  await soon("the move", () => ada.view.words.length === 3)
  expect([ada.seat, ada.view, rollbacks]).toEqual([1, { words: ["1a", "2b", "2c"], round: 1 }, []])
  await soon("the last line", () => dev.lines("played c").length)
  expect(dev.lines("moves.play: played").map((line) => line.replace(/\d+/, "N"))).toEqual(
    ["a", "bug", "b", "c"].map((word) => `[hostless] room main, tick N, moves.play: played ${word}`)
  )
  expect(dev.errors).toHaveLength(3)
})

test("a script connects to the dev server's own address, and a single node logs no warning", async () => {
  const server = `import { defineServer } from "hostless/server"
    export default defineServer({ onEffect: () => {} })`
  const effect = "Effect: Schema.String,"
  const dev = await devProject({ "game.ts": rules(effect), "server.ts": server }, { server: "./server.ts" })
  const room = await connect({ game: notes, url: dev.url, timeoutMs: 60_000 })
  onTestFinished(() => room.close())
  await room.moves.play("a")
  await dev.save(rules(`${effect} tickRate: 20`))
  await soon("the new node", () => room.connection.node === "node-2" && room.connection.status === "connected")
  await room.moves.play("b")
  expect([...dev.said, ...dev.errors].filter((line) => /warn|error/i.test(line))).toEqual([])
})
