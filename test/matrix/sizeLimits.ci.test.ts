/** Each size in the table of docs/reference.md works at its value. One more is refused at once, with a message that names the limit. */
import assert from "node:assert/strict"
import { readFileSync } from "node:fs"
import { it } from "vitest"
import { z } from "zod"
import { listIn } from "../../src/browser/client/listOwnRooms.ts"
import { game, move } from "../../src/entries/games.ts"
import { encodeBody } from "../../src/protocol/Frame.ts"
import { Thread } from "../layers/tab/evenings/World.ts"
import { staged } from "./players/stage.ts"

/** The text with which `wrap` gives a value of exactly this size. */
const textFor = (bytes, wrap = (text) => text) => {
  let text = "x".repeat(bytes - encodeBody(wrap(""), "msgpack").length)
  while (encodeBody(wrap(text), "msgpack").length > bytes) text = text.slice(1)
  assert.equal(encodeBody(wrap(text), "msgpack").length, bytes)
  return text
}
const asMove = (arg) => ({ move: "say", arg })
const asSaved = (note) => ({ note })

const Text = z.string()
const Lists = z.record(Text, z.array(Text))
const Notes = (members) =>
  game({
    State: z.object({ heard: z.int(), summary: z.int(), pages: z.array(Text) }),
    setup: () => ({ heard: 0, summary: 0, pages: [] }),
    view: ({ heard }) => ({ heard }),
    moves: {
      say: move(Text, (state, text) => void (state.heard = text.length)),
      announce: move(z.int(), (_, length, ctx) => ctx.announce("x".repeat(length))),
      emit: move(z.int(), (_, length, ctx) => ctx.emit("x".repeat(length))),
      end: move(z.int(), (_, length, ctx) => ctx.end({ winner: null, data: "x".repeat(length) })),
      summarise: move(z.int(), (state, length) => void (state.summary = length))
    },
    Event: Text,
    Effect: Text,
    Answer: Text,
    onAnswer: (state, _effect, { value }) => void (state.heard = value?.length ?? -1),
    Command: Text,
    onCommand: (state, text) => void (state.heard = text.length),
    AccountData: Text.nullable(),
    ...members
  })

const heard = ({ until }, page, length) => until(() => page.view.heard === length, 1_000)

const sending = async (stage, bytes) => {
  const page = await stage.open("Ada", { token: "ada" })
  const text = textFor(bytes, asMove)
  await page.moves.say(text)
  await heard(stage, page, text.length)
}

