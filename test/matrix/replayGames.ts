/** The games of the replay stories, and a database for them that works in virtual time. */
import { Effect, Layer } from "effect"
import { DatabaseSync } from "node:sqlite"
import type { Statement } from "../../src/core/storage/Sql.ts"
import { game, move, Schema } from "../../src/entries/games.ts"
import { schema } from "../../src/layers/hosting/replays/ReplayTables.ts"
import { ClusterStorageError } from "../../src/services/cluster/ClusterStorage.ts"
import { ReplayDatabase } from "../../src/services/storage/ReplayDatabase.ts"

export const dayMs = 86_400_000

export const memoryDatabase = () => {
  const database = new DatabaseSync(":memory:")
  database.exec(schema)
  const faults = { isDown: false, isStuck: false, spareBytes: Infinity, bytesMaxByDefault: Infinity }
  const counts = { rows: 0 }
  const run = (statements: ReadonlyArray<Statement>) =>
    Effect.suspend(() =>
      faults.isStuck
        ? Effect.delay(new ClusterStorageError({ reason: "away", detail: "timed out" }), 30_000)
        : faults.isDown
        ? new ClusterStorageError({ reason: "away", detail: "down" })
        : Effect.succeed(
          statements.map(({ parts, values }) => database.prepare(parts.join("?")).all(...values)).at(-1) ?? []
        )
    )
  const services = Layer.succeed(ReplayDatabase, {
    read: (statement) => Effect.tap(run([statement]), (rows) => void (counts.rows += rows.length)),
    write: run,
    scrub: Effect.void,
    get bytesMaxByDefault() {
      return faults.bytesMaxByDefault
    },
    spareBytes: Effect.sync(() => faults.spareBytes)
  })
  const count = (table: string) => Number(database.prepare(`SELECT count(*) AS n FROM hostless_${table}`).get()!["n"])
  return { services, faults, count, counts, database }
}

/** Each note is a secret of its seat. Everybody sees how many there are. */
export const notes = (replays: object = {}, members: object = {}) =>
  game({
    name: "notes",
    players: { min: 2, max: 3 },
    replays: { keepMs: dayMs, ...replays },
    State: Schema.Struct({ notes: Schema.Record({ key: Schema.String, value: Schema.Array(Schema.String) }) }),
    Event: Schema.String,
    actionBytesMax: 8_000,
    setup: (ctx) => ({ notes: Object.fromEntries(ctx.players.map(({ seat }) => [seat, []])) }),
    view: ({ notes: all }) => ({ count: Object.values(all).flat().length }),
    privateView: ({ notes: all }, seat) => all[seat] ?? [],
    moves: {
      note: move(Schema.String, (state, text, ctx) => {
        state.notes[ctx.seat]!.push(text)
        ctx.announce(`you wrote ${text.slice(0, 50)}`, { to: ctx.seat })
        ctx.announce(`${ctx.name} wrote`)
      }),
      finish: (_, ctx) => ctx.end({ winner: ctx.seat })
    },
    ...members
  })

/** A ball moves by one in each tick, until somebody stops the game. */
export const rolling = (replays: object = {}, members: object = {}) =>
  game({
    name: "rolling",
    tickRate: 60,
    replays: { keepMs: dayMs, ...replays },
    State: Schema.Struct({ x: Schema.Int, trail: Schema.Array(Schema.Int) }),
    setup: () => ({ x: 0, trail: [] }),
    step: (state, _, ctx) => {
      state.x = ctx.tick
      state.trail = [...state.trail.slice(-19), ctx.random.int(0, 1e9)]
    },
    moves: { finish: (_, ctx) => ctx.end({ winner: ctx.seat }) },
    ...members
  })
