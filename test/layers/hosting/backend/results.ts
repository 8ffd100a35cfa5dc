/** Plays short matches on real processes, and compares the database with what the players saw. */
import { assert, onTestFinished } from "vitest"
import type { Room } from "../../../../src/browser/client/index.ts"
import type { Status } from "../../../../src/protocol/Status.ts"
import type { MatchResult } from "../../../../src/server/index.ts"
import { sleep } from "../../../journeys/process/nodes.ts"
import { postgres, session } from "../../../journeys/process/postgres.ts"
import { deploy } from "./project.ts"

const until = (room: Room, isDone: () => boolean) =>
  new Promise<void>((resolve) => {
    const stop = room.subscribe(() => isDone() && (stop(), resolve()))
    if (isDone()) resolve()
  })

/** Each of the 20 rooms plays `rounds` matches. With faults, a process is killed whenever half of the rooms finish one. */
export const play = async (shape: "peers" | "runners", rounds: number, hasFaults: boolean) => {
  const { url } = await postgres()
  const sql = await session(url)
  await sql("CREATE TABLE calls (key text); CREATE TABLE results (key text PRIMARY KEY, room text, result jsonb)")
  const cluster = await deploy(shape, { RESULTS: url, FAILING: `${hasFaults}` })
  const pairs = await Promise.all(
    Array.from(
      { length: 20 },
      (_, at) => Promise.all([0, 1].map((side) => cluster.join(`p${at}x${side}`, at + side, { room: `r${at}` })))
    )
  )
  onTestFinished(() => pairs.flat().forEach((room) => room.close()))
  const expected: Array<string> = []

  const begin = (pair: ReadonlyArray<Room>, round: number) => {
    for (const room of pair) room.setReady()
    return Promise.all(
      pair.map((room) => until(room, () => room.match!.round === round && room.match!.stage === "playing"))
    )
  }
  const finish = async (pair: ReadonlyArray<Room>, at: number, round: number) => {
    const winner = (at + round) % 2
    await Promise.all(pair.map((room, side) => room.moves.bid(side === winner ? 100 + round : at)))
    await Promise.all(pair.map((room) => until(room, () => room.match!.stage === "over")))
    expected.push(`r${at} ${round} p${at}x${winner} ${100 + round} 2`)
  }
  let killed = 0
  const kill = async (statuses: ReadonlyArray<Status>) => {
    const at = shape === "peers" ? statuses.findIndex(({ role }) => role === "host") : killed % 3
    await sleep(10 + 37 * killed++ % 150)
    await cluster.hosts[at]!.kill()
    await cluster.restart(at)
  }

  for (let round = 1; round <= rounds; round++) {
    await Promise.all(pairs.map((pair) => begin(pair, round)))
    for (const half of [0, 1]) {
      const statuses = await cluster.ready()
      const ending = pairs.map((pair, at) => at % 2 === half && finish(pair, at, round))
      await Promise.all([...ending, hasFaults && kill(statuses)])
    }
  }
  const count = async (table: string) => Number((await sql(`SELECT count(*) FROM ${table}`))[0]!["count"])
  const isWaiting = ({ rooms }: Status) => rooms.some(({ effects }) => effects!.pending > 0)
  for (let waitedMs = 0; (await cluster.ready()).some(isWaiting) && waitedMs < 60_000; waitedMs += 500) await sleep(500)
  const found = (await sql("SELECT room, result FROM results")).map((row) => {
    const { result, room } = row as { result: MatchResult; room: string }
    const { id, score } = result.players.find(({ seat }) => seat === result.winner)!
    return `${room} ${result.round} ${id} ${score} ${result.players.length}`
  })
  assert.sameMembers(found, expected)
  return { results: found.length, calls: await count("calls") }
}
