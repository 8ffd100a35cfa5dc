/** Servers with enough sleeping rooms for a stored index and for batches. */
import { NodeStatus } from "../../src/services/NodeStatus.ts"
import { check } from "./check.ts"
import { damage, fileOf, fill, indexRules } from "./indexRules.ts"
import type { Options, Servers, Story } from "./Servers.ts"

const told = (tell: Story, options: Options = { signsIn: true }) => ({ options, tell })
const lines = ({ logs }: Servers, pattern: RegExp): number => logs.filter((line) => pattern.test(line)).length
const roomsAt = (servers: Servers, rank: number): number =>
  servers.at(rank).files.filter((name) => name.endsWith(".room")).length

/** Server `stale` misses a move, and the file of `harmed` is damaged while its index still lists it. */
const damagedUnnoticed = (harmed: number, stale: number) =>
  told(async (servers) => {
    const disk = servers.at(harmed).sleeping
    await servers.start(1, 2, 3)
    await servers.visit("ann", "a", { move: 1 })
    await servers.asleep("a")
    servers.kill(stale)
    await servers.world.sleep(1_500)
    await servers.visit("ann", "a", { move: 2 })
    await servers.asleep("a")
    servers.kill(1, 2, 3)
    for (const rank of [1, 2, 3]) fill(servers.at(rank).sleeping, 70, await servers.wallMs())
    await servers.start(harmed)
    servers.kill(harmed)
    damage(disk, fileOf(disk, "a"))
    await servers.start(harmed, stale)
    const early = await servers.visit("ann", "a").catch(() => null)
    check("moves", early?.moves, undefined)
    await servers.start(1)
    check("moves", (await servers.visit("ann", "a")).moves, [1, 2])
  })

export const indexed = {
  ...Object.fromEntries(Object.entries(indexRules).map(([name, rule]) => [name, told(async () => rule())])) as Record<
    keyof typeof indexRules,
    ReturnType<typeof told>
  >,

  "a new server copies rooms in batches, and reports its progress": told(async (servers, world) => {
    fill(servers.at(2).sleeping, 1_000, await servers.wallMs())
    await servers.start(2)
    await servers.join("bo", { room: "main" })
    servers.at(1).syncMs = 40
    await servers.start(1)
    const status = async () => (await servers.run(servers.at(1).get(NodeStatus).status)).copying
    const copying = await status()
    check("progress", copying && copying.copied + copying.left!, 1_000)
    // Two at a time would take over 20 s.
    await world.sleep(6_000)
    check("files", [roomsAt(servers, 1), await status()], [1_000, undefined])
    check("log", [lines(servers, /network may|cannot copy/), lines(servers, /sleeping rooms copied.*1000/)], [0, 2])
    servers.kill(2)
    check("seats", (await servers.visit("black-7", "room-7")).seat, 2)
  }),

  "a host fetches rooms in batches": told(async (servers, world) => {
    await servers.start(2)
    await servers.visit("bo", "main", { move: 1 })
    fill(servers.at(1).sleeping, 300, await servers.wallMs())
    servers.at(2).syncMs = 40
    await servers.start(1)
    await world.sleep(1_000)
    check("files", [servers.host!.rank, roomsAt(servers, 2)], [2, 300])
  }),

  "damage that the index hides is found and repaired without a player": told(async (servers, world) => {
    for (const rank of [1, 2]) fill(servers.at(rank).sleeping, 70, await servers.wallMs())
    await servers.start(1, 2)
    servers.kill(1, 2)
    for (const rank of [1, 2]) damage(servers.at(rank).sleeping, fileOf(servers.at(rank).sleeping, `room-${rank}`))
    await servers.start(1, 2)
    await world.sleep(15_000)
    check("log", lines(servers, /is damaged/), 2)
    check("files", [1, 2].map((rank) => servers.at(rank).files.filter((name) => name.endsWith(".damaged")).length), [
      1,
      1
    ])
  })
}

export const indexedWithQuorum = {
  "an old copy does not replace a damaged file of the higher server": damagedUnnoticed(3, 2),
  "an old copy does not replace a damaged file of the lower server": damagedUnnoticed(2, 3)
}
