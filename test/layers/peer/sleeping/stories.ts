/** What players and operators are promised about sleeping rooms. A story fails with `<promise>: <detail>`. */
import type { ClientError } from "../../../../src/browser/client/index.ts"
import { mainRoom } from "../../../../src/protocol/Ids.ts"
import { OwnRooms } from "../../../../src/services/clients/OwnRooms.ts"
import { Election } from "../../../../src/services/Election.ts"
import { GameServer } from "../../../../src/services/GameServer.ts"
import { Replica } from "../../../../src/services/host/Replica.ts"
import type { Play } from "../../../mutation/Mutant.ts"
import { indexed, indexedWithQuorum } from "./archiveStories.ts"
import { check } from "./check.ts"
import { dayMs, lasting, post, second } from "./post.ts"
import { type Mode, type Options, type Servers, type Story, story } from "./Servers.ts"

const logged = ({ logs }: Servers, pattern: RegExp): void =>
  check(`log ${pattern}`, logs.some((line) => pattern.test(line)), true)

const refused = async (joining: Promise<unknown>, pattern: RegExp): Promise<void> => {
  const result = await joining.then(() => "admitted", ({ message, reason }: ClientError) => `${reason}: ${message}`)
  if (!pattern.test(result)) throw new Error(`refusal: ${result}`)
}

/** Ann makes the move in the room, which then falls asleep. */
const moved = async (servers: Servers, room: string, move: number, withinMs?: number): Promise<void> => {
  await servers.visit("ann", room, { move, ...(withinMs !== undefined && { withinMs }) })
  await servers.asleep(room)
}

const hasMoves = async (servers: Servers, room: string, moves: ReadonlyArray<number>): Promise<void> =>
  check("moves", (await servers.visit("ann", room)).moves, moves)

const restart = async (servers: Servers, game = servers.game): Promise<void> => {
  await servers.stop(1)
  servers.game = game
  await servers.start(1)
}

/** Ann's rooms are listed for her, but she cannot open them. */
const isClosed = async (servers: Servers, rooms: ReadonlyArray<string>, why: RegExp): Promise<void> => {
  check("listing", (await servers.run(servers.at(1).get(OwnRooms).of("ann"))).map(({ room }) => room), rooms)
  for (const room of rooms) await refused(servers.visit("ann", room), why)
}

const stamped = second((old) => ({ ...old, stamps: 7 }))
const told = (options: Options, tell: Story) => ({ options, tell })

