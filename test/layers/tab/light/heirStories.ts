/** Parties whose light clients have to continue the match, for the tests and the mutants. */
import assert from "node:assert/strict"
import type { Play } from "../../../mutation/Mutant.ts"
import { type Classroom, inClassroom, type ledgerGame, ledgerWith, restless, type Setting } from "./Classroom.ts"

type Pupils = Classroom["pupils"]
type Story = (c: Classroom) => Promise<void>

/** Everybody has acted, and has a checkpoint with those actions. */
export const gather = async (c: Classroom, count: number) => {
  await c.join(count)
  await c.settle(c.options.replicas as number)
  await c.act()
  await c.world.sleep(3_000)
  return { replicas: c.replicas, lights: c.lights }
}

export const crash = (pupils: Pupils) => pupils.forEach((pupil) => pupil.crash())
const reopen = (pupils: Pupils) => pupils.forEach((pupil) => pupil.reopen())
const epochOf = (c: Classroom) => c.host!.room!.connection.epoch!
const noticesOf = (pupils: Pupils) => pupils.map(({ rollbacks }) => rollbacks.length)

export const keepsEveryNote = async (c: Classroom) => {
  await c.settle(undefined, 45_000)
  await c.act()
  await c.world.sleep(1_000)
  assert.deepEqual(await c.check({ mayLose: true }), [], "Confirmed notes are lost.")
}

const awaits = async (c: Classroom, pupil: Pupils[number], absent: Pupils) => {
  const names = String(absent.map(({ name }) => name).sort())
  await c.until(`${pupil.name} waits for ${names}`, () => String(pupil.absence?.names.toSorted()) === names)
  assert(!pupil.isPlaying, `${pupil.name} plays while it waits.`)
}

/** The replicas die with over two seconds of ticks that no light client has, and the heir plays for only a moment. */
const abandon = async (c: Classroom) => {
  const { lights, replicas } = await gather(c, 2)
  await c.act()
  await c.world.sleep(2_900)
  crash(replicas)
  await c.choose()
  await c.settle()
  await c.act()
  crash(lights)
}

const fast = ledgerWith({ ...restless, tickRate: 60 })

