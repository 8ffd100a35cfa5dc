/** The kinds of deploy. Each begins and ends with a settled cluster in which all nodes have the rules in force. */
import { isGateway } from "../harness/Driver.ts"
import type { Mode } from "../modes.ts"
import type { Fleet } from "./Fleet.ts"
import type { Edition } from "./game.ts"

type Install = (fleet: Fleet, edition: Edition) => Promise<void>

const oneByOne: Install = async (fleet, edition) => {
  fleet.pages.published = edition
  for (const node of fleet.chance.shuffled(fleet.nodes)) {
    await fleet.replace(node, edition)
    await fleet.disturb()
  }
}

const together = (how?: "stop" | "kill"): Install => async (fleet, edition) => {
  await fleet.disturb()
  await fleet.end(fleet.nodes, how)
  // The ledger takes a node that runs when an acknowledgement arrives to hold that move, which needs a disk.
  if (fleet.stage.mode.storage === "none") await fleet.stage.world.sleep(20)
  fleet.pages.published = edition
  for (const node of fleet.chance.shuffled(fleet.nodes)) {
    await fleet.start(node, edition)
    if (fleet.chance.happens(0.5)) await fleet.pause()
  }
  await fleet.disturb()
}

const anyhow: Install = (fleet, ...rest) =>
  (fleet.stage.mode.storage === "none" || fleet.chance.happens(0.5) ? oneByOne : together())(fleet, ...rest)

const deploy = async (fleet: Fleet, install: Install, edition = fleet.write()): Promise<void> => {
  await install(fleet, edition)
  await fleet.converge(edition)
}

/** Brings back the player of the sleeping room. */
export const wake = (fleet: Fleet): void => {
  if (fleet.pages.away.delete("Cy")) void fleet.pages.open("Cy")
}

const edit = async (fleet: Fleet): Promise<void> => {
  const { name, version } = fleet.current
  await deploy(fleet, anyhow, fleet.write(version))
  if (fleet.chance.happens(0.2)) await deploy(fleet, anyhow, { name, version })
}

const canary = async (fleet: Fleet): Promise<void> => {
  const { chance, current, pages, stage: { ledger, mode, world } } = fleet
  // Runners with edited rules take their share of the rooms at once.
  const edition = mode.engine !== "runners" && chance.happens(0.4) ? fleet.write(current.version) : fleet.write()
  const node = fleet.hosts()[0]!
  ledger.note({ type: "canary", rules: edition.name })
  // A page that is wrongly told to reload gets the canary's rules.
  pages.published = edition
  await fleet.replace(node, edition)
  await world.sleep(1_000)
  if (!fleet.isTabs) await fleet.expectPlay()
  // Without a majority, a canary that is cut off may be a cluster of its own.
  await fleet.disturb(mode.hasMajority ? ["kill", "cut"] : ["kill"])
  // A canary that has migrated the rooms cannot be withdrawn, so the story would not reach its audit.
  ledger.auditRules()
  pages.published = current
  await fleet.replace(node, current)
  await fleet.converge(current)
}

const undo = async (fleet: Fleet): Promise<void> => {
  const { chance, current, pages, stage: { ledger } } = fleet
  const bad = fleet.write()
  await deploy(fleet, anyhow, bad)
  if (!pages.rooms.has("Di") && chance.happens(0.3)) {
    pages.rooms.set("Di", "attic")
    void pages.open("Di")
    await fleet.converge(bad)
  }
  const old = { name: current.name, version: current.version, undoVersion: bad.version }
  ledger.note({ type: "undo", version: bad.version })
  await anyhow(fleet, old)
  await fleet.converge(old)
  ledger.note({ type: "undone", version: bad.version })
  const next = chance.pick([bad, fleet.write(bad.version), fleet.write()])
  // A node that restarts with the flag would undo that version again.
  await deploy(fleet, next.version === bad.version ? together() : anyhow, next)
}

/** The old version has a majority again, but one node that has the new one is only down. */
const relapse = async (fleet: Fleet): Promise<void> => {
  const { current: { name, version }, pages, stage: { world } } = fleet
  const [first, second, third] = fleet.hosts() as [string, string, string]
  const next = pages.published = fleet.write()
  for (const node of [first, second, ...fleet.nodes.filter(isGateway)]) await fleet.replace(node, next)
  await fleet.expectPlay(next)
  await fleet.end([first])
  await fleet.replace(second, { name, version })
  await world.sleep(1_500)
  await fleet.start(first)
  await fleet.disturb()
  for (const node of [second, third]) await fleet.replace(node, next)
  await fleet.converge(next)
}

const failingMigration = async (fleet: Fleet): Promise<void> => {
  const { chance, pages, stage: { ledger, running } } = fleet
  const faulty = { ...fleet.write(), isFaulty: true }
  if (!pages.away.has("Cy")) await ledger.move("Cy", { note: "fragile" })
  pages.warned.clear()
  await anyhow(fleet, faulty)
  running.heal()
  wake(fleet)
  // If the room has been replaced instead, the ledger judges that loss.
  const isNew = (): boolean => ledger.present.includes("Cy") && ledger.view("Cy").version === faulty.version
  await fleet.until(() => "Cy is not told that the migration has failed", () => pages.warned.has("Cy") || isNew())
  await fleet.expectPlay(faulty, pages.playing.filter((player) => player !== "Cy"))
  await deploy(fleet, anyhow, chance.happens(0.5) ? fleet.write(faulty.version) : fleet.write())
}

interface Deploy {
  readonly title: string
  readonly run: (fleet: Fleet) => Promise<void>
  /** Its share of the seeded histories. */
  readonly weight: number
  readonly needs?: (mode: Mode) => boolean
}

const table = {
  rolling: { title: "one node after another is updated", weight: 4, run: (fleet) => deploy(fleet, oneByOne) },
  stopped: { title: "all nodes are stopped and updated", weight: 2, run: (fleet) => deploy(fleet, together("stop")) },
  killed: { title: "all nodes are killed and updated", weight: 3, run: (fleet) => deploy(fleet, together("kill")) },
  canary: { title: "a canary is withdrawn", weight: 3, run: canary },
  edited: { title: "the rules are edited under the same version", weight: 3, run: edit },
  undo: { title: "an update is undone, and another follows", weight: 2, run: undo },
  relapse: {
    title: "outdated nodes are left over after a crash",
    weight: 1,
    run: relapse,
    needs: ({ engine, hasMajority }) => hasMajority && engine !== "tabs"
  },
  failing: { title: "a migration fails in one room, and is corrected", weight: 2, run: failingMigration }
} satisfies Record<string, Deploy>

export type Kind = keyof typeof table

export const deploys: Readonly<Record<Kind, Deploy>> = table

export const kindsOf = (mode: Mode): ReadonlyArray<Kind> =>
  (Object.keys(table) as ReadonlyArray<Kind>).filter((kind) => deploys[kind].needs?.(mode) !== false)