export const alone = {
  "a room sleeps, and keeps its seats and its deadline across a long downtime": told({}, async (servers, world) => {
    await servers.start(1)
    await servers.visit("bo", "a")
    await moved(servers, "a", 1, dayMs)
    servers.kill(1)
    await world.sleep(7 * dayMs)
    await servers.start(1)
    await servers.asleep("a")
    check("deadlines", servers.fired, [1])
    servers.kill(1)
    await servers.start(1)
    check("sleep", servers.isAwake("a"), false)
    await refused(servers.visit("cy", "a"), /^full/)
    const { fired, moves, seat, sleptMs } = await servers.visit("ann", "a")
    check("seats", [seat, moves, fired, Math.floor(sleptMs / dayMs)], [2, [1], [1], 7])
    // For the first seconds after a room wakes, every game keeps its seats.
    await servers.join("ann", { room: "a" })
    await world.sleep(15_000)
    await refused(servers.visit("cy", "a"), /^full/)
    check("deadlines", servers.fired, [1])
  }),

  "a code stays valid, and its room is listed for its players": told({ signsIn: true }, async (servers) => {
    await servers.start(1)
    const ann = await servers.join("ann", { unlisted: true })
    await ann.moves.play({ move: 1, withinMs: dayMs })
    const { id } = ann
    const listed = async (name: string) =>
      (await servers.run(servers.at(1).get(OwnRooms).of(name))).map((one) => [one.room, one.deadlineAtMs !== null])
    check("listing", await listed("ann"), [[id, true]])
    ann.close()
    await servers.asleep(id)
    await restart(servers)
    check("listing", [await listed("ann"), await listed("bo"), servers.isAwake(id)], [[[id, true]], [], false])
    const bo = await servers.visit("bo", id)
    check("seats", [bo.seat, bo.moves, (await servers.visit("ann", id)).seat], [2, [1], 1])
  }),

  "sleeping rooms take no slot, and a deadline needs none": told({ roomsMax: 2 }, async (servers, world) => {
    await servers.start(1)
    await moved(servers, "a", 1, 25_000)
    await moved(servers, "b", 2)
    await servers.join("bo", { room: "c" })
    await world.sleep(1_500)
    await refused(servers.visit("ann", "b"), /^too-many-rooms/)
    await world.until(() => servers.fired.length > 0, 20_000)
    check("deadlines", servers.fired, [1])
  }),

  "waking a room does not count as opening one": told({}, async (servers) => {
    await servers.start(1)
    const rooms = ["a", "b", "c", "d", "e", "f"]
    for (const room of rooms) await servers.visit("ann", room, { move: 1 })
    await servers.asleep(...rooms)
    for (const room of rooms) (await servers.join("ann", { room, address: "192.0.2.7" })).close()
  }),

  "the main room gets no ticks without clients": told({}, async (servers, world) => {
    await servers.start(1)
    await servers.visit("ann", "main", { move: 1, withinMs: 30_000 })
    const seq = () => servers.at(1).get(Replica).now(mainRoom)!.seq
    await world.sleep(8_000)
    const before = seq()
    await world.sleep(15_000)
    check("rest", seq(), before)
    await world.sleep(9_000)
    check("deadlines", servers.fired, [1])
    await world.sleep(6_000)
    check("quick match", (await servers.join("bo", { quickMatch: true })).seat, 1)
    await hasMoves(servers, "main", [1])
  }),

  "a room that nobody sat in ends after a minute, and one that all have left does not": told(
    {},
    async (servers, world) => {
      await servers.start(1)
      ;(await servers.join("ann", { room: "a", create: true, autoJoin: false })).close()
      check("opening", servers.isAwake("a"), true)
      const bo = await servers.join("bo", { room: "b" })
      await bo.moves.play({ move: 1 })
      bo.leave()
      await world.sleep(200)
      bo.close()
      await world.sleep(65_000)
      check("files", [servers.isAwake("a"), servers.at(1).files.length], [false, 1])
      await hasMoves(servers, "b", [1])
    }
  ),

  "seats and rooms expire in their sleep": told(
    { game: lasting({ roomMs: 2 * dayMs, seatMs: dayMs }) },
    async (servers, world) => {
      const down = async (days: number) => {
        servers.kill(1)
        await world.sleep(days * dayMs)
        await servers.start(1)
      }
      await servers.start(1)
      await moved(servers, "a", 1)
      await down(1.5)
      const { moves, seat } = await servers.visit("ann", "a")
      check("seats", [seat, moves], [2, [1]])
      await servers.asleep("a")
      await down(2.5)
      logged(servers, /room a has ended: no player came/)
      check("log", servers.logs.filter((line) => line.includes("room main has ended")), [])
      const [name, copy] = [".room", ".expired"].map((end) => servers.at(1).files.find((one) => one.endsWith(end)))
      const left = await servers.run(servers.at(1).sleeping.read(name!))
      check("files", [servers.at(1).files.length, Buffer.from(left).includes("moves")], [2, false])
      await down(91)
      check("files", servers.at(1).files, [copy])
      await hasMoves(servers, "a", [])
    }
  ),

  "a full disk keeps a room in memory until it can be stored": told({}, async (servers, world) => {
    await servers.start(1)
    servers.at(1).archive.syncMs = null
    await servers.visit("ann", "a", { move: 1 })
    await world.sleep(12_000)
    check("storing", servers.isAwake("a"), true)
    logged(servers, /cannot sleep.*the disk is full/)
    servers.at(1).archive.syncMs = 3
    await servers.asleep("a")
    await hasMoves(servers, "a", [1])
  }),

  "a power cut while a room is stored loses nothing": told({}, async (servers, world) => {
    await servers.start(1)
    await moved(servers, "a", 1)
    servers.at(1).archive.syncMs = 60_000
    await servers.visit("ann", "a", { move: 2 })
    await world.sleep(20_000)
    servers.kill(1)
    servers.at(1).sleeping.cutPower((bytes) => bytes - 5)
    servers.at(1).archive.syncMs = 3
    await servers.start(1)
    await hasMoves(servers, "a", [1, 2])
  }),

  "a damaged file keeps its room closed": told({}, async (servers) => {
    await servers.start(1)
    await moved(servers, "a", 1)
    await servers.stop(1)
    const { files, sleeping } = servers.at(1)
    sleeping.files.get(files[0]!)!.writes[0]![200]! ^= 1
    await servers.start(1)
    await refused(servers.visit("ann", "a"), /^unloadable: The saved state of room "a" is damaged/)
    check("files", [servers.isAwake("a"), servers.at(1).files], [false, files])
  }),

  "an update migrates a room for its deadline, and can be undone": told({}, async (servers, world) => {
    await servers.start(1)
    await moved(servers, "a", 1, 20_000)
    await restart(servers, stamped)
    await world.sleep(15_000)
    check("deadlines", servers.fired, [1])
    const { seat, stamps } = await servers.visit("ann", "a", { move: 2 })
    check("migration", [seat, stamps], [1, 7])
    await servers.asleep("a")
    await restart(servers, { ...post, undoVersion: 2 })
    await hasMoves(servers, "a", [1])
  }),

  "an undo covers the rooms that sleep through it, and keeps those that were opened later": told(
    {},
    async (servers, world) => {
      await servers.start(1)
      await moved(servers, "a", 1)
      await restart(servers, stamped)
      for (const room of ["a", "b"]) await moved(servers, room, 2)
      await restart(servers, { ...post, undoVersion: 2 })
      await world.sleep(3_000)
      await restart(servers, stamped)
      await hasMoves(servers, "a", [1])
      await hasMoves(servers, "b", [])
      check("copies", [...servers.at(1).sleeping.files.keys()].filter((name) => name.endsWith(".undone")).length, 2)
    }
  ),

  "a crash during a migration loses nothing": told({}, async (servers, world) => {
    await servers.start(1)
    await moved(servers, "a", 1, 15_000)
    servers.at(1).archive.syncMs = 60_000
    await restart(servers, stamped)
    const isWritten = (): boolean => [...servers.at(1).sleeping.files.keys()].some((name) => name.includes(".v2."))
    await world.until(isWritten, 400_000)
    check("migration", isWritten(), true)
    servers.kill(1)
    servers.at(1).sleeping.cutPower((bytes) => bytes - 5)
    servers.at(1).archive.syncMs = 3
    await servers.start(1)
    await hasMoves(servers, "a", [1])
    check("deadlines", servers.fired, [1])
    check("log", servers.logs.filter((line) => line.includes("damaged")), [])
  }),

  "a failed migration harms no room": told({}, async (servers) => {
    await servers.start(1)
    for (const [at, room] of ["a", "b", "c"].entries()) await moved(servers, room, at + 1)
    await servers.visit("ann", "c", { move: 1 })
    await restart(servers, second((old) => ({ ...old, stamps: old.moves.includes(1) ? "many" : 0 })))
    for (const room of ["a", "c"]) {
      await refused(servers.visit("ann", room), new RegExp(`^migration: Room "${room}" cannot be migrated(?!.*stamps)`))
    }
    logged(servers, /Room \\?"a\\?" cannot be migrated.*stamps.*left untouched/)
    logged(servers, /Room \\?"c\\?" cannot be migrated.*stamps/)
    await hasMoves(servers, "b", [2])
    await restart(servers, stamped)
    await hasMoves(servers, "a", [1])
    await hasMoves(servers, "c", [3, 1])
  }),

  "a forgotten version closes the rooms until it is raised": told({ signsIn: true }, async (servers) => {
    await servers.start(1)
    await moved(servers, "a", 1)
    for (const room of ["b", mainRoom]) await servers.visit("ann", room, { move: 2 })
    for (let start = 0; start < 2; start++) {
      await restart(servers, { ...second(null), version: 1 })
      await isClosed(servers, ["a", "b", mainRoom], /^unloadable: .*cannot load it(?!.*stamps)/)
    }
    logged(servers, /stamps: is missing.*new version with a migration/)
    await restart(servers, stamped)
    await hasMoves(servers, "a", [1])
    for (const room of ["b", mainRoom]) await hasMoves(servers, room, [2])
  }),

  "an awake room whose migration fails stays listed": told({ signsIn: true }, async (servers) => {
    await servers.start(1)
    await servers.visit("ann", "a", { move: 1 })
    await restart(servers, second((old) => old))
    await isClosed(servers, ["a"], /^migration: .*cannot be migrated(?!.*stamps)/)
    logged(servers, /cannot be migrated.*stamps/)
    await restart(servers, stamped)
    await hasMoves(servers, "a", [1])
  }),

  "awake rooms are migrated after a crash": told({ signsIn: true }, async (servers, world) => {
    await servers.start(1)
    await servers.join("ann", { room: "a" })
    await world.sleep(12_000)
    // This room is younger than the last checkpoint.
    await servers.visit("ann", "b", { move: 1 })
    servers.kill(1)
    servers.game = stamped
    await servers.start(1)
    check("migration", (await servers.visit("ann", "a")).stamps, 7)
    await hasMoves(servers, "b", [1])
  }),

  "a version without a migration keeps sleeping rooms closed": told({}, async (servers) => {
    await servers.start(1)
    await moved(servers, "a", 1)
    await restart(servers, second(null))
    await refused(servers.visit("ann", "a"), /^migration: .*from version 1 to 2/)
    logged(servers, /Add migrations\[1\] to continue the match, or startsAfreshAt: 2/)
    await restart(servers, stamped)
    await hasMoves(servers, "a", [1])
  }),

  "a version that starts afresh sets sleeping rooms aside": told({}, async (servers) => {
    const afresh = { ...second(null), startsAfreshAt: 2 }
    await servers.start(1)
    await moved(servers, "a", 1)
    await restart(servers, afresh)
    logged(servers, /holds 1 sleeping room of version 1/)
    await moved(servers, "a", 2)
    await restart(servers, post)
    await hasMoves(servers, "a", [1])
    await restart(servers, afresh)
    await hasMoves(servers, "a", [2])
  })
}

