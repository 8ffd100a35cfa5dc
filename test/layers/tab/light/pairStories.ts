/** Mishaps of one tab or of the meeting server while everybody plays, for the tests and the mutants. */
import assert from "node:assert/strict"
import type { Play } from "../../../mutation/Mutant.ts"
import { type Classroom, inClassroom, type ledgerGame, type Setting, steplessGame } from "./Classroom.ts"

type Pupil = Classroom["pupils"][number]
type Mishap = (pupil: Pupil, c: Classroom) => () => void

export const mishaps = {
  "offline": ({ tab }) => {
    tab.loseNetwork(true)
    return () => tab.regainNetwork()
  },
  "blocked": (pupil) => pupil.block(),
  "frozen": (pupil) => {
    pupil.freeze()
    return () => pupil.thaw()
  },
  "at 25 kbit/s": ({ tab }) => {
    tab.narrow(25 / 8)
    return () => tab.narrow(Infinity)
  },
  "cut off from the others, but not from meet": (pupil, c) => c.cut([pupil]),
  "off the internet with one neighbour": (pupil, c) => {
    const two = [pupil, c.replicas.findLast((one) => one !== pupil)!]
    const ends = [c.cut(two), c.internet.leaveMeet(two.flatMap(({ tab }) => tab.homes))]
    return () => ends.forEach((end) => end())
  }
} satisfies Record<string, Mishap>

export const gather = async (c: Classroom, tabs: number) => {
  await c.join(tabs)
  await c.settle(Math.min(tabs, 3))
  await c.act()
  await c.world.sleep(2_000)
}

/** Everybody who can sends a move each half second. */
export const playFor = async (c: Classroom, ms: number) => {
  for (let passedMs = 0; passedMs < ms; passedMs += 500) {
    for (const pupil of c.awake) if (!pupil.isBlocked) pupil.act()
    await c.world.sleep(500)
  }
}

export interface Scenario {
  readonly tabs: number
  readonly mishap: keyof typeof mishaps
  /** 0 is the host, and the other replicas follow. */
  readonly victim: number
  readonly restartsMeet?: boolean
}

export const run = ({ mishap, restartsMeet, tabs, victim }: Scenario, more: Setting<typeof ledgerGame> = {}) =>
  inClassroom({ game: steplessGame, ...more }, async (c) => {
    await gather(c, tabs)
    const end = mishaps[mishap]([...new Set([c.host!, ...c.replicas, ...c.lights])][victim]!, c)
    if (restartsMeet) c.world.after(2_000, c.internet.stopMeet())
    await playFor(c, 8_000)
    end()
    await playFor(c, 3_000)
    await c.settle(undefined, 45_000)
    await c.act()
    await c.check()
    assert(!c.isAsking, "A player is still asked.")
  })

export const play: Play<Scenario> = (scenario, variation, trace) =>
  run(scenario, { seed: variation + 1, trace }).then(() => null, ({ message }: Error) => message)
