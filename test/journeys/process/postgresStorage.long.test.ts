/** The PostgreSQL storage against real servers: fencing, faults, failover, TLS and PgBouncer. */
import { Context, Effect, Exit, Layer, Logger, Scope } from "effect"
import { randomBytes } from "node:crypto"
import { once } from "node:events"
import { readFileSync, writeFileSync } from "node:fs"
import { type AddressInfo, connect, createServer, type Socket } from "node:net"
import { join } from "node:path"
import { setTimeout } from "node:timers/promises"
import { assert, describe, onTestFinished, test } from "vitest"
import { apply } from "../../../src/core/cluster/Registry.ts"
import type { AnyGame } from "../../../src/games/Game.ts"
import { peerIdOf } from "../../../src/layers/node/virtual/VirtualNode.ts"
import { listingAt } from "../../../src/layers/server/rooms/RoomJournal.ts"
import * as ClusterStoragePostgres from "../../../src/layers/server/storage/postgres/ClusterStoragePostgres.ts"
import { copiesListedFromMs } from "../../../src/protocol/ExpiredCopy.ts"
import { encodeBody } from "../../../src/protocol/Frame.ts"
import { type Epoch, mainRoom, RoomId, SeatId, Seq } from "../../../src/protocol/Ids.ts"
import type { Applicant } from "../../../src/protocol/Registry.ts"
import { createPool } from "../../../src/server/postgres/index.ts"
import { ClusterStorage, type ClusterStorageError } from "../../../src/services/cluster/ClusterStorage.ts"
import { CurrentGame } from "../../../src/services/host/CurrentGame.ts"
import { ClusterConfig } from "../../../src/services/node/ClusterConfig.ts"
import { tallyOf } from "../../layers/node/mesh/tally.ts"
import { game } from "../../layers/server/fleet.ts"
import { complete } from "./commands.ts"
import { eventually } from "./nodes.ts"
import { asUser, hasPgBouncer, hasPostgres, pgBouncer, postgres, session } from "./postgres.ts"

type Request<A> = Effect.Effect<A, ClusterStorageError>

const group = "v1-1"
const layerOf = (url: string, rules: AnyGame = game) =>
  Layer.provide(ClusterStoragePostgres.layer({ url }), [ClusterConfig.layer(), CurrentGame.layer(rules)])

const open = async (url: string, log: Array<string> = [], rules: AnyGame = game) => {
  const scope = Effect.runSync(Scope.make())
  onTestFinished(() => Effect.runPromise(Scope.close(scope, Exit.void)))
  const logger = Logger.replace(Logger.defaultLogger, Logger.map(Logger.logfmtLogger, (line) => void log.push(line)))
  const built = Effect.provide(Layer.buildWithScope(layerOf(url, rules), scope), logger)
  return Context.get(await Effect.runPromise(built), ClusterStorage)
}

/** Any request can time out on a busy machine, so these repeat it as a runner would. */
const works = async <A>(request: Request<A>): Promise<A> =>
  (await eventually(
    "a success",
    () => Effect.runPromise(Effect.match(request, { onFailure: () => null, onSuccess: (value) => ({ value }) }))
  )).value
const fails = (request: Request<unknown>, cause: RegExp, expected = "away") =>
  eventually(`a failure with ${cause}`, () =>
    Effect.runPromise(Effect.match(request, {
      onFailure: ({ detail, reason }) => reason === expected && cause.test(detail) ? detail : null,
      onSuccess: () => null
    })))
const starting = (url: string) =>
  Effect.provide(Effect.flatMap(ClusterStorage, ({ registry }) => registry), layerOf(url))

const row = (epoch: Epoch, seq: number, shard = 0) => ({
  room: mainRoom,
  shard,
  epoch,
  seq: Seq.make(seq),
  isSnapshot: false,
  bytes: Uint8Array.of(0, 39, 92, 255)
})

