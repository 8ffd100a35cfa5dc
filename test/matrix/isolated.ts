/** Deploys in which the old and the new instances share only the database. An instance is a runner and a gateway. */
import type { ConnectedRoom } from "../../src/browser/client/ConnectedRoom.ts"
import { handoverWithinMs } from "../../src/core/cluster/Membership.ts"
import { NodeStatus } from "../../src/services/node/NodeStatus.ts"
import { promise } from "../layers/tab/evenings/World.ts"
import type { Play } from "../mutation/Mutant.ts"
import { type Edition, firstEdition, gameOf } from "./deploys/game.ts"
import { entriesOf } from "./ledger/History.ts"
import type { Way } from "./modes.ts"
import { audited, type Stage, type Story } from "./ways.ts"

const nodesOf = (instances: string): ReadonlyArray<string> => [...instances].flatMap((one) => [`gateway ${one}`, one])

const expectReady = async ({ running, world }: Stage, instances: string, expected: boolean): Promise<void> => {
  for (const node of nodesOf(instances)) {
    const reason = await promise(world, running.service(node, NodeStatus).notReady!)
    if ((reason === null) !== expected) throw new Error(`readiness: ${node}: ${reason ?? "ready"}`)
  }
}

const begin = async ({ ledger, mode, running }: Stage, instances: string): Promise<void> => {
  running.release = { ...running.release, game: gameOf(mode, firstEdition) }
  await running.start(...nodesOf(instances))
  await running.settle()
  for (const player of ["Ada", "Bo"]) await running.join(player)
  await ledger.play()
}

const startApart = async (stage: Stage, instances: string): Promise<void> => {
  stage.running.isolate(...nodesOf(instances))
  await stage.running.start(...nodesOf(instances))
  await stage.world.sleep(7_000)
  await expectReady(stage, instances, true)
}

/** Whether Ada's room ticks on without the database. Her moves would wait for it in any case. */
const ticksInOutage = async ({ running, world }: Stage): Promise<boolean> => {
  const { client } = await running.roomOf("Ada") as ConnectedRoom
  running.cut("database")
  await world.sleep(2_000)
  const { clock } = client.play.shown!.view
  return world.until(() => client.play.shown!.view.clock > clock, 5_000)
}

const deploy =
  (old: string, fresh: string, how: "stop" | "kill", edition: Edition = firstEdition): Story => async (stage) => {
    const { ledger, mode, running, world } = stage
    const seats = async () => `${(await running.roomOf("Ada")).seat} ${(await running.roomOf("Bo")).seat}`
    await begin(stage, old)
    const before = await seats()
    running.release = { ...running.release, game: gameOf(mode, edition) }
    await startApart(stage, fresh)

    // Both wait for longer than `connect` usually does, and than Bo's seat is usually kept.
    const options = { through: `gateway ${fresh[0]}`, onUpdating: () => {} }
    const held = Promise.all(["Bo", "Cy"].map((player) => running.join(player, options)))
    await ledger.during(() => Promise.race([held, world.sleep(16_000)]), 3_000)
    await expectReady(stage, old + fresh, true)
    await ledger.play(["Ada"])
    await running[how](...nodesOf(old))

    const endedAtMs = world.nowMs
    for (let isWaiting = true; isWaiting;) {
      const reason = await promise(world, running.service(`gateway ${fresh.at(-1)}`, NodeStatus).notReady!)
      if (reason !== null) throw new Error(`readiness: ${reason}`)
      isWaiting = await Promise.race([held.then(() => false), world.sleep(50).then(() => true)])
    }
    const tookMs = world.nowMs - endedAtMs
    if (tookMs > (how === "stop" ? 3_000 : 6_500)) throw new Error(`slow: the handover took ${tookMs} ms`)
    await running.join("Ada")
    await ledger.play()
    if (await seats() !== before) throw new Error(`seats: ${before} became ${await seats()}`)
    // The ledger alone would excuse the last moves before a kill.
    const lost = entriesOf(ledger.history, "acknowledged").find(({ move }) =>
      move.startsWith("Ada") && !ledger.view("Ada").moves.includes(move)
    )
    if (lost !== undefined) throw new Error(`lost: ${lost.move}`)
  }

const [edited, second] = [{ name: "1b", version: 1 }, { name: "2a", version: 2 }]

export const stories = {
  "one instance is stopped": deploy("A", "N", "stop"),
  "one instance is killed": deploy("A", "N", "kill"),
  "one instance whose moves may run ahead of the journal is killed": (stage) => {
    stage.running.release = { ...stage.running.release, journalSync: 1_000 }
    return deploy("A", "N", "kill")(stage)
  },
  "two are stopped for a new version": deploy("AB", "MN", "stop", second),
  "two are killed for a new version": deploy("AB", "MN", "kill", second),
  "two are stopped for edited rules": deploy("AB", "MN", "stop", edited),
  "two are killed for edited rules": deploy("AB", "MN", "kill", edited),

  "of two new instances that cannot reach each other, only one stays ready": async (stage) => {
    const { running, world } = stage
    await begin(stage, "A")
    for (const instance of "MN") await startApart(stage, instance)
    await running.stop(...nodesOf("A"))
    await world.sleep(8_000)
    const { role } = await promise(world, running.service("M", NodeStatus).status)
    await expectReady(stage, "M", role === "host")
    await expectReady(stage, "N", role !== "host")
  },

  "an instance that a partition has removed is not ready": async (stage) => {
    await begin(stage, "ABC")
    stage.running.isolate(...nodesOf("C"))
    await stage.world.sleep(10_000)
    await expectReady(stage, "C", false)
  },

  "a handover that never comes ends the readiness": async (stage) => {
    const { running, world } = stage
    await begin(stage, "A")
    await startApart(stage, "N")
    await world.sleep(handoverWithinMs + 5_000)
    await expectReady(stage, "N", false)
    await running.stop(...nodesOf("N"))
    await world.sleep(1_000)
    if (stage.mode.ordering !== "committed" && !await ticksInOutage(stage)) {
      throw new Error("stuck: the lease has run out")
    }
  },

  "the old runner pauses in an outage while a successor waits": async (stage) => {
    await begin(stage, "A")
    await startApart(stage, "N")
    if (await ticksInOutage(stage)) throw new Error("fencing: the old runner plays on")
  }
} satisfies Record<string, Story>

export interface Scenario {
  readonly way: Way
  readonly title: keyof typeof stories
}

export const tell = ({ title, way }: Scenario): Promise<void> =>
  audited(way, stories[title], { nodes: [], players: [] })

export const play: Play<Scenario> = (scenario) => tell(scenario).then(() => null, ({ message }: Error) => message)
