/** Stories about the inspector's controls, with a small game whose state lists all that its rules have heard. */
import { Schema } from "effect"
import assert from "node:assert/strict"
import type { Room } from "../../../src/browser/client/index.ts"
import { type AnyGame, define, emit, refuse, setDeadline } from "../../../src/entries/games.ts"
import type { Play } from "../../mutation/Mutant.ts"
import { devStory } from "./devServer.ts"

const State = Schema.Struct({ log: Schema.Array(Schema.String), seats: Schema.Array(Schema.Int) })
type State = typeof State.Type

export const noted = (state: State, line: string): State => ({ ...state, log: [...state.log, line] })

export const notes: AnyGame = define({
  name: "notes",
  version: 1,
  tickRate: 10,
  ordering: "tick",
  seats: { min: 1, max: 3 },
  State,
  View: State,
  PrivateView: Schema.String,
  Input: Schema.String,
  Action: Schema.String,
  Effect: Schema.String,
  Answer: Schema.Int,
  initial: () => ({ log: [], seats: [] }),
  join: (state, seat) => ({ ...state, seats: [...state.seats, seat] }),
  leave: (state, seat) => ({ ...state, seats: state.seats.filter((one) => one !== seat) }),
  step: (state, inputs) => inputs.reduce((now, { input, seat }) => noted(now, `${seat}${input}`), state),
  onAction: (state, action, seat) => {
    if (action === "no") return refuse("Not that.")
    if (action === "bug") throw new Error("planted")
    const next = noted(state, `${seat}${action}`)
    return action === "$" ? emit(next, "pay") : action === "@" ? setDeadline(next, 3_600_000) : next
  },
  onAnswer: (state, _, answer) => noted(state, answer.ok ? `paid${answer.value}` : "unpaid"),
  onDeadline: (state) => noted(state, "due"),
  view: ({ log, seats }) => ({ log, seats }),
  privateView: ({ seats }, seat) => seats.find((one) => one === seat)!.toFixed(),
  outcome: () => ({ standings: [], over: false, winner: null })
})

const { onDeadline: _, ...untimed } = notes
export const committedNotes: AnyGame = { ...untimed, ordering: "committed" }

const withField = (name: string, onAction = notes.onAction!): AnyGame => ({
  ...notes,
  State: Schema.Struct({ ...State.fields, [name]: Schema.Int }),
  initial: () => ({ log: [], seats: [], [name]: 1 }),
  onAction
})

export const shows = (rooms: ReadonlyArray<Room>, log: string): void => {
  for (const shown of rooms.map(({ view }) => (view as State).log.join(" "))) {
    assert.equal(shown, log, `position: a page shows "${shown}" instead of "${log}"`)
  }
}

const sendAll = async (room: Room, actions: string): Promise<void> => {
  for (const action of actions) await room.send(action)
}

/** The handler answers with the number of its calls. */
export const counting = (calls = 0) => ({ onEffect: () => ++calls })