const follower = (servers: Servers): number => servers.running.find((one) => one !== servers.host)!.rank

export const together = {
  "servers that meet before any player has come report no undone play": told({}, async (servers, world) => {
    await servers.start(1)
    servers.kill(1)
    await servers.start(2)
    await servers.start(1, 3)
    await world.sleep(10_000)
    check("log", servers.logs.filter((line) => line.includes("play was undone")), [])
  }),

  "a sleeping room and its deadline survive the host": told({}, async (servers, world) => {
    await servers.start(1, 2, 3)
    await moved(servers, "a", 1, 20_000)
    const first = servers.host!.rank
    servers.kill(first)
    await world.sleep(20_000)
    check("deadlines", servers.fired, [1])
    await servers.start(first)
    servers.kill(servers.running.find(({ rank }) => rank !== first)!.rank)
    await world.sleep(5_000)
    const { fired, seat } = await servers.visit("ann", "a")
    check("deadlines", [servers.fired, fired, seat], [[1], [1], 1])
  }),

  "a spectator at a follower wakes a room and keeps it awake": told({}, async (servers, world) => {
    await servers.start(1, 2, 3)
    await moved(servers, "a", 1)
    const spectator = await servers.join("cy", { room: "a", spectate: true, through: follower(servers) })
    for (let seconds = 0; seconds < 100; seconds++) {
      await world.sleep(100)
      check("spectators", [spectator.view.moves, servers.isAwake("a")], [[1], true])
    }
  }),

  "a server that was down revives no old state": told({}, async (servers, world) => {
    await servers.start(1, 2, 3)
    await moved(servers, "a", 1, 40_000)
    await servers.visit("ann", "b", { move: 1 })
    servers.kill(3)
    await world.sleep(2_000)
    await moved(servers, "a", 2, dayMs)
    await moved(servers, "b", 2)
    await world.sleep(30_000)
    servers.kill(1, 2)
    await servers.start(3, 1)
    await hasMoves(servers, "a", [1, 2])
    await hasMoves(servers, "b", [1, 2])
    check("deadlines", servers.fired, [])
  }),

  "a server that was down and returns first waits for the others": told({}, async (servers, world) => {
    await servers.start(1, 2, 3)
    await moved(servers, "a", 1, 25_000)
    await servers.visit("ann", "b", { move: 2, withinMs: 20_000 })
    servers.kill(3)
    await world.sleep(25_000)
    await servers.asleep("a", "b")
    servers.kill(1, 2)
    await servers.start(3)
    await world.sleep(20_000)
    await servers.start(1, 2)
    check("deadlines", servers.fired, [1, 2])
    check("deadlines", [(await servers.visit("ann", "a")).fired, (await servers.visit("ann", "b")).fired], [[1], [2]])
  }),

  "a server that was down revives no ended room": told(
    { game: lasting({ roomMs: 40_000 }) },
    async (servers, world) => {
      await servers.start(1, 2, 3)
      await moved(servers, "a", 1, 25_000)
      servers.kill(3)
      await world.sleep(40_000)
      logged(servers, /room a has ended/)
      servers.kill(1, 2)
      await servers.start(3, 1)
      await world.sleep(3_000)
      check("deadlines", servers.fired, [1])
      await hasMoves(servers, "a", [])
    }
  ),

  "servers with empty disks replace all others": told({}, async (servers) => {
    await servers.start(4, 5, 6)
    const rooms = ["a", "b", "c", "d", "e", "f"]
    for (const room of rooms) await servers.visit("ann", room, { move: 1 })
    await servers.asleep(...rooms)
    for (const rank of [1, 2, 3]) {
      await servers.start(rank)
      check("files", servers.at(rank).files.length, rooms.length)
      await servers.stop(rank + 3)
    }
    for (const room of rooms) await hasMoves(servers, room, [1])
  }),

  "a host that dies while a new server is copying loses nothing": told({}, async (servers, world) => {
    await servers.start(1, 2, 3)
    const rooms = Array.from({ length: 8 }, (_, at) => `room-${at}`)
    for (const room of rooms) await servers.visit("ann", room, { move: 1 })
    await servers.asleep(...rooms)
    await servers.join("bo", { room: "main", through: follower(servers) }).then((bo) => bo.moves.play({ move: 1 }))
    servers.at(9).archive.syncMs = 3_000
    await servers.start(9)
    servers.kill(servers.host!.rank)
    await world.sleep(18_000)
    check("sync", servers.logs.filter((line) => line.includes("was undone")), [])
    for (const room of [...rooms, "main"]) await hasMoves(servers, room, [1])
  }),

  "a host hands over only to a server that has every room": told({}, async (servers, world) => {
    await servers.start(1, 2, 3)
    const slow = servers.running.findLast((one) => one !== servers.host)!
    slow.archive.syncMs = null
    await servers.visit("ann", "a", { move: 1 })
    await world.sleep(8_000)
    check("handover", await servers.run(servers.host!.get(GameServer).handOver!(slow.peerId)), false)
    await servers.stop(servers.host!.rank)
    slow.archive.syncMs = 3
    await hasMoves(servers, "a", [1])
  }),

  "a damaged file is fetched again": told({}, async (servers) => {
    await servers.start(1, 2, 3)
    await moved(servers, "a", 1)
    const { files, sleeping } = servers.host!
    sleeping.files.get(files[0]!)!.writes[0]![200]! ^= 1
    await hasMoves(servers, "a", [1])
  }),

  "a room that an empty server opened alone never replaces another": told({}, async (servers, world) => {
    await servers.start(1)
    await moved(servers, "a", 1)
    servers.kill(1)
    await servers.start(2)
    for (let restarts = 0; restarts < 2; restarts++) {
      await servers.stop(2)
      await servers.start(2)
    }
    await servers.visit("bo", "a", { move: 2 })
    await servers.asleep("a")
    await servers.start(1)
    await world.sleep(4_000)
    await hasMoves(servers, "a", [1])
    const isDurable = servers.at(2).get(Election).servers?.isDurable === true
    logged(servers, isDurable ? /Two clusters have the same name/ : /acknowledged play was undone.*room=a/)
    check("files", servers.at(2).files.filter((name) => name.endsWith(".undone")).length, isDurable ? 0 : 1)
  })
}

