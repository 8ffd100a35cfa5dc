/** A private PostgreSQL server that stops with the test. */
import { spawnSync } from "node:child_process"
import { chmodSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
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

/** `before` is a command prefix that runs it elsewhere. */
export const postgres = async (address = new Lan().nextAddress(), before: ReadonlyArray<string> = []) => {
  const directory = temporaryDirectory()
  const data = join(directory, "data")
  chmodSync(directory, 0o777)
  // It refuses to run as root.
  const asUser = process.getuid!() === 0 ? ["runuser", "-u", "postgres", "--"] : []
  const run = (program: string, ...args: ReadonlyArray<string>) =>
    complete(directory, ...before, ...asUser, join(bin, program), "-D", data, ...args)
  writeFileSync(join(directory, "password"), "secret")
  await run("initdb", "--no-sync", "--username=ada", "--pwfile=password", "--auth=scram-sha-256")
  writeFileSync(join(data, "pg_hba.conf"), "host all all all scram-sha-256\n")
  const start = () => run("pg_ctl", "start", "--log=log", `--options=-h ${address} -k ''`)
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
  return { url: `postgres://ada:secret@${address}/postgres`, crash, signal, start }
}