/** `use` resolves once a value of that size has arrived. */
const limits = {
  "A room's name": { use: ({ open }, length) => open("Ada", { token: "ada", room: "я".repeat(length) }) },
  "A move": { use: sending },
  "A move, with the largest `actionBytesMax`": { members: { actionBytesMax: 15_360 }, use: sending },
  "A room's or a player's options": {
    members: { Options: Lists, defaults: {}, PlayerOptions: Lists, playerDefaults: {} },
    use: async ({ open }, bytes) => {
      const lists = Object.fromEntries(
        ["a", "b", "c", "d", "e", "f", "g"].map((name) => [name, Array(32).fill("x".repeat(64))])
      )
      const withRest = (text) => ({ ...lists, h: [...Array(8).fill("x".repeat(64)), text] })
      const options = withRest(textFor(bytes, withRest))
      for (const where of [{ room: "table" }, { unlisted: true }, { quickMatch: true }]) {
        const page = await open(Object.keys(where)[0], { token: "ada", ...where, options, playerOptions: options })
        assert.deepEqual(page.options, options)
      }
    }
  },
  "An input": {
    members: { Input: Text, step: (state, inputs) => inputs.forEach(({ input }) => state.heard = input.length) },
    use: async (stage, bytes) => {
      const page = await stage.open("Ada", { token: "ada" })
      page.setInput(textFor(bytes))
      await heard(stage, page, textFor(bytes).length)
    }
  },
  "An event": {
    use: async (stage, bytes) => {
      const page = await stage.open("Ada", { token: "ada" })
      const events = []
      page.onEvent((event) => events.push(event))
      await page.moves.announce(textFor(bytes).length)
      await stage.until(() => events[0] === textFor(bytes), 1_000)
    }
  },
  "A result's `data`": {
    use: async (stage, bytes) => {
      const page = await stage.open("Ada", { token: "ada" })
      await page.moves.end(textFor(bytes).length)
      await stage.until(() => page.result?.data === textFor(bytes), 1_000)
    }
  },
  "A seat's `summary`": {
    members: { lifetime: { roomMs: 86_400_000 }, Summary: Text, summary: ({ summary }) => "x".repeat(summary) },
    use: async (stage, bytes) => {
      const page = await stage.open("Ada", { token: "ada", room: "table" })
      await page.moves.summarise(textFor(bytes).length)
      const [own] = await listIn({ ...stage.reader("Ada"), token: "ada" }, new Thread(stage.world).clock)
      assert.equal(own.summary, textFor(bytes))
    }
  },
  "An effect": {
    hooks: { onEffect: (effect) => effect.slice(0, 100) },
    use: async (stage, bytes) => {
      const page = await stage.open("Ada", { token: "ada" })
      await page.moves.emit(textFor(bytes).length)
      await heard(stage, page, 100)
    }
  },
  "An effect's answer": {
    hooks: { onEffect: (effect) => textFor(16_000 + effect.length) },
    use: async (stage, bytes) => {
      const page = await stage.open("Ada", { token: "ada" })
      await page.moves.emit(bytes - 16_000)
      await heard(stage, page, textFor(bytes).length)
    }
  },
  "A backend's command": {
    use: async (stage, bytes) => {
      const page = await stage.open("Ada", { token: "ada", room: "table" })
      await stage.running.backend().send("table", textFor(bytes), { key: "one" })
      await heard(stage, page, textFor(bytes).length)
    }
  },
  "A command's key": {
    use: async (stage, length) => {
      await stage.open("Ada", { token: "ada", room: "table" })
      await stage.running.backend().send("table", "hello", { key: "я".repeat(length) })
    }
  },
  "An account's `id`": { use: ({ open }, length) => open("Ada", { token: "я".repeat(length) }) },
  "An account's `data`": {
    hooks: { onAuth: ({ token }) => ({ id: "ada", data: token.toUpperCase() }) },
    use: ({ open }, bytes) => open("Ada", { token: textFor(bytes) })
  },
  "A player's saved data": {
    members: { Saved: z.object({ note: Text }), savedDefaults: { note: "" } },
    hooks: {
      onEffect: (effect, { players }) =>
        players.update("ADA", (saved) => void (saved.note = effect)).then(() => "saved")
    },
    use: async (stage, bytes) => {
      const page = await stage.open("Ada", { token: "ada" })
      await page.moves.emit(textFor(bytes, asSaved).length)
      await heard(stage, page, "saved".length)
    }
  }
}

const section = readFileSync("docs/reference.md", "utf8").split("### Size limits")[1].split("\n#")[0]
const rows = Array.from(
  section.matchAll(/^\| (.+?) +\| ([\d,]+) (?:bytes|characters) /gm),
  ([, name, value]) => [name, Number(value.replace(",", ""))]
)

it("covers the table", () => assert.deepEqual(rows.map(([name]) => name), Object.keys(limits)))

it.each(rows)("%s", async (name, limit) => {
  const { hooks, members, use } = limits[name]
  const options = {
    hooks: { onAuth: ({ token }) => ({ id: token.toUpperCase() }), onEffect: () => "", ...hooks },
    nodes: ["A", "gateway 1"]
  }
  await staged(Notes(members), (stage) => use(stage, limit), options)
  await staged(Notes(members), async (stage) => {
    const beganMs = stage.world.nowMs
    const error = await use(stage, limit + 1).then(() => assert.fail("it was accepted"), (thrown) => thrown)
    assert.ok(stage.world.nowMs - beganMs < 2_000)
    // The sender learns of its own mistake, and the operator of the rules' and the hooks'.
    const said = error.reason === "invalid" ? error.message : stage.logs.join()
    assert.match(said, new RegExp(`(?:limit is|1 to|at most) ${limit}\\b`))
  }, options)
})
