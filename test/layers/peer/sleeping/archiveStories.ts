/** Servers with enough sleeping rooms for a stored index and for batches. */
import { ownState, withOwnState } from "../../../../src/core/room/context/OwnState.ts"
import type { RoomState } from "../../../../src/core/room/Room.ts"
import * as SleeperFile from "../../../../src/layers/peer/sleeping/SleeperFile.ts"
import { NodeStatus } from "../../../../src/services/node/NodeStatus.ts"
import { check } from "./check.ts"
import { damage, fileOf, fill, indexRules } from "./indexRules.ts"
import { type Post, post } from "./post.ts"
import type { Options, Servers, Story } from "./Servers.ts"

const told = (tell: Story, options: Options = { signsIn: true }) => ({ options, tell })
const lines = ({ logs }: Servers, pattern: RegExp): number => logs.filter((line) => pattern.test(line)).length
const roomsAt = (servers: Servers, rank: number): number =>
  servers.at(rank).files.filter((name) => name.endsWith(".room")).length

const movesIn = async (servers: Servers, room: string): Promise<unknown> => {
  const client = await servers.join("ann", { room, spectate: true, timeoutMs: 5_000 })
  client.close()
  return (client.view as Post).moves
}

/** Server `stale` misses a move, and the file of `harmed` is damaged while its index still lists it. */
const damagedUnnoticed = (harmed: number, stale: number) =>
  told(async (servers) => {
    const disk = servers.at(harmed).sleeping
    await servers.start(1, 2, 3)
    servers.kill(1, 2, 3)
    const wallMs = await servers.wallMs()
    for (const rank of [1, 2, 3]) {
      const { sleeping } = servers.at(rank)
      fill(sleeping, 70, wallMs)
      const file = sleeping.files.get(fileOf(sleeping, "room-0"))!
      const state = (SleeperFile.decode(file.writes[0]!) as SleeperFile.SleeperFile).state!
      const game = withOwnState(state.game, { ...ownState(state.game) as Post, moves: [1] })
      const moved = { ...state, seq: state.seq + 1, game } as RoomState
      if (rank !== stale) file.writes = [SleeperFile.ofState(post, moved, wallMs)!.bytes]
    }
    await servers.start(harmed)
    servers.kill(harmed)
    damage(disk, fileOf(disk, "room-0"))
    await servers.start(harmed, stale)
    check("moves", await movesIn(servers, "room-0").catch(() => null), null)
    await servers.start(1)
    check("moves", await movesIn(servers, "room-0"), [1])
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
    servers.at(1).archive.syncMs = 40
    await servers.start(1)
    const status = async () => (await servers.run(servers.at(1).get(NodeStatus).status)).copying
    const copying = await status()
    check("progress", copying && copying.copied + copying.left!, 1_000)
    // Two at a time would take over 20 s.
    await world.sleep(6_000)
    check("files", [roomsAt(servers, 1), await status()], [1_000, undefined])
    check("log", [lines(servers, /network may|cannot copy/), lines(servers, /sleeping rooms copied.*1000/)], [0, 2])
    servers.kill(2)
    check("seats", (await servers.join("ann", { room: "room-7", spectate: true })).players.length, 2)
  }),

  "a copy that waits for a slow disk is not blamed on the network": told(async (servers, world) => {
    fill(servers.at(2).sleeping, 20, await servers.wallMs())
    await servers.start(2)
    await servers.join("bo", { room: "main" })
    // The host sends nothing while one batch is written, which takes longer than a node may go without events.
    servers.at(1).archive.syncMs = 3_000
    await servers.start(1)
    await world.sleep(30_000)
    check("files", roomsAt(servers, 1), 20)
    check("log", lines(servers, /network may|cannot copy/), 0)
  }),

  "a host fetches rooms in batches": told(async (servers, world) => {
    await servers.start(2)
    await servers.visit("bo", "main", { move: 1 })
    fill(servers.at(1).sleeping, 300, await servers.wallMs())
    servers.at(2).archive.syncMs = 40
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
