/** Stories about the inspector's controls, with a small game whose state lists all that its rules have heard. */
import { Schema } from "effect"
import assert from "node:assert/strict"
import type { Room } from "../../../src/browser/client/index.ts"
import { type AnyGame, type Draft, game, move, type PlayerContext } from "../../../src/entries/games.ts"
import type { Play } from "../../mutation/Mutant.ts"
import type { Definition } from "../../setup/definition.ts"
import { devStory } from "./devServer.ts"

const State = Schema.Struct({ log: Schema.Array(Schema.String), seats: Schema.Array(Schema.Int) })
export type State = Draft<typeof State.Type>

type NoteRule = (state: State, text: string, ctx: PlayerContext) => void

const note: NoteRule = (state, text, ctx) => {
  if (text === "no") return ctx.refuse("Not that.")
  if (text === "bug") throw new Error("planted")
  state.log.push(`${ctx.seat}${text}`)
  if (text === "$") ctx.emit("pay")
  if (text === "@") ctx.after(3_600_000, "due")
}

/** The game's `moves`, with this rule for `note`. */
export const noting = (rule = note, Text: Schema.Schema.AnyNoContext = Schema.String): Definition => ({
  moves: { note: move(Text, rule) }
})

/** A move as the inspector takes and shows it. */
export const sent = (arg: unknown) => ({ move: "note", arg })

export const notesWith = (changes: Definition = {}): AnyGame => {
  const definition: Definition = {
    name: "notes",
    tickRate: 10,
    players: { max: 3 },
    State,
    Input: Schema.String,
    Effect: Schema.String,
    Answer: Schema.Int,
    setup: () => ({ log: [], seats: [] }),
    join: (state: State, { seat }) => state.seats.push(seat),
    leave: (state: State, { seat }) => state.seats = state.seats.filter((one) => one !== seat),
    step: (state: State, inputs) => state.log.push(...inputs.map(({ input, seat }) => `${seat}${input}`)),
    ...noting(),
    onAnswer: (state: State, _, answer) => state.log.push(answer.ok ? `paid${answer.value}` : "unpaid"),
    ...changes.ordering !== "committed" && { timers: { due: (state: State) => state.log.push("due") } },
    View: State,
    view: ({ log, seats }: State) => ({ log, seats }),
    PrivateView: Schema.String,
    privateView: ({ seats }: State, seat) => seats.find((one) => one === seat)!.toFixed()
  }
  return game({ ...definition, ...changes } as never)
}

export const notes = notesWith()
export const committedNotes = notesWith({ ordering: "committed" })

const withField = (name: string, rule?: NoteRule): AnyGame =>
  notesWith({
    State: Schema.Struct({ ...State.fields, [name]: Schema.Int }),
    setup: () => ({ log: [], seats: [], [name]: 1 }),
    ...noting(rule)
  })

export const shows = (rooms: ReadonlyArray<Room>, log: string): void => {
  for (const shown of rooms.map(({ view }) => (view as State).log.join(" "))) {
    assert.equal(shown, log, `position: a page shows "${shown}" instead of "${log}"`)
  }
}

const sendAll = async (room: Room, texts: string): Promise<void> => {
  for (const text of texts) await room.moves.note!(text)
}

/** The handler answers with the number of its calls. */
export const counting = (calls = 0) => ({ onEffect: () => ++calls })

