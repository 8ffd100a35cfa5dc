/** Sleeping rooms on real runners and PostgreSQL. Most are copies of one that was played through the public client. */
import pg from "pg"
import { locksOf } from "../../../src/core/cluster/Registry.ts"
import { after } from "../../../src/core/room/Recorded.ts"
import { numbered, type RoomState } from "../../../src/core/room/Room.ts"
import { groupOf, shardOf } from "../../../src/layers/server/placement/Ring.ts"
import { snapshotRow } from "../../../src/layers/server/rooms/RoomJournal.ts"
import { statementsOf } from "../../../src/layers/server/storage/postgres/PostgresStatements.ts"
import { uploadsOf } from "../../../src/layers/server/storage/postgres/PostgresValues.ts"
import { decodeBody } from "../../../src/protocol/Frame.ts"
import { RoomId } from "../../../src/protocol/Ids.ts"
import { statusOf } from "../../layers/hosting/backend/project.ts"
import { eventually, type RealNode } from "./nodes.ts"
import { session } from "./postgres.ts"
import { project } from "./runnerPools.ts"

export const dayMs = 86_400_000

export const asleep = (runners: ReadonlyArray<RealNode>) =>
  eventually(
    "sleep",
    async () => (await Promise.all(runners.map(statusOf))).every((one) => one?.rooms.length === 0) || null,
    {
      timeoutMs: 60_000
    }
  )

export const withOneRoom = async (url: string, size: number) => {
  const own = await project(url, true)
  const pool = await own.pool(1, size)
  const room = await pool.enter("first", "Ada")
  await room.moves.play(5)
  await room.moves.play(-30 * dayMs)
  room.close()
  await asleep(pool.runners)
  const [game, cluster, sql] = [own.games[0], `letters/${own.cluster}`, await session(url)]
  const [{ bytes }] = await sql(
    `SELECT bytes FROM hostless_journal WHERE cluster = '${cluster}' AND room = 'first' AND is_snapshot`
  )
  const first = decodeBody(bytes as Uint8Array) as RoomState

  const dueAt = (atMs: number): RoomState => {
    const { elapsedMs, originMs } = first.time!
    const arg = -Math.max(1, Math.round(atMs - originMs! - elapsedMs))
    return after(game, first, numbered({ _tag: "actions", by: 1, actions: [{ move: "play", arg }] } as never, first))
  }

  const copy = async (count: number, dueAtMs: (at: number) => number) => {
    const [{ registry }] = await sql(`SELECT registry FROM hostless_registry WHERE cluster = '${cluster}'`)
    const [group, { append }] = [groupOf(game), statementsOf(pg.escapeLiteral, cluster, "test", game.lifetime.roomMs)]
    for (let from = 0; from < count; from += 1_000) {
      const statements = append(
        group,
        Array.from({ length: 1_000 }, (_, at) => {
          const room = RoomId.make(`room-${from + at}`)
          const timed = dueAt(dueAtMs(from + at))
          const seats = [{ ...first.seats[0]!, account: { id: at === 0 ? "Ada" : `player-${from + at}`, data: null } }]
          const outbox = { ...first.outbox!, salt: (from + at).toString(16).padStart(32, "0") }
          const shard = shardOf(group, room)
          return snapshotRow(game, shard, locksOf(registry as never, group)[shard]!.epoch, {
            ...timed,
            room,
            seats,
            outbox
          })
        })
      )
      const given = uploadsOf(statements).map(({ text, values }) =>
        text.replace(/\$(\d+)/g, (_, number) => pg.escapeLiteral(values[number - 1]!))
      )
      await sql([...given, statements.text].join(";"))
    }
  }
  return { ...own, ...pool, copy, name: cluster }
}