export const withQuorum = {
  "a new server votes only once it has every room": told({}, async (servers, world) => {
    const members = () => servers.host!.get(Election).now().reign!.members.length
    await servers.start(1)
    await moved(servers, "a", 1)
    servers.at(2).archive.syncMs = null
    await servers.start(2)
    check("members", members(), 1)
    servers.at(2).archive.syncMs = 3
    await world.sleep(5_000)
    check("members", members(), 2)
  })
}

export const withoutQuorum = {
  "an old state that a lone server woke yields to the longer log": told({}, async (servers, world) => {
    await servers.start(1, 2)
    await moved(servers, "a", 1)
    servers.kill(1)
    for (const move of [2, 3, 4]) await moved(servers, "a", move)
    servers.kill(2)
    for (let restarts = 0; restarts < 2; restarts++) {
      servers.kill(1)
      await servers.start(1)
    }
    await hasMoves(servers, "a", [1])
    await servers.start(2)
    await world.sleep(2_000)
    await hasMoves(servers, "a", [1, 2, 3, 4])
  }),

  "the next room of a name outlives an old copy of the last": told(
    { game: lasting({ roomMs: 20_000 }) },
    async (servers, world) => {
      await servers.start(1, 2)
      await moved(servers, "a", 1)
      servers.kill(2)
      await world.sleep(16_000)
      // This server has not seen the end in a log, and finds it only among its sleeping rooms.
      await servers.start(3)
      await servers.stop(1)
      await moved(servers, "a", 2)
      await servers.start(2)
      check("log", servers.logs.filter((line) => /was undone.*room=a/.test(line)), [])
      await hasMoves(servers, "a", [2])
    }
  ),

  "deadlines continue if a server never returns": told({}, async (servers, world) => {
    await servers.start(1, 2)
    await moved(servers, "a", 1, 30_000)
    servers.kill(1, 2)
    await servers.start(1)
    await world.sleep(120_000)
    check("deadlines", servers.fired, [1])
    logged(servers, /deadlines continue without/)
  })
}

const all = { ...alone, ...together, ...withQuorum, ...withoutQuorum, ...indexed, ...indexedWithQuorum }

export interface Scenario {
  readonly name: keyof typeof all
  readonly mode?: Mode
}

export const play: Play<Scenario> = ({ mode = "bully", name }, variation, trace) =>
  story({ ...all[name].options, mode, seed: variation + 1, trace }, all[name].tell).then(
    () => null,
    ({ message }: Error) => message
  )