export const stories = {
  "pauses, steps, acts and skips to the deadline": (rules = notes) =>
    devStory(rules, null, async ({ control, inspect, running, world }) => {
      const ada = await running.join("Ada")
      await assert.rejects(control("skip"), /no deadline/)
      await sendAll(ada, "@a")
      const { current } = await control("pause")
      const { deadlineInMs } = (await inspect()).position
      ada.setInput("i")
      const refusal = await ada.moves.note!("b").then(() => "", String)
      await world.sleep(2_000)
      shows([ada], "1@ 1a")
      assert.match(refusal, /paused in the inspector/)
      await control("step", { by: -1, unit: "move" })
      await assert.rejects(control("act", { seat: 1, action: sent("no") }), /refused: Not that/)
      await assert.rejects(control("act", { seat: 1, action: sent("bug") }), /failed: moves.note.*planted/)
      await assert.rejects(control("act", { seat: 1, action: sent(7) }), /invalid: action/)
      await assert.rejects(control("act", { seat: 9, action: sent("a") }), /invalid: seat/)
      await assert.rejects(control("seek", { at: current + 1 }), /invalid: at/)
      await control("step")
      assert.deepEqual((await inspect()).changes[0], { path: ["state", "log", "1"], after: "1a" })
      await control("seek", { at: current })
      await control("step")
      assert.equal((await inspect()).position.deadlineInMs, deadlineInMs! - 100)
      await control("act", { seat: 1, action: sent("c") })
      await control("act", { seat: 1, input: "j" })
      await control("skip")
      shows([ada], "1@ 1a 1c 1j due")
      await control("play")
      await world.sleep(300)
      shows([ada], "1@ 1a 1c 1j due 1i")
      const { players, rules } = await control("measure")
      assert.equal(rules.find(({ rule }) => rule === "timers.due")?.calls, 1)
      assert.ok(players.every(({ bytes, bytesPerSecond }) => bytes > 0 && bytesPerSecond > 0))
    }),

  "rewinds past arrivals and departures": (rules = notes) =>
    devStory(rules, null, async ({ control, inspect, running, world }) => {
      const [ada, bo] = [await running.join("Ada"), await running.join("Bo")]
      await sendAll(bo, "ab")
      bo.leave()
      const cy = await running.join("Cy")
      await control("step", { by: -1, unit: "move" })
      const { problems, seats } = (await inspect()).position
      assert.deepEqual([problems, seats.map(({ isVacant }) => isVacant)], [[], [false, true, false]])
      assert.deepEqual([cy.seat, cy.privateView], [3, null])
      await control("play")
      const di = await running.join("Di")
      await di.moves.note!("c")
      assert.deepEqual(di.view, { log: ["2a", "2c"], seats: [1, 2, 3] })
      await assert.rejects(control("vacate", { seat: 1 }), /still connected/)
      ada.close()
      await world.sleep(500)
      await control("vacate", { seat: 1 })
      assert.equal((await running.join("Ed")).privateView, "1")
    }),

  "delivers no effect twice": (rules = notes) =>
    devStory(rules, counting(), async ({ control, inspect, running, world }) => {
      const ada = await running.join("Ada")
      await ada.moves.note!("$")
      await world.sleep(500)
      const { at } = (await inspect()).events.find(({ isMove }) => isMove)!
      for (let round = 0; round < 2; round++) {
        await control("seek", { at })
        shows([ada], "1$")
        await control("play")
        shows([ada], "1$ paid1")
      }
      await ada.moves.note!("$")
      await control("step", { by: -1, unit: "move" })
      await control("play")
      await ada.moves.note!("$")
      await world.sleep(500)
      shows([ada], "1$ paid1 1$ paid3")
    }),

  "drops the answer to an undone effect": () => {
    let answer = (_: number): void => {}
    return devStory(
      notes,
      { onEffect: () => new Promise((done) => answer = done) },
      async ({ control, running, world }) => {
        const ada = await running.join("Ada")
        await sendAll(ada, "a$")
        await control("step", { by: -1, unit: "move" })
        await control("play")
        answer(1)
        await world.sleep(500)
        shows([ada], "1a")
      }
    )
  },

  "keeps the pause and the past when every node is replaced": (rules = notes) =>
    devStory(rules, null, async ({ control, inspect, running, world }, edit) => {
      const ada = await running.join("Ada")
      await sendAll(ada, "abc")
      await control("step", { by: -1, unit: "move" })
      for (const node of [...running.nodes].reverse()) {
        running.kill(node)
        await running.settle()
        await running.start(node)
        await running.settle()
      }
      assert.equal((await inspect()).status, "paused")
      await control("step", { by: -1, unit: "move" })
      await control("play")
      await ada.moves.note!("d")
      await running.killHost()
      await world.sleep(1_000)
      assert.match(await edit(withField("round")), /Reran 2 moves/)
      shows([ada], "1a 1d")
    }),

  "reruns the moves up to the first that is refused": (rules = notes) =>
    devStory(rules, counting(), async ({ control, inspect, running, world }, edit) => {
      const [ada, bo] = [await running.join("Ada"), await running.join("Bo")]
      await assert.rejects(ada.moves.note!("no"))
      await ada.moves.note!("$")
      await world.sleep(500)
      await bo.moves.note!("x")
      await control("step", { by: -1, unit: "move" })
      await control("play")
      await sendAll(bo, "abc")
      const { file } = await control("save")
      assert.equal(await edit(notes), "")
      assert.match(await edit(withField("round", (state) => Reflect.get(state, "typo").x)), /Cannot rerun.*moves.note/)
      const strict = withField(
        "round",
        (state, text, ctx) => text === "b" ? ctx.refuse("No b.") : note(state, text.replace("no", "yes"), ctx)
      )
      const notice = await edit(strict)
      shows([ada, bo], "1$ paid1 2a")
      assert.match(notice, /Reran 2 of 4 moves.*No b/)
      await ada.moves.note!("$")
      await world.sleep(500)
      assert.match(await edit(withField("level")), /Reran 3 moves/)
      assert.deepEqual((await inspect()).position.state, {
        log: ["1$", "paid1", "2a", "1$", "paid2"],
        seats: [1, 2],
        level: 1
      })
      assert.match((await control("load", { file })).notice!, /Reran 4 moves/)
      shows([ada, bo], "1$ paid1 2a 2b 2c")
    }),

  "loads a saved position on new nodes, under edited rules": (rules = notes) =>
    devStory(rules, null, async ({ control, running }, edit) => {
      await (await running.join("Ada")).moves.note!("a")
      await (await running.join("Bo")).moves.note!("b")
      const { file } = await control("save")
      running.kill(...running.nodes)
      running.close("Ada", "Bo")
      await running.start("A")
      await edit(notesWith(noting((state, text, { seat }) => state.log.push(`${text}${seat}`))))
      await assert.rejects(control("load", { file: file.slice(9) }), /invalid: The file is not a recording/)
      await control("load", { file })
      await control("play")
      const bo = await running.join("Bo")
      await bo.moves.note!("c")
      shows([bo, await running.join("Ada")], "1a 2b c2")
    })
}

export type Scenario = keyof typeof stories

export const play: Play<Scenario> = (name) => stories[name]().then(() => null, (error: Error) => error.message)
