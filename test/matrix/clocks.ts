/** Stories in which a wrong clock expires a room. */
import { deepStrictEqual } from "node:assert"
import type { Play } from "../mutation/Mutant.ts"
import type { Definition } from "../setup/definition.ts"
import { rulesFor, type State, type View } from "./ledger/game.ts"
import { modes, type Way } from "./modes.ts"
import { audited, type Stage, story } from "./ways.ts"

const dayMs = 86_400_000
const lasting: Definition = { lifetime: { roomMs: 30 * dayMs } }
const [expired, restored] = [/no player came|room expired/, /room restored/]

const check = (what: string, actual: unknown, expected: unknown): void =>
  deepStrictEqual(actual, expected, `${what}: got ${JSON.stringify(actual)}`)

const stepsOf = ({ logs, running, world }: Pick<Stage, "logs" | "running" | "world">) => {
  const until = async (what: string, holds: () => boolean | Promise<boolean>): Promise<void> => {
    for (const endMs = world.nowMs + 20_000; !await holds(); await world.sleep(250)) {
      if (world.nowMs > endMs) throw new Error(`stuck: ${what}`)
    }
  }
  const logged = (line: RegExp, from = logs.length) =>
    until(line.source, () => logs.slice(from).some((one) => line.test(one)))
  const setClocks = (days: number): void => [..."ABCD"].forEach((node) => world.aheadMs.set(node, days * dayMs))
  return {
    logged,
    setClocks,
    asleep: () => {
      running.close(...running.players)
      return until("sleep", async () => !await running.isAwake())
    },
    expire: (days = 31) => {
      setClocks(days)
      return logged(expired)
    },
    correct: () => {
      setClocks(0)
      return logged(restored)
    },
    reboot: async (): Promise<void> => {
      const all = running.nodes
      running.kill(...all)
      await running.start(...all)
      await running.settle()
    }
  }
}

type Steps = ReturnType<typeof stepsOf>

/** Ada and Bo have played before the story. Afterwards, Bo must have his seat, and the ledger every move. */
const played = (tell: (stage: Stage & Steps) => Promise<void>, rules = lasting, room = "table") => (way: Way) =>
  audited(way, async (stage) => {
    const { ledger, running } = stage
    for (const player of ["Ada", "Bo"]) await running.join(player, { room })
    await ledger.play()
    await tell({ ...stage, ...stepsOf(stage) })
    check("seat", (await running.join("Bo")).seat, 2)
  }, { rules, players: [], limitMs: 200_000 })

const typo = (state: State): void => {
  if (state.moves.length > 2) throw new Error("a typo")
}

/** Ada has made the move "first" before the story, and her room has expired. Leaving emits an effect. */
const visited = (tell: (steps: Steps, visit: (move?: string) => Promise<unknown>) => Promise<void>) => (way: Way) => {
  const keys: Array<string> = []
  const game = rulesFor(modes[way], { ...lasting, leave: (_, ctx) => ctx.emit("left") })
  return story(way, game, { onEffect: (_, { key }) => void keys.push(key) }, async (running, world, logs) => {
    const steps = stepsOf({ running, world, logs })
    const visit = async (move?: string) => {
      const room = await running.join("Ada")
      if (move !== undefined) await room.moves.play!({ move })
      await world.sleep(500)
      const { moves } = room.view as View
      await steps.asleep()
      return moves
    }
    await visit("first")
    await steps.expire()
    await world.sleep(1_000)
    await tell(steps, visit)
    check("keys", keys, [...new Set(keys)])
  })
}

export const stories = {
  "a sleeping room returns twice, and survives a restart": played(async ({ asleep, correct, expire, reboot }) => {
    await asleep()
    for (const days of [31, 3_650]) await expire(days).then(correct)
    await reboot()
  }),
  "the clocks are wrong at boot, and years ahead at the next": played(async (stage) => {
    await stage.asleep()
    await Promise.all([stage.expire(), stage.reboot()])
    stage.setClocks(3_650)
    await stage.reboot()
    await Promise.all([stage.correct(), stage.reboot()])
  }),
  "the host expires an awake room, and is killed": played(async ({ logged, running, world }) => {
    const host = await running.host()
    await running.join("Cy", { spectate: true })
    running.close("Ada", "Bo")
    await world.sleep(2_000)
    running.close("Cy")
    world.aheadMs.set(host, 31 * dayMs)
    await logged(expired)
    await world.sleep(500)
    running.kill(host)
    await logged(restored)
  }),
  "only a node that was added after the expiry remains": played(async ({ asleep, correct, expire, running }) => {
    await asleep()
    await expire()
    await running.start("D")
    await running.settle()
    await running.stop("A", "B", "C")
    await correct()
  }),
  "the main room returns": played(
    async ({ correct, expire, reboot, running, world }) => {
      running.close("Ada", "Bo")
      await world.sleep(7_000)
      await expire()
      await world.sleep(3_000)
      await correct()
      await world.sleep(500)
      await reboot()
    },
    lasting,
    "main"
  ),
  "the game is updated before the clocks are corrected": played(async ({ asleep, correct, expire, mode, running }) => {
    await asleep()
    await expire()
    await running.update(rulesFor(mode, { ...lasting, version: 2 }))
    await correct()
  }),
  "a suspended room returns, and resumes in the next version": played(async (stage) => {
    await stage.ledger.move("Ada")
    await stage.asleep()
    await stage.expire()
    await stage.correct()
    await stage.running.update(rulesFor(stage.mode, { ...lasting, version: 2 }))
    await stage.logged(/retrying a suspended room/, 0)
  }, { ...lasting, step: typo }),
  "a room without moves makes way": visited(async ({ setClocks }, visit) => {
    check("moves", await visit(), [])
    setClocks(0)
    check("moves", await visit("second"), ["first", "second"])
  }),
  "a match that has been played since stays": visited(async ({ logged, setClocks }, visit) => {
    await visit("other")
    setClocks(0)
    check("moves", await visit(), ["other"])
    await logged(/another match has been played/, 0)
  }),
  "a clock that is far behind restores nothing": visited(async ({ setClocks }, visit) => {
    setClocks(-365)
    check("moves", await visit(), [])
  })
}

export interface Scenario {
  readonly way: Way
  readonly title: keyof typeof stories
}

export const play: Play<Scenario> = ({ title, way }) =>
  stories[title](way).then(() => null, ({ message }: Error) => message)
