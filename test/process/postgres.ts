/** A private PostgreSQL server that stops with the test. */
import { spawnSync } from "node:child_process"
import { chmodSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import pg from "pg"
import { onTestFinished } from "vitest"
import { complete } from "./commands.ts"
import { Lan, temporaryDirectory } from "./nodes.ts"

/** Debian keeps the server's programs off the PATH. */
const debian = "/usr/lib/postgresql"
const bin =
  (existsSync(debian) ? readdirSync(debian) : []).map((version) => join(debian, version, "bin")).find((at) =>
    existsSync(join(at, "initdb"))
  ) ?? ""

export const hasPostgres = spawnSync(join(bin, "initdb"), ["--version"]).status === 0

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
  primary?: string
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
