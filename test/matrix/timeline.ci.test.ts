/** The node's side of the inspector, behind real clients. */
import { Schema } from "effect"
import assert from "node:assert/strict"
import { describe, it } from "vitest"
import type { Room } from "../../src/browser/client/index.ts"
import { template } from "../setup/templates.ts"
import { inModes } from "./inModes.ts"
import { devStory, Inspector } from "./timeline/devServer.ts"
import {
  committedNotes,
  counting,
  notes,
  notesWith,
  noting,
  sent,
  shows,
  type State,
  stories
} from "./timeline/stories.ts"
import { story } from "./ways.ts"

const cards = await template("cards")
const duel = await template("duel")

describe("a dev server", () => {
  for (const [name, tell] of Object.entries(stories)) it(name, () => tell())

  it("shows a suspended room without filling the log", () =>
    devStory(notes, null, async ({ inspect, running, world }, edit, logs) => {
      await running.join("Ada")
      await edit(notesWith({ step: () => assert.fail("planted") }))
      await world.sleep(1_000)
      const { failure, status } = await inspect()
      assert.deepEqual([status, failure?.rule], ["suspended", "step"])
      assert.doesNotMatch(logs.join(), /backend call/)
    }))

  it("sees a fix in an earlier rule than the one that fails", async () => {
    const trapped = noting((state, text, { seat }) =>
      text === "b" && state.log.includes("trap") ? assert.fail("planted") : state.log.push(`${seat}${text}`)
    )
    const broken = notesWith({ ...trapped, leave: (state: State) => state.log.push("trap") })
    let file = ""
    await devStory(broken, null, async ({ running }) => {
      const ada = await running.join("Ada")
      await (await running.join("Bo")).leave()
      await ada.moves.note!("a")
      await assert.rejects(ada.moves.note!("b"))
      const { key } = (await running.backend().recordings()).recordings[0]!
      file = await running.backend().recording("table", { key })
    })
    await devStory(broken, null, async ({ control, inspect }, edit) => {
      await control("load", { file })
      assert.match((await inspect()).failure!.local!.message, /planted/)
      await edit(notesWith({ ...trapped, leave: undefined }))
      assert.equal((await inspect()).failure!.local, null)
      await control("step")
      assert.deepEqual((await inspect()).position.view, { log: ["1a", "1b"], seats: [1, 2] })
    })
  })

  it("reruns a whole recording, and names the earlier move at which the present rules fail", async () => {
    const failingAt = (...texts: ReadonlyArray<string>) =>
      notesWith(
        noting((state, text, { seat }) =>
          texts.includes(text) ? assert.fail(`planted ${text}`) : state.log.push(`${seat}${text}`)
        )
      )
    let file = ""
    await devStory(failingAt("c"), null, async ({ running }) => {
      const ada = await running.join("Ada")
      await ada.moves.note!("a")
      await (await running.join("Bo")).moves.note!("b")
      await assert.rejects(ada.moves.note!("c"))
      const { key } = (await running.backend().recordings()).recordings[0]!
      file = await running.backend().recording("table", { key })
    })
    await devStory(failingAt("a", "c"), null, async ({ control, inspect }, edit) => {
      const blamed = async () => {
        const { message, local } = (await inspect()).failure!
        assert.match(message, /planted c/)
        return local && `${/planted (.)/.exec(local.message)![1]} by ${local.event!.seat}`
      }
      await control("load", { file })
      assert.equal(await blamed(), "a by 1")
      await edit(failingAt("c"))
      assert.equal(await blamed(), "c by 1")
      await edit(failingAt("b"))
      assert.equal(await blamed(), "b by 2")
      await edit(failingAt())
      assert.equal(await blamed(), null)
      await control("seek", { at: (await inspect()).last })
      await control("step")
      const { file: position } = await control("save")
      assert.deepEqual(((await inspect()).position.view as State).log, ["1a", "2b", "1c"])
      await control("load", { file: position })
      assert.equal((await inspect()).failure, null)
    })
  })

  it("warns of a file's actions that no longer fit", async () => {
    let file = ""
    await devStory(notes, null, async ({ running }) => {
      const ada = await running.join("Ada")
      for (const action of "ab") await ada.moves.note!(action)
      await assert.rejects(ada.moves.note!("bug"))
      const { key } = (await running.backend().recordings()).recordings[0]!
      file = await running.backend().recording("table", { key })
    })
    await devStory(notesWith(noting(undefined, Schema.Literal("b"))), null, async ({ control, inspect }) => {
      assert.match((await control("load", { file })).notice!, /refuses 2 of the file's actions/)
      assert.match((await inspect()).failure!.event!.refusals.join(), /Action schema/)
    })
  })

  it("rewinds five moves of cards for three players, who play on differently", () =>
    devStory(cards, null, async ({ control, running, world }) => {
      const rooms: Array<Room<typeof cards>> = []
      for (const name of ["Ada", "Bo", "Cy"]) rooms.push(await running.join(name) as never)
      for (const room of rooms) {
        room.onRollback(() => world.log("story: rollback"))
        room.setReady()
      }
      await world.sleep(4_000)
      const hands = () => rooms.map(({ privateView }) => privateView!.hand)
      const onTurn = () => rooms.find(({ turn }) => turn?.mine)!
      const seen = []
      for (let move = 0; move < 7; move++) {
        seen.push(hands())
        await onTurn().moves.draw!()
        await world.sleep(200)
      }
      await control("step", { by: -5, unit: "move" })
      assert.deepEqual(hands(), seen[2])
      await control("play")
      await onTurn().moves.claim!({ card: onTurn().privateView!.hand[0]!, suit: "♠" })
      await world.sleep(200)
      for (const { view } of rooms) assert.deepEqual([view.top, view.log.length], ["8♠", 3])
      assert.notEqual((await control("measure")).players.length, 0)
    }))

  it("rewinds duel against a bot, and predicts nothing while it is paused", () =>
    devStory(duel, null, async ({ control, inspect, running, world }) => {
      const ada = await running.join("Ada") as unknown as Room<typeof duel>
      await control("bot")
      await assert.rejects(control("bot"), /Cannot add a bot/)
      ada.setReady()
      while (ada.view?.phase !== "fight") await world.sleep(200)
      const walk = async (move: -1 | 1): Promise<number> => {
        ada.setInput({ move, jump: false, block: false, quick: false, heavy: false })
        for (let frame = 0; frame < 20; frame++) await world.sleep(16).then(ada.frame)
        return ada.frame().view.fighters[1]!.x
      }
      await walk(1)
      const { at, position } = await inspect()
      await walk(1)
      await control("seek", { at })
      const x = await walk(-1)
      assert.deepEqual([ada.view, ada.frame().view], [position.view, position.view])
      await control("play")
      assert.ok(ada.view.fighters[1]!.x < x)
      assert.ok(await walk(-1) < x && ada.frame().view.tick > ada.view.tick)

      const { file } = await control("save")
      running.close("Ada")
      running.kill(...running.nodes)
      await running.start("A")
      await running.settle()
      await control("load", { file })
      await control("play")
      await world.sleep(2_000)
      assert.deepEqual((await inspect()).position.seats.map(({ isVacant }) => isVacant), [true, false])
    }))
})

describe("a dev server of a committed game", () => {
  for (const [name, tell] of Object.entries(stories)) {
    if (!/deadline|undone/.test(name)) it(name, () => tell(committedNotes))
  }
})

inModes(describe)(["peers", "runners", "committed"] as const)("a failure on %s", (way) => {
  it("is inspected there, and opened, fixed and played on at a dev server", async () => {
    let file = ""
    const game = way === "committed" ? committedNotes : notes
    const hooks = {
      onAuth: ({ token }: { token: string | null }) => ({ id: token! }),
      onEffect: () => new Promise(() => {})
    }
    await story(way, game, hooks, async (running, world, logs) => {
      const { control, inspect } = new Inspector(running, world)
      const [first, bo, cy] = [await running.join("Ada"), await running.join("Bo"), await running.join("Cy")]
      first.leave()
      await bo.moves.note!("a")
      await cy.moves.note!("$")
      await assert.rejects(bo.moves.note!("bug"))
      await world.sleep(1_500)
      const { events, position, readOnly } = await inspect()
      assert.deepEqual([position.view, position.effects.length], [bo.view, 1])
      assert.match(logs.join(), /backend call.*call=recording/)
      assert.match(readOnly!, /live room/)
      const earlier = await inspect({ at: events.find(({ isMove }) => isMove)!.at })
      assert.deepEqual(earlier.changes[0], { path: ["state", "log", "0"], after: "2a" })
      await assert.rejects(control("pause"), /unsupported: A live room/)
      await assert.rejects(inspect({ id: "nowhere" }), /not-found/)
      const { key } = (await running.backend().recordings()).recordings[0]!
      assert.deepEqual((await inspect({ recording: key })).failure?.event?.detail, [sent("bug")])
      file = await running.backend().recording("table", { key })
    }, { limitMs: 60_000 })

    await devStory(game, counting(), async ({ control, inspect, running, world }, edit) => {
      const di = await running.join("Di")
      assert.equal((await control("load", { file })).notice, undefined)
      const ed = await running.join("Ed")
      assert.deepEqual([di, ed].map(({ privateView, seat }) => [seat, privateView]), [[2, "2"], [3, "3"]])
      assert.match((await inspect()).failure!.local!.stack, /at .*note\b/)
      await assert.rejects(control("step"), /planted/)
      await edit(notesWith(noting((state, text, { seat }) => state.log.push(`${seat}${text}`))))
      assert.equal((await inspect()).failure!.local, null)
      await control("step")
      await control("play")
      await di.moves.note!("b")
      di.setInput("i")
      await world.sleep(500)
      shows([di, ed], "2a 3$ 2bug unpaid 2b 2i")
    })
  })
})