export const stories = {
  "pauses, steps, acts and skips to the deadline": (game = notes) =>
    devStory(game, null, async ({ control, inspect, running, world }) => {
      const ada = await running.join("Ada")
      await assert.rejects(control("skip"), /no deadline/)
      await sendAll(ada, "@a")
      const { current } = await control("pause")
      const { deadlineInMs } = (await inspect()).position
      ada.setInput("i")
      const refusal = await ada.send("b").then(() => "", String)
      await world.sleep(2_000)
      shows([ada], "1@ 1a")
      assert.match(refusal, /paused in the inspector/)
      await control("step", { by: -1, unit: "move" })
      await assert.rejects(control("act", { seat: 1, action: "no" }), /refused: Not that/)
      await assert.rejects(control("act", { seat: 1, action: "bug" }), /failed: onAction.*planted/)
      await assert.rejects(control("act", { seat: 1, action: 7 }), /invalid: action/)
      await assert.rejects(control("act", { seat: 9, action: "a" }), /invalid: seat/)
      await assert.rejects(control("seek", { at: current + 1 }), /invalid: at/)
      await control("step")
      assert.deepEqual((await inspect()).changes[0], { path: ["state", "log", "1"], after: "1a" })
      await control("seek", { at: current })
      await control("step")
      assert.equal((await inspect()).position.deadlineInMs, deadlineInMs! - 100)
      await control("act", { seat: 1, action: "c" })
      await control("act", { seat: 1, input: "j" })
      await control("skip")
      shows([ada], "1@ 1a 1c 1j due")
      await control("play")
      await world.sleep(300)
      shows([ada], "1@ 1a 1c 1j due 1i")
      const { players, rules } = await control("measure")
      assert.equal(rules.find(({ rule }) => rule === "onDeadline")?.calls, 1)
      assert.ok(players.every(({ bytes, bytesPerSecond }) => bytes > 0 && bytesPerSecond > 0))
    }),

  "rewinds past arrivals and departures": (game = notes) =>
    devStory(game, null, async ({ control, inspect, running, world }) => {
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
      await di.send("c")
      assert.deepEqual(di.view, { log: ["2a", "2c"], seats: [1, 2, 3] })
      await assert.rejects(control("vacate", { seat: 1 }), /still connected/)
      ada.close()
      await world.sleep(500)
      await control("vacate", { seat: 1 })
      assert.equal((await running.join("Ed")).privateView, "1")
    }),

  "delivers no effect twice": (game = notes) =>
    devStory(game, counting(), async ({ control, inspect, running, world }) => {
      const ada = await running.join("Ada")
      await ada.send("$")
      await world.sleep(500)
      const { at } = (await inspect()).events.find(({ isMove }) => isMove)!
      for (let round = 0; round < 2; round++) {
        await control("seek", { at })
        shows([ada], "1$")
        await control("play")
        shows([ada], "1$ paid1")
      }
      await ada.send("$")
      await control("step", { by: -1, unit: "move" })
      await control("play")
      await ada.send("$")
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

  "keeps the pause and the past when every node is replaced": (game = notes) =>
    devStory(game, null, async ({ control, inspect, running, world }, edit) => {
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
      await ada.send("d")
      await running.killHost()
      await world.sleep(1_000)
      assert.match(await edit(withField("round")), /Reran 2 moves/)
      shows([ada], "1a 1d")
    }),

  "reruns the moves up to the first that is refused": (game = notes) =>
    devStory(game, counting(), async ({ control, inspect, running, world }, edit) => {
      const [ada, bo] = [await running.join("Ada"), await running.join("Bo")]
      await assert.rejects(ada.send("no"))
      await ada.send("$")
      await world.sleep(500)
      await bo.send("x")
      await control("step", { by: -1, unit: "move" })
      await control("play")
      await sendAll(bo, "abc")
      const { file } = await control("save")
      assert.equal(await edit(notes), "")
      assert.match(await edit(withField("round", (state) => state.typo.x)), /Cannot rerun.*onAction/)
      const strict = withField(
        "round",
        (state, action, seat) =>
          action === "b" ? refuse("No b.") : notes.onAction!(state, action.replace("no", "yes"), seat)
      )
      const notice = await edit(strict)
      shows([ada, bo], "1$ paid1 2a")
      assert.match(notice, /Reran 2 of 4 moves.*No b/)
      await ada.send("$")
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

  "loads a saved position on new nodes, under edited rules": (game = notes) =>
    devStory(game, null, async ({ control, running }, edit) => {
      await (await running.join("Ada")).send("a")
      await (await running.join("Bo")).send("b")
      const { file } = await control("save")
      running.kill(...running.nodes)
      running.close("Ada", "Bo")
      await running.start("A")
      await edit({ ...notes, onAction: (state, action, seat) => noted(state, `${action}${seat}`) })
      await assert.rejects(control("load", { file: file.slice(9) }), /invalid: The file is not a recording/)
      await control("load", { file })
      await control("play")
      const bo = await running.join("Bo")
      await bo.send("c")
      shows([bo, await running.join("Ada")], "1a 2b c2")
    })
}

export type Scenario = keyof typeof stories

export const play: Play<Scenario> = (name) => stories[name]().then(() => null, (error: Error) => error.message)
