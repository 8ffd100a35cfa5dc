/** Random moves and deadlines in rooms that keep falling asleep, while servers die, lag, are cut off and are replaced. */
import { Election } from "../../../../src/services/Election.ts"
import { check } from "./check.ts"
import { type Mode, type Servers, story } from "./Servers.ts"

const rooms = ["a", "b", "c", "d", "e", "f", "g", "h"]

/** Without a quorum, only one server at a time fails, and none is cut off: anything else may undo play. */
const faults = async (servers: Servers, mode: Mode, untilMs: number): Promise<void> => {
  const { matrix, world } = servers
  const chance = world.chance.stream("faults")
  let [ranks, lastRank] = [[1, 2, 3], 3]
  while (world.nowMs < untilMs) {
    await world.sleep(chance.between(1_000, 5_000))
    const rank = chance.happens(0.6) ? servers.host?.rank ?? ranks[0]! : chance.pick(ranks)
    const kind = chance.pick([
      "kill",
      "kill",
      "stop",
      "blackout",
      "disk",
      "replace",
      ...mode === "bully" ? [] : ["cut"]
    ])
    const forMs = chance.between(100, 15_000)
    world.log(`fault: ${kind} ${rank} for ${Math.round(forMs)} ms`)
    if (kind === "disk") {
      servers.at(rank).archive.syncMs = chance.happens(0.5) ? null : 800
      await world.sleep(forMs)
      servers.at(rank).archive.syncMs = 3
    } else if (kind === "cut") {
      matrix.cut(servers.at(rank).name)
      await world.sleep(forMs)
      matrix.heal()
    } else if (kind === "replace") {
      await servers.start(++lastRank)
      await servers.stop(rank)
      ranks = [...ranks.filter((one) => one !== rank), lastRank]
    } else {
      if (kind === "stop") await servers.stop(rank)
      else servers.kill(rank)
      await world.sleep(forMs)
      // The server that is most out of date returns together with the others.
      if (kind === "blackout") servers.kill(...ranks)
      await servers.start(...kind === "blackout" ? ranks : [rank])
    }
    if (mode === "bully") continue
    const hasAll = () => servers.host?.get(Election).now().reign?.members.length === 3
    check("members", await world.until(hasAll, 60_000), true)
  }
}

/** Each move sets a deadline, and the room's next move waits for it, so every deadline has to fire. */
const plays = async (servers: Servers, room: string, first: number, untilMs: number) => {
  const { world } = servers
  const chance = world.chance.stream(room)
  const acknowledged: Array<number> = []
  for (let move = first; world.nowMs < untilMs; move++) {
    await world.sleep(chance.between(0, 12_000))
    const client = await servers.join(room, { room, timeoutMs: 60_000 }).catch(() => null)
    if (client === null) continue
    const { fired, moves } = client.view
    check(`moves in ${room}`, acknowledged.filter((one) => !moves.includes(one)), [])
    check(`seat in ${room}`, moves.length === 0 || client.seat === 1, true)
    if (fired.length === moves.length) {
      const sent = client.moves.play({ move, withinMs: Math.round(chance.between(5_000, 25_000)) })
      await sent.then(() => acknowledged.push(move), () => {})
    }
    client.close()
  }
  return acknowledged
}

/** Returns the number of deadlines. */
export const storm = async (
  mode: Mode,
  seed: number,
  forMs: number,
  trace?: (line: string) => void
): Promise<number> => {
  const all: Array<number> = []
  await story({ mode, seed, signsIn: true, trace }, async (servers, world) => {
    await servers.start(1, 2, 3)
    const playing = Promise.all(rooms.map((room, at) => plays(servers, room, 1_000 * (at + 1), forMs)))
    const [acknowledged] = await Promise.all([playing, faults(servers, mode, forMs)])
    await world.sleep(30_000)
    // Without a quorum, deadlines wait for two minutes if a server that was replaced is still known.
    if (mode === "bully") await world.until(() => servers.fired.length >= acknowledged.flat().length, 120_000)
    await servers.asleep(...rooms)
    const fired = servers.fired
    for (const [at, room] of rooms.entries()) {
      const { fired, moves } = await servers.visit(room, room)
      check(
        `moves in ${room}`,
        [acknowledged[at]!.filter((one) => !moves.includes(one)), fired],
        [[], [...new Set(moves)]]
      )
      all.push(...moves)
    }
    check("deadlines", fired, all)
  })
  return all.length
}
