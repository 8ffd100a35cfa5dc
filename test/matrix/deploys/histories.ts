/** Seeded histories that mix deploys with kills, cuts and a sleeping room, while the players keep moving. */
import { Chance } from "../../../src/tools/simulation/time/Chance.ts"
import type { Play } from "../../mutation/Mutant.ts"
import { modes, type Way } from "../modes.ts"
import { audited, type Options, type Story } from "../ways.ts"
import { deploys, type Kind, kindsOf, wake } from "./deploys.ts"
import { Fleet } from "./Fleet.ts"
import { firstEdition, lasting } from "./game.ts"
import { stories, type Title } from "./stories.ts"

export interface Scenario {
  readonly way: Way
  /** Only this deploy, without other faults. By default, the seed chooses. */
  readonly kind?: Kind | undefined
}

interface Plan {
  readonly kinds: ReadonlyArray<Kind>
  readonly faultRate: number
  readonly hasLifetime: boolean
  /** Whether one room is asleep when the first deploy begins. */
  readonly sleeps: boolean
}

/** Timers are much of a history's cost. Most cuts still last long enough for a failover. */
const settings = { beatEveryMs: 300, suspectAfterMs: 900, stallMs: 1_200 }

export const planOf = ({ kind, way }: Scenario, seed: number): Plan => {
  if (kind !== undefined) return { kinds: [kind], faultRate: 0, hasLifetime: false, sleeps: false }
  const [mode, chance] = [modes[way], new Chance(BigInt(seed)).stream("plan")]
  const choices = kindsOf(mode).flatMap((one) => Array<Kind>(deploys[one].weight).fill(one))
  const kinds = Array.from({ length: chance.happens(0.15) ? 2 : 1 }, () => chance.pick(choices))
  const hasLifetime = mode.storage !== "none" && mode.ordering !== "committed" && chance.happens(0.4)
  return { kinds, faultRate: chance.pick([0.25, 0.5]), hasLifetime, sleeps: hasLifetime && chance.happens(0.5) }
}

const found = async (fleet: Fleet): Promise<void> => {
  const { pages, stage: { running } } = fleet
  if (!fleet.isTabs) await Promise.all(fleet.nodes.map((node) => fleet.start(node))).then(() => running.settle())
  for (const player of pages.playing) await pages.open(player)
  if (fleet.isTabs) await running.settle()
  await fleet.expectPlay(firstEdition)
}

/** A room between tabs stays in memory, with nobody in it. */
const fallAsleep = async ({ isTabs, pages, stage: { ledger, running, world } }: Fleet): Promise<void> => {
  await ledger.move("Cy", { note: "fragile" })
  pages.away.add("Cy")
  if (isTabs) return pages.open("Cy").then(() => running.settle())
  pages.close("Cy")
  await world.sleep(5_000)
  while (await running.isAwake("den")) await world.sleep(500)
}

const storyOf = ({ faultRate, kinds, sleeps }: Plan): Story => async (stage) => {
  const [{ ledger, running, world }, fleet] = [stage, new Fleet(stage, faultRate)]
  const { chance, pages } = fleet
  running.release = { ...running.release, settings }
  await found(fleet)
  if (sleeps) await fallAsleep(fleet)
  let cancel: () => void
  const act = (): void => {
    // Between tabs, a reload is a step of the deploy.
    if (!fleet.isTabs) pages.refresh()
    const player = chance.pick(pages.playing)
    if (ledger.present.includes(player)) void ledger.move(player)
    cancel = world.after(chance.between(0, 500), act)
  }
  act()
  for (const kind of kinds) {
    world.log(`story: ${deploys[kind].title}`)
    await world.sleep(chance.between(0, 20))
    await deploys[kind].run(fleet)
  }
  if (pages.away.size > 0) {
    wake(fleet)
    await fleet.converge(fleet.current)
  }
  cancel!()
}

export const run = (scenario: Scenario, seed: number, trace?: Options["trace"]): Promise<void> => {
  const plan = planOf(scenario, seed)
  const rules = plan.hasLifetime ? lasting : {}
  return audited(scenario.way, storyOf(plan), { nodes: [], players: [], seed, rules, trace, limitMs: 180_000 })
}

export const play: Play<Scenario | Title> = (scenario, variation, trace) => {
  const seed = variation + 1
  const played = typeof scenario === "string" ? stories[scenario](seed) : run(scenario, seed, trace)
  return played.then(() => null, ({ message }: Error) => message)
}
