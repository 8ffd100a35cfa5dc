import { Effect, Schema } from "effect"
import { assert, it } from "vitest"
import { put } from "../../../../src/layers/tab/Store.ts"
import type { Checkpoint } from "../../../../src/protocol/Checkpoint.ts"
import { slow } from "../../../setup/slow.ts"
import { type Classroom, inClassroom, Ledger, ledgerWith, steplessGame } from "./Classroom.ts"
import { crash, gather, keepsEveryNote, run, type Scenario, stories } from "./heirStories.ts"

for (const scenario of Object.keys(stories) as Array<Scenario>) {
  const test = stories[scenario][0].replicas === 1 ? it : slow(it)
  test(scenario, () => run(scenario), 120_000)
  slow(it)(`${scenario}, in a game without ticks`, () => run(scenario, { game: steplessGame, seed: 2 }), 120_000)
}

type Pupil = Classroom["pupils"][number]

const key = "checkpoint/ledger/1"
const storeOf = ({ browser, tab }: Pupil) => browser.databases.get(tab.slot!)!
const entryOf = (pupil: Pupil, name = key) => Effect.runSync(storeOf(pupil).read(name))[0]?.[1] as Checkpoint

/** Closes a light client, and changes its stored checkpoint. */
const alter = async (c: Classroom, change: (stored: Checkpoint) => object) => {
  const pupil = (await gather(c, 2)).lights[0]!
  pupil.crash()
  const altered = change(entryOf(pupil))
  Effect.runSync(storeOf(pupil).write([put(key, altered)], true))
  return { pupil, altered }
}
const damage = (stored: Checkpoint) => ({ ...stored, body: stored.body.with(99, stored.body[99]! ^ 1) })

it.each([
  ["damaged", damage, /copy of the match is damaged/],
  ["too new", () => ({ format: 2 }), /has format 2.*Upgrade hostless/]
])(
  "reports a checkpoint that is %s, and leaves it untouched",
  (_what, change, message) =>
    inClassroom({ replicas: 1 }, async (c) => {
      const { altered, pupil } = await alter(c, change)
      crash(c.awake)
      pupil.reopen()
      await c.until("the tab stops", () => pupil.error !== null)
      assert.match(pupil.error!.message, message)
      assert.deepEqual<object>(entryOf(pupil), altered)
    })
)

it("replaces a damaged checkpoint from a replica", () =>
  inClassroom({ replicas: 1 }, async (c) => {
    const { altered, pupil } = await alter(c, damage)
    pupil.reopen()
    await keepsEveryNote(c)
    assert.deepEqual<object>(entryOf(pupil, "checkpoint-aside"), altered)
    crash(c.replicas)
    await c.choose()
    await keepsEveryNote(c)
  }))

/** The founder leaves a locked game, its friend plays on and leaves too, and the founder returns twice. */
const returnWithDamagedList = async (c: Classroom) => {
  const [founder, friend] = (await gather(c, 2)).replicas as [Pupil, Pupil]
  void founder.room!.request("api/members/lock", { method: "POST" })
  await c.world.sleep(1_000)
  founder.close()
  await keepsEveryNote(c)
  friend.close()
  Effect.runSync(storeOf(founder).write([put("present", ["not an id"])], true))
  for (const visit of ["first", "second"]) {
    founder.reopen()
    await c.until(`the ${visit} visit has an outcome`, () => founder.isPlaying || founder.absence !== null)
    assert.deepEqual(founder.absence?.names, [null, friend.name])
  }
  return { founder, friend }
}

it("waits for the others if its list of them is damaged", () =>
  inClassroom({ replicas: 2 }, async (c) => {
    const { founder, friend } = await returnWithDamagedList(c)
    friend.reopen()
    await keepsEveryNote(c)
    friend.close()
    await keepsEveryNote(c)
    founder.reopen()
    await c.until("the last to leave waits for the other player", () => founder.absence !== null)
    friend.reopen()
    await keepsEveryNote(c)
  }))

slow(it)(
  "continues alone on request if its list of the others is damaged",
  () =>
    inClassroom({ replicas: 2 }, async (c) => {
      const { founder } = await returnWithDamagedList(c)
      founder.absence!.continueWithout()
      await c.settle()
      await c.act()
    })
)

it("sends no checkpoint while nothing changes, and offers the match on the start screen", () =>
  inClassroom({ replicas: 1, game: steplessGame }, async (c) => {
    const pupil = (await gather(c, 2)).lights[0]!
    await c.world.sleep(10_000)
    const before = entryOf(pupil)
    await c.world.sleep(30_000)
    assert(before !== undefined && entryOf(pupil) === before)
    crash(c.replicas)
    await c.choose()
    await c.check()
    assert.isNotNull(pupil.browser.local.getItem(`${pupil.tab.slot}:match`))
  }))

slow(it)("continues a state that takes many messages", () => {
  const State = Schema.Struct({ notes: Schema.Array(Schema.Int), map: Schema.String })
  const game = ledgerWith({
    State,
    setup: () => ({ notes: [], map: "x".repeat(300_000) }),
    View: Ledger,
    view: ({ notes }: Ledger) => ({ notes })
  })
  return inClassroom({ replicas: 1, game }, async (c) => {
    const { lights, replicas } = await gather(c, 3)
    await c.world.sleep(1_000)
    assert.isAbove(entryOf(lights[0]!).bytes, 300_000)
    crash(replicas)
    await c.choose()
    await keepsEveryNote(c)
  })
})