export const stories = {
  "all replicas die at once": [{ replicas: 3 }, async (c) => {
    const { lights, replicas } = await gather(c, 6)
    await c.act(lights.slice(0, 1))
    await c.world.sleep(700)
    crash(replicas)
    await c.choose()
    await c.settle(undefined, 12_000)
    await c.settle(3)
    await keepsEveryNote(c)
    const notices = noticesOf(lights)
    reopen(replicas)
    await keepsEveryNote(c)
    assert.deepEqual(noticesOf(lights), notices, "The heirs were told of the replicas' loss.")
  }],
  "the replicas die with actions and a seat that no checkpoint has": [{ replicas: 1 }, async (c) => {
    const { lights, replicas } = await gather(c, 3)
    await c.act(replicas)
    const late = c.open()
    while (!late.isPlaying) await c.world.sleep(1)
    const note = lights[0]!.act()
    while (note.state === "pending") await c.world.sleep(1)
    crash(replicas)
    await c.choose()
    await c.settle()
    await c.act()
    await c.world.sleep(1_000)
    assert((await c.check({ mayLose: true })).includes(note), "The story has lost nothing.")
    assert.deepEqual(noticesOf(lights), [1, 1])
  }],
  "the replicas change hosts just before they die": [{ replicas: 2 }, async (c) => {
    const { lights, replicas } = await gather(c, 3)
    const heal = c.cut(lights)
    c.host!.crash()
    await c.until("the other replica hosts", () => c.host !== undefined)
    const epoch = epochOf(c)
    crash(replicas.filter(({ isAwake }) => isAwake))
    heal()
    await c.choose()
    await keepsEveryNote(c)
    assert(epochOf(c) > epoch, `Epoch ${epochOf(c)} is used twice.`)
  }],
  "light clients are promoted": [{ replicas: 2 }, async (c) => {
    await gather(c, 4)
    const epoch = epochOf(c)
    for (let round = 0; round < 2; round++) {
      c.replicas.find(({ isHost }) => !isHost)!.close()
      await c.settle(2)
      await c.act()
      await c.world.sleep(2_000)
    }
    await c.check()
    assert.equal(epochOf(c), epoch)
  }],
  "the light clients wait for the only replica": [{ replicas: 1 }, async (c) => {
    const { lights, replicas } = await gather(c, 2)
    await c.act()
    crash(replicas)
    await awaits(c, lights[0]!, replicas)
    reopen(replicas)
    await c.settle()
    await c.act()
    await c.check()
  }],
  "the last to leave was a light client": [{ replicas: 2 }, async (c) => {
    const { lights, replicas } = await gather(c, 3)
    crash(replicas)
    await c.choose()
    await keepsEveryNote(c)
    crash(lights)
    reopen(lights)
    await keepsEveryNote(c)
  }],
  "a light client continues without the others": [{ replicas: 1 }, async (c) => {
    const { lights, replicas } = await gather(c, 3)
    crash(c.pupils)
    reopen(lights)
    for (const pupil of lights) await awaits(c, pupil, replicas)
    await c.until("one of them is still light", () => c.lights.length === 1)
    c.lights[0]!.absence!.continueWithout()
    await keepsEveryNote(c)
  }],
  "a light client wakes after the others have played on and left": [{ replicas: 1 }, async (c) => {
    const { lights: [sleeper], replicas } = await gather(c, 2)
    sleeper!.freeze()
    await c.world.sleep(12_000)
    await c.act()
    crash(replicas)
    sleeper!.thaw()
    await awaits(c, sleeper!, replicas)
    reopen(replicas)
    await keepsEveryNote(c)
  }],
  "the replicas wake while their clients play on": [{ replicas: 3 }, async (c) => {
    const { replicas } = await gather(c, 5)
    for (const pupil of replicas) pupil.freeze()
    await c.choose()
    await keepsEveryNote(c)
    for (const pupil of replicas) pupil.thaw()
    await c.world.sleep(10_000)
    await keepsEveryNote(c)
  }],
  "a class closes within seconds and returns in any order": [{ replicas: 3 }, async (c) => {
    const chance = c.world.chance.stream("class")
    await gather(c, 7)
    for (const pupil of chance.shuffled(c.pupils)) {
      pupil.close()
      await c.world.sleep(chance.between(0, 1_500))
    }
    await c.world.sleep(120_000)
    for (const pupil of chance.shuffled(c.pupils)) {
      pupil.reopen()
      await c.world.sleep(chance.between(0, 4_000))
    }
    await keepsEveryNote(c)
  }],
  "an abandoned log returns with its heir": [{ replicas: 1, game: fast }, async (c) => {
    await abandon(c)
    reopen(c.pupils)
    await keepsEveryNote(c)
  }],
  "a split heals between equal numbers of replicas": [{ replicas: 2 }, async (c) => {
    const { lights } = await gather(c, 6)
    const few = [c.host!, lights[0]!]
    const heal = c.cut(few)
    await c.world.sleep(15_000)
    c.awake.find(({ absence }) => absence !== null)!.continueWithout()
    await c.until("both sides play", () => c.replicas.length === 4 && c.awake.every(({ isPlaying }) => isPlaying))
    // The smaller side gets the longer log.
    for (let round = 0; round < 30; round++) await c.act(few)
    await c.act()
    heal()
    await c.settle(undefined, 60_000)
    await c.world.sleep(2_000)
    const lost = await c.check({ mayLose: true })
    assert(lost.every((note) => few.some(({ notes }) => notes.includes(note))), "The larger side has lost.")
  }]
} satisfies Record<string, readonly [Setting<typeof ledgerGame>, Story]>

export type Scenario = keyof typeof stories

export const run = (scenario: Scenario, more: Setting<typeof ledgerGame> = {}) =>
  inClassroom({ ...stories[scenario][0], ...more }, stories[scenario][1])

export const play: Play<Scenario> = (scenario, variation, trace) =>
  run(scenario, { seed: variation + 1, trace }).then(() => null, ({ message }: Error) => message)