/** Replaces the owner of shard 0, and returns the new epoch. */
const takeOver = async ({ commit, registry }: ClusterStorage["Type"]): Promise<Epoch> => {
  const place = { name: "it's \\", address: "127.0.0.1", port: 1, group }
  const applicant = { ...place, peerId: peerIdOf(0), process: "0".repeat(32) } as Applicant
  const { joined } = await works(
    Effect.flatMap(registry, ({ joined }) => commit({ _tag: "join", applicant, joined, atMs: 1 }))
  )
  return (await works(commit({ _tag: "acquire", by: joined, shards: [0] }))).locks[group]![0]!.epoch
}

/** Forwards each connection to the server at a megabyte a second. */
const slowLink = async (address: string) => {
  let isStalled = false
  const forward = (from: Socket, to: Socket): void => {
    from.on("error", () => {}).on("close", () => isStalled || to.destroy())
    from.on("data", async (data: Buffer) => {
      from.pause()
      await setTimeout(data.length / 1_000)
      if (!isStalled) to.write(data)
      from.resume()
    })
  }
  const server = createServer((near) => {
    const far = connect(5432, address)
    forward(near, far)
    forward(far, near)
  }).listen(0, "127.0.0.1")
  await once(server, "listening")
  onTestFinished(() => void server.close())
  return { port: (server.address() as AddressInfo).port, stall: () => void (isStalled = true) }
}

