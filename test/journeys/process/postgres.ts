/** A private PostgreSQL server that stops with the test. */
import { spawnSync } from "node:child_process"
import { chmodSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import pg from "pg"
import { onTestFinished } from "vitest"
import { complete } from "./commands.ts"
import { eventually, Lan, Run, temporaryDirectory } from "./nodes.ts"

/** Debian keeps the server's programs off the PATH. */
const debian = "/usr/lib/postgresql"
const installed =
  (existsSync(debian) ? readdirSync(debian) : []).map((version) => join(debian, version, "bin")).find((at) =>
    existsSync(join(at, "initdb"))
  ) ?? ""

export const hasPostgres = spawnSync(join(installed, "initdb"), ["--version"]).status === 0

/** The programs of a package such as `postgresql=14`. They are kept where the user `postgres` can read them. */
export const fromCondaForge = async (spec: string): Promise<string> => {
  const prefix = join(tmpdir(), `hostless-conda-${spec.replace("=", "-")}`)
  if (!existsSync(join(prefix, "bin/initdb"))) {
    await complete(tmpdir(), "micromamba", "create", "-qy", "-p", prefix, "-c", "conda-forge", spec)
  }
  return join(prefix, "bin")
}

/** A connection that closes with the test. */
export const session = async (url: string) => {
  const client = new pg.Client(url).on("error", () => {})
  await client.connect()
  onTestFinished(() => client.end())
  return async (sql: string): Promise<ReadonlyArray<Record<string, unknown>>> => (await client.query(sql)).rows
}

/** The server and PgBouncer refuse to run as root. */
export const asUser = process.getuid!() === 0 ? ["runuser", "-u", "postgres", "--"] : []

/** `before` is a command prefix that runs it elsewhere. With `primary`, it is a standby of the server at that URL. */
export const postgres = async (
  address = new Lan().nextAddress(),
  before: ReadonlyArray<string> = [],
  primary?: string,
  bin = installed
) => {
  const directory = temporaryDirectory()
  const data = join(directory, "data")
  chmodSync(directory, 0o777)
  const run = (program: string, ...args: ReadonlyArray<string>) =>
    complete(directory, ...before, ...asUser, join(bin, program), "-D", data, ...args)
  writeFileSync(join(directory, "password"), "secret")
  await (primary === undefined
    ? run("initdb", "--no-sync", "--username=ada", "--pwfile=password", "--auth=scram-sha-256")
    : run("pg_basebackup", "--no-sync", "--checkpoint=fast", "--write-recovery-conf", `--dbname=${primary}`))
  writeFileSync(join(data, "pg_hba.conf"), "host all,replication all all scram-sha-256\nlocal all all scram-sha-256\n")
  const start = () => run("pg_ctl", "start", "--log=log", `--options=-h ${address} -k ${directory}`)
  const crash = () => run("pg_ctl", "stop", "--mode=immediate")
  /** Signals the server and all its children. */
  const signal = (name: NodeJS.Signals): void => {
    const pid = parseInt(readFileSync(join(data, "postmaster.pid"), "utf8"))
    process.kill(pid, name)
    spawnSync("pkill", [`-${name}`, "-P", `${pid}`])
  }
  await start()
  onTestFinished(async () => {
    if (!existsSync(join(data, "postmaster.pid"))) return
    signal("SIGCONT")
    await crash()
  })
  return { url: `postgres://ada:secret@${address}/postgres`, address, directory, run, crash, signal, start }
}

const bouncerAt = ["/usr/sbin/pgbouncer", "pgbouncer"].find((path) => spawnSync(path, ["--version"]).status === 0)

export const hasPgBouncer = bouncerAt !== undefined

/** Starts PgBouncer in transaction mode, and returns its URL. All clients share `poolSize` connections to the server. */
export const pgBouncer = async (
  { address, directory, url }: Awaited<ReturnType<typeof postgres>>,
  poolSize = 1
): Promise<string> => {
  const [users, ini] = [join(directory, "users"), join(directory, "bouncer.ini")]
  writeFileSync(users, `"ada" "secret"\n`)
  writeFileSync(
    ini,
    `[databases]\npostgres = host=${address}\n[pgbouncer]\nlisten_addr = ${address}\nunix_socket_dir =\n`
      + `auth_type = md5\nauth_file = ${users}\npool_mode = transaction\ndefault_pool_size = ${poolSize}\n`
  )
  const bouncer = new Run([...asUser.length > 0 ? ["-u", "postgres"] : [], ini], {}, [bouncerAt!])
  await eventually("PgBouncer", async () => bouncer.stderr.includes("process up") || null)
  return url.replace(address, `${address}:6432`)
}

const unusualSettings = {
  synchronous_commit: "off",
  extra_float_digits: "-3",
  bytea_output: "escape",
  default_transaction_isolation: "serializable",
  statement_timeout: "500",
  lock_timeout: "1",
  client_encoding: "LATIN1",
  DateStyle: "German",
  IntervalStyle: "sql_standard",
  TimeZone: "Pacific/Chatham",
  standard_conforming_strings: "off",
  backslash_quote: "off",
  array_nulls: "off",
  transform_null_equals: "on",
  quote_all_identifiers: "on",
  gin_fuzzy_search_limit: "1",
  search_path: "Ada''s \\ games"
}

/** A database on which nothing has its default, behind PgBouncer. `sql` runs on a direct connection with the defaults. */
export const unusualPostgres = async (poolSize = 1) => {
  const database = await postgres()
  const sql = await session(database.url)
  await sql(`CREATE SCHEMA "Ada's \\ games"`)
  for (const [name, value] of Object.entries(unusualSettings)) {
    await sql(`ALTER DATABASE postgres SET ${name} = '${value}'`)
  }
  return { url: await pgBouncer(database, poolSize), sql }
}