describe.skipIf(!hasPostgres)("the PostgreSQL storage (skipped where none is installed)", () => {
  test("commits its journal synchronously, even if the database's default is not to", async () => {
    const { url } = await postgres()
    const sql = await session(url)
    await sql(
      `DO $$ BEGIN EXECUTE format('ALTER DATABASE %I SET synchronous_commit = off', current_database()); END $$`
    )
    const storage = await open(url)
    const epoch = await takeOver(storage)
    await sql("ALTER TABLE hostless_journal ADD CHECK (current_setting('synchronous_commit') = 'on')")
    assert.isTrue(await works(storage.append(group, [row(epoch, 1)])))
  })

  test("never stores a row of an old epoch after a takeover by any release, whatever the default isolation", async () => {
    const { url } = await postgres()
    const sql = await session(url)
    await sql("ALTER ROLE ada SET default_transaction_isolation = 'repeatable read'")
    const storage = await open(url)
    let epoch = await takeOver(storage)
    // Slow commits on both tables widen the windows in which a write and a takeover overlap.
    await sql(`
      CREATE FUNCTION slow() RETURNS trigger AS 'BEGIN PERFORM pg_sleep(0.03); RETURN NULL; END' LANGUAGE plpgsql;
      CREATE CONSTRAINT TRIGGER slow AFTER UPDATE ON hostless_registry INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION slow();
      CREATE FUNCTION late() RETURNS trigger AS 'BEGIN PERFORM pg_sleep(0.05); RETURN NULL; END' LANGUAGE plpgsql;
      CREATE CONSTRAINT TRIGGER late AFTER INSERT ON hostless_journal INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION late()`)
    const count = async (of: Epoch) => (await sql(`SELECT FROM hostless_journal WHERE epoch = ${of}`)).length
    const state = { seq: 0, isRunning: true }
    const writers = Array.from({ length: 5 }, async () => {
      const { append } = await open(url)
      while (state.isRunning) await Effect.runPromise(Effect.ignore(append(group, [row(epoch, ++state.seq)])))
    })
    const atTakeover = new Map<Epoch, number>()
    for (let round = 0; round < 15; round++) {
      const old = epoch
      await eventually("writes", async () => await count(old) > 5 || null, { everyMs: 7 })
      const registry = await works(storage.registry)
      const leaving = { _tag: "say", by: registry.joined, what: "leaving" } as const
      const next = apply(registry, leaving)
      // A runner of an older release just updates the row.
      const update = `UPDATE hostless_registry SET version = ${next.version}, registry = $$${JSON.stringify(next)}$$
        WHERE cluster NOT LIKE 'restore of %'`
      await (round % 2 === 0 ? works(storage.commit(leaving)) : sql(update))
      atTakeover.set(old, await count(old))
      epoch = await takeOver(storage)
    }
    state.isRunning = false
    await Promise.all(writers)
    for (const [old, rows] of atTakeover) assert.equal(await count(old), rows)
  })

  test("names each fault of a running database, keeps reading, and recovers", async () => {
    const { url } = await postgres()
    const sql = await session(url)
    await sql("CREATE ROLE bo LOGIN PASSWORD 'secret'; GRANT CREATE ON SCHEMA public TO bo")
    const storage = await open(url.replace("ada", "bo"))
    const epoch = await takeOver(storage)
    await sql(`CREATE FUNCTION no_space() RETURNS trigger AS 'BEGIN RAISE disk_full; END' LANGUAGE plpgsql`)
    const set = (setting: string) => [`ALTER SYSTEM SET ${setting}`, "SELECT pg_reload_conf()"]
    const faults: ReadonlyArray<readonly [RegExp, ReadonlyArray<string>, ReadonlyArray<string>]> = [
      [/read-only/, set("default_transaction_read_only = on"), set("default_transaction_read_only = off")],
      [/permission denied/, ["REVOKE UPDATE ON hostless_registry FROM bo"], ["GRANT ALL ON hostless_registry TO bo"]],
      [/lacks permission/, ["REVOKE INSERT ON hostless_registry FROM bo"], ["GRANT ALL ON hostless_registry TO bo"]],
      [/lock/, ["BEGIN; SELECT FROM hostless_registry FOR UPDATE"], ["COMMIT"]],
      [/lock/, ["BEGIN; LOCK hostless_journal"], ["COMMIT"]],
      [
        /disk is full/,
        ["CREATE TRIGGER t BEFORE INSERT ON hostless_journal FOR EACH ROW EXECUTE FUNCTION no_space()"],
        [
          "DROP TRIGGER t ON hostless_journal"
        ]
      ],
      [/synchronous replica/, set("synchronous_standby_names = gone"), set("synchronous_standby_names = ''")]
    ]
    for (const [cause, begin, end] of faults) {
      for (const statement of begin) await sql(statement)
      for (const _ of [1, 2]) await fails(storage.probe!, cause)
      await works(storage.registry)
      assert.isAtMost((await sql("SELECT FROM pg_stat_activity WHERE wait_event = 'SyncRep'")).length, 1)
      for (const statement of end) await sql(statement)
      await works(storage.probe!)
    }
    assert.isTrue(await works(storage.append(group, [row(epoch, 1)])))
    assert.deepEqual(await sql("SELECT bytes FROM hostless_journal"), [{ bytes: Buffer.from(row(epoch, 1).bytes) }])
  })

  test("never reads from a standby, and follows a failover to it", async () => {
    const primary = await postgres()
    const epoch = await takeOver(await open(primary.url))
    const standby = await postgres(undefined, [], primary.url)
    const storage = await open(`postgres://ada:secret@${standby.address},${primary.address}/postgres`)
    await works(storage.probe!)
    await primary.crash()
    await fails(storage.registry, /standby/)
    await standby.run("pg_ctl", "promote")
    assert.isTrue(await works(storage.append(group, [row(epoch, 1)])))
  })

  test("an app's pool skips a standby, outlives its connections, and keeps to its own timeouts", async () => {
    const primary = await postgres()
    const standby = await postgres(undefined, [], primary.url)
    const pool = createPool(`postgres://ada:secret@${standby.address},${primary.address}/postgres`, { max: 2 })
    onTestFinished(() => pool.end())
    await pool.query("CREATE TABLE wins AS SELECT 1 AS n FROM pg_sleep(2.1)")
    const lost = new Promise((resolve) => pool.once("error", resolve))
    await (await session(primary.url))(
      "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'hostless'"
    )
    await lost
    const client = await pool.connect()
    for (const statement of ["BEGIN", "DELETE FROM wins", "ROLLBACK"]) await client.query(statement)
    client.release()
    const answers = await Promise.all(Array.from({ length: 5 }, () => pool.query("SELECT n FROM wins")))
    assert.deepEqual([answers.flatMap(({ rows }) => rows).length, pool.totalCount], [5, 2])

    const silent = createServer((socket) => socket.resume()).listen(0, "127.0.0.1")
    await once(silent, "listening")
    onTestFinished(() => void silent.close())
    for (
      const [address, options, cause] of [
        [primary.url, { query_timeout: 50 }, /timeout/],
        [primary.url.replace("secret", "wrong"), {}, /authentication failed/],
        [
          `postgres://ada@127.0.0.1:${(silent.address() as AddressInfo).port}`,
          { connectionTimeoutMillis: 50 },
          /connection timeout/
        ]
      ] as const
    ) {
      const failing = createPool(address, options)
      assert.match(await failing.query("SELECT pg_sleep(1)").then(() => "", String), cause)
      await failing.end()
    }
    assert.throws(() => createPool(`${primary.url}?sslmode=maybe`), "sslmode must be")
  })

  test("connects as psql does, or stops with the cause", async () => {
    const { address, directory, url } = await postgres()
    const sql = await session(url)
    await fails(starting(`${url}?sslmode=require`), /does not offer TLS/, "refused")
    for (const name of ["server", "other"]) {
      const files = ["-keyout", `data/${name}.key`, "-out", `data/${name}.crt`]
      await complete(directory, ...asUser, "openssl", "req", "-x509", "-nodes", "-subj", `/CN=${name}`, ...files)
    }
    await sql("ALTER SYSTEM SET ssl = on")
    await sql("SELECT pg_reload_conf(); CREATE ROLE bo LOGIN PASSWORD 'secret'")
    const [root, passfile] = [join(directory, "data/server.crt"), join(directory, "pgpass")]
    writeFileSync(passfile, "*:*:*:bo:wrong\n*:5432:postgres:ada:secret\n", { mode: 0o600 })
    for (
      const good of [
        `${url}?sslmode=require&channel_binding=require`,
        `${url}?sslmode=verify-ca&sslrootcert=${root}`,
        `${url}?sslmode=verify-full&sslrootcert=${root}&host=server&hostaddr=${address}`,
        `host=${directory} user=ada dbname=postgres passfile=${passfile} sslmode=require`
      ]
    ) {
      await works(starting(good))
      const pool = createPool(good)
      const { rows } = await pool.query("SELECT ssl, $1::int AS n FROM pg_stat_ssl WHERE pid = pg_backend_pid()", [7])
      assert.deepEqual(rows, [{ ssl: !good.startsWith("host="), n: 7 }])
      await pool.end()
    }
    for (
      const [query, warning] of [
        ["sslmode=require", /not verified.*SELF_SIGNED.*verify-full/],
        [`sslmode=verify-ca&sslrootcert=${root}`, /not verified.*does not match/],
        [`sslrootcert=${root.replace("server.crt", "other.crt")}`, /not verified.*not encrypted/],
        [`sslmode=require&sslrootcert=${root}&host=server&hostaddr=${address}`, null],
        ["sslmode=no-verify", null]
      ] as const
    ) {
      const log: Array<string> = []
      await works((await open(`${url}?${query}`, log)).probe!)
      const warnings = log.filter((line) => line.includes("certificate"))
      assert.deepEqual(warnings.map((line) => warning?.test(line)), warning === null ? [] : [true], log.join())
    }
    for (
      const [bad, cause] of [
        [`${url}?ssl=true`, /TLS .* failed: self.signed/],
        [`${url}?sslmode=verify-full&sslrootcert=${root}`, /TLS .* failed/],
        [`${url}?sslmode=require&sslrootcert=${root.replace("server.crt", "other.crt")}`, /TLS .* failed/],
        [`${url}?sslmode=verify-full&sslrootcert=none.pem`, /sslrootcert/],
        [`${url}?sslmode=disable&channel_binding=require`, /channel binding/],
        [`${url}?passfile=none`.replace(":secret", ""), /asks for a password/],
        [`${url}2`, /does not exist/],
        [url.replace("ada", "bo"), /permission/]
      ] as const
    ) assert.notInclude(await fails(starting(bad), cause, "refused"), "secret")
    await sql("GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA public TO bo")
    await works((await open(url.replace("ada", "bo"))).probe!)
  })

  test("deletes expired rooms at the start, and reports if it cannot", async () => {
    const { url } = await postgres()
    const [sql, log] = [await session(url), [] as Array<string>]
    const first = await open(url)
    await works(first.append(group, [row(await takeOver(first), 1)]))
    await sql(`
      INSERT INTO hostless_journal SELECT cluster, shard_group, 'old' || n, 1, 1, true, 0, '', now() - interval '31 days'
        FROM hostless_journal, generate_series(1, 450) AS n;
      CREATE FUNCTION veto() RETURNS trigger AS $$ BEGIN RAISE 'vetoed'; END $$ LANGUAGE plpgsql;
      CREATE TRIGGER veto BEFORE DELETE ON hostless_journal FOR EACH ROW EXECUTE FUNCTION veto()`)
    await open(url, log)
    await eventually("a warning", async () => log.find((line) => /room cleanup failed.*vetoed/.test(line)) ?? null)
    await sql("DROP TRIGGER veto ON hostless_journal")
    await open(url)
    await eventually("the cleanup", async () => (await sql("TABLE hostless_journal")).length === 1 || null)
    assert.lengthOf(await works(first.journal(group, mainRoom)), 1)
  })

  test("deletes no room with a waiting effect", async () => {
    const { url } = await postgres()
    const [sql, storage] = [await session(url), await open(url)]
    const epoch = await takeOver(storage)
    const named = (name: string) => ({ ...row(epoch, 1), room: name as RoomId })
    const list = (shard: number, ...rooms: ReadonlyArray<string>) => (
      { ...named(`\u00d8utbox-${shard}`), bytes: encodeBody(rooms, "msgpack") }
    )
    await works(storage.append(group, [named("waiting"), named("done"), list(0, "waiting"), list(1)]))
    await sql("UPDATE hostless_journal SET written = written - interval '31 days'")
    await open(url)
    await eventually("the cleanup", async () => (await sql("TABLE hostless_journal")).length < 4 || null)
    assert.sameDeepMembers(
      [...await sql("SELECT room FROM hostless_journal")],
      [{ room: "waiting" }, { room: "\u00d8utbox-0" }]
    )
  })

  test("deletes no listed room, whatever the database's clock says", async () => {
    const { url } = await postgres()
    const [sql, timeless] = [await session(url), await open(url)]
    const epoch = await takeOver(timeless)
    const listed = (name: string, atMs: number) => ({
      ...row(epoch, 1),
      room: RoomId.make(name),
      listing: listingAt(atMs)
    })
    await works(timeless.append(group, [listed("timeless", 1)]))
    const lasting = tallyOf({ tickRate: 10, lifetime: { roomMs: 60_000 } })
    await works(
      (await open(url, [], lasting)).append(group, [listed("suspended", 1), listed("copy", copiesListedFromMs)])
    )
    await sql("UPDATE hostless_journal SET written = written - interval '10 years'")
    await open(url, [], lasting)
    await eventually("the cleanup", async () => (await sql("TABLE hostless_journal")).length < 3 || null)
    assert.deepEqual(await sql("SELECT room FROM hostless_journal ORDER BY 1"), [
      { room: "copy" },
      { room: "suspended" }
    ])
  })

  test("keeps rooms and accounts out of the server's log when a statement fails", async () => {
    const { directory, url } = await postgres()
    const storage = await open(url, [], tallyOf({ tickRate: 10, lifetime: { roomMs: 60_000 } }))
    const players = [{ seat: SeatId.make(1), name: "Ada Example", id: "account-ada" }]
    const listing = { wakeAtMs: 1, deadlineAtMs: null, stage: null, players }
    const stored = {
      ...row(await takeOver(storage), 1),
      isSnapshot: true,
      bytes: Buffer.from("the hidden word"),
      listing
    }
    const sql = await session(url)
    await sql("BEGIN; LOCK hostless_journal, hostless_rooms")
    const search = { groups: [group], after: null, limit: 1, containing: Buffer.from("account-ada") }
    const requests = [
      storage.append(group, [stored]),
      storage.rooms!.listed("account-ada"),
      storage.rooms!.search!(search)
    ]
    await Promise.all(requests.map((request) => fails(request, /lock/)))
    await sql("ROLLBACK")
    assert.isTrue(await works(storage.append(group, [stored])))
    assert.deepEqual(await works(storage.rooms!.listed("account-ada")), [{ room: mainRoom, listing }])

    const log = readFileSync(join(directory, "log"), "latin1")
    assert.include(log, "INSERT INTO hostless_journal")
    const decoded = Array.from(log.matchAll(/[\w+/]{12,}/g), ([text]) => Buffer.from(text, "base64").toString("latin1"))
    assert.notMatch([log, ...decoded].join(), /hidden word|account-ada|Ada Example/)
  })

  test("carries a large row over a slow link beside small ones, and gives up only when the link stalls", async () => {
    const { address, url } = await postgres()
    const link = await slowLink(address)
    const storage = await open(url.replace(address, `127.0.0.1:${link.port}`))
    const epoch = await takeOver(storage)
    const large = { ...row(epoch, 1), room: RoomId.make("large"), isSnapshot: true, bytes: randomBytes(3_000_000) }
    const upload = Effect.runPromise(storage.append(group, [large]))
    await eventually("the upload", async () => storage.isTransferring() || null, { everyMs: 10 })
    assert.isTrue(await works(storage.append(group, [row(epoch, 1)])))
    await works(storage.commit({ _tag: "say", by: 1, what: "known" }))
    assert.isTrue(storage.isTransferring())
    assert.isTrue(await upload)
    const [found] = await Effect.runPromise(storage.journal(group, large.room))
    assert.isTrue(large.bytes.equals(found!.bytes))

    const requests: ReadonlyArray<Request<unknown>> = [
      storage.journal(group, large.room),
      storage.append(group, [large])
    ]
    const failures = requests.map((request) => Effect.runPromise(Effect.flip(request)))
    await setTimeout(500)
    link.stall()
    for (const failure of failures) assert.match((await failure).detail, /not responding \(no answer for 2 s\)/)
    assert.isFalse(storage.isTransferring())
  })

  test("writes less than 1 KB to the log for a small row", async () => {
    const { url } = await postgres()
    const [sql, storage] = [await session(url), await open(url)]
    const epoch = await takeOver(storage)
    const position = async () => Number((await sql("SELECT pg_current_wal_lsn() - '0/0' AS at"))[0]!["at"])
    const before = await position()
    for (let seq = 1; seq <= 500; seq++) {
      await works(storage.append(group, [{ ...row(epoch, seq), bytes: randomBytes(100) }]))
    }
    assert.isBelow((await position() - before) / 500, 1_000)
  })

  test.skipIf(!hasPgBouncer)("works behind PgBouncer in transaction mode (skipped without it)", async () => {
    const pooled = await pgBouncer(await postgres())
    for (const storage of [await open(pooled), await open(pooled)]) {
      assert.isTrue(await works(storage.append(group, [row(await takeOver(storage), 1)])))
      const large = { ...row(await takeOver(storage), 1), isSnapshot: true, bytes: randomBytes(500_000) }
      assert.isTrue(await works(storage.append(group, [large])))
      assert.isTrue(large.bytes.equals((await works(storage.journal(group, mainRoom)))[0]!.bytes))
      await works(storage.probe!)
    }
    await fails(starting(pooled.replace("secret", "guess")), /authentication failed/, "refused")
  })
})
