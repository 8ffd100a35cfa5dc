/** Real servers, started and stopped as hosting platforms do it. */
import assert from "node:assert/strict"
import { spawnSync } from "node:child_process"
import { readFileSync, writeFileSync } from "node:fs"
import { createServer } from "node:net"
import { join } from "node:path"
import { onTestFinished, test } from "vitest"
import { waitsForCommands } from "../../../src/programs/cli/Launchers.ts"
import { eventually, Lan, type Launcher, node, program, Run, run, sleep, temporaryDirectory } from "./nodes.ts"
import { hasPostgres, postgres, session } from "./postgres.ts"

const statusOf = (url: string): Promise<number> => fetch(url).then(({ status }) => status, () => 0)
const answers = (url: string, status: number) =>
  eventually(`${status} from ${url}`, async () => await statusOf(url) === status || null)

const serve = (lan = new Lan()) => ["serve", "--ip", lan.nextAddress(), "--discovery-port", `${lan.discoveryPort}`]

/** A script that runs the server, which is killed with the test even if it has lost its parent. */
const withServer = (start: (command: string, directory: string) => Run): Run => {
  const directory = temporaryDirectory()
  const [script, pid] = [join(directory, "server.sh"), join(directory, "pid")]
  writeFileSync(script, `echo $$ > ${pid}; exec "${node}" "${program}" ${serve().join(" ")}`)
  const launcher = start(`sh ${script}`, directory)
  onTestFinished(() => void (launcher.running && process.kill(Number(readFileSync(pid, "utf8")), "SIGKILL")))
  return launcher
}

test("only a script that waits for its commands is watched", () => {
  for (const script of ["a && b 2>&1 | tee log", "a 'x?y&z' \"&\" \\&", "# R&D's\n. ./.env\na --app . --share"]) {
    assert.ok(waitsForCommands(script), script)
  }
  for (
    const script of ["a &", "a &>log", "nohup a", "setsid a", "eval \"$a\"", "a; . ./b.sh", "p=\"$(a & echo $!)\""]
  ) {
    assert.ok(!waitsForCommands(script), script)
  }
})

const onLinux = test.skipIf(process.platform !== "linux")

onLinux("a server takes PORT, and stops when npm gets SIGTERM (needs Linux)", async () => {
  const npm = withServer((command, directory) => {
    writeFileSync(join(directory, "package.json"), JSON.stringify({ scripts: { start: "sh start.sh; true" } }))
    writeFileSync(join(directory, "start.sh"), `${command}\necho "exit code $?"`)
    return new Run(["start", "-s", "--prefix", directory], { PORT: "18431", npm_config_update_notifier: "false" }, [
      "npm"
    ])
  })
  assert.equal(new URL(await npm.firstLine()).port, "18431")
  npm.signal("SIGTERM")
  await npm.end()
  assert.match(npm.stdout, /exit code 0/)
  assert.match(npm.stderr, /Add --share/)
})

onLinux("a server in the background outlives its shell (needs Linux)", async () => {
  const env = { GAME_HTTP_PORT: "18432", PORT: "18431" }
  const shell = withServer((command) => new Run(["-c", `nohup ${command} & read line`], env, ["sh"], "pipe"))
  const { origin, port } = new URL(await shell.firstLine())
  assert.equal(port, "18432")
  shell.child.stdin!.end()
  await sleep(1_500)
  assert.equal(await statusOf(`${origin}/alive`), 204)
})

test.each([["is taken", "18434"], ["is not a port", "tcp://10.0.0.1:80"]])(
  "a server starts if PORT %s, and says so",
  async (_, PORT) => {
    const other = createServer().listen(18434)
    onTestFinished(() => void other.close())
    const server = new Run(serve(), { PORT })
    assert.match(new URL(await server.firstLine()).port, /^8[012]\d\d$/)
    await eventually("the warning", async () => /PORT (is 18434, which is taken|takes a number)/.exec(server.stderr))
  }
)

test.each(["GAME_HTTP_PORT", "GAME_ORIGIN", "GAME_PROXY_HOPS", "GAME_PROXY_HEADER"])(
  "an invalid %s is named",
  async (variable) => {
    const { code, stderr } = await run(serve(), { [variable]: "not valid" })
    assert.equal(code, 1)
    assert.match(stderr, new RegExp(`${variable}\\)? takes`))
  }
)

/** Some kernels allow no user namespaces. */
const nameless = spawnSync("unshare", ["--map-user=54321", "true"]).status === 0 ? "unshare --map-user=54321" : ""

/** A user without a name or a home, for whom every disk is read-only. */
const confined: Launcher = [
  "unshare",
  "-m",
  "sh",
  "-ec",
  `for path in / /tmp "$1"; do mount -o remount,bind,ro "$(findmnt -no TARGET -T "$path" | tail -1)"; done
  exec env -u HOME -u XDG_STATE_HOME ${nameless} "$0" "$@"`,
  node,
  program
]

const withDatabase = test.skipIf(!hasPostgres || spawnSync("unshare", ["-m", "true"]).status !== 0)

withDatabase("servers with read-only disks have each other's scripts (needs PostgreSQL and root)", async () => {
  const [lan, { url }] = [new Lan(), await postgres()]
  const sql = await session(url)
  await sql("CREATE ROLE bo LOGIN PASSWORD 'secret'; ALTER DEFAULT PRIVILEGES GRANT ALL ON TABLES TO bo")
  const start = (build: string, storage = url) => {
    const app = temporaryDirectory()
    for (const name of ["index.html", `${build}.js`]) writeFileSync(join(app, name), build)
    const env = { GAME_STORAGE: storage, GAME_ORIGIN: "https://a.example, https://b.example", PORT: "unused" }
    return lan.start({ command: ["serve", "--app", app], env, launcher: confined })
  }
  const old = await start("old")
  assert.equal(await statusOf(`${old.url}/new.js`), 404)
  const fresh = await start("new")
  assert.equal(await (await fetch(`${old.url}/new.js`)).text(), "new")
  await answers(`${fresh.url}/ready`, 204)
  old.signal("SIGTERM")
  assert.equal((await old.end()).code, 0, old.stderr)
  assert.equal(await (await fetch(`${fresh.url}/old.js`)).text(), "old")
  assert.match(old.stderr, /GAME_KEY is not set/)

  // The grants that 0.4.0 documents.
  await sql(`GRANT SELECT ON hostless_format TO bo; GRANT SELECT, INSERT, UPDATE ON hostless_registry TO bo;
    GRANT SELECT, INSERT, DELETE ON hostless_journal TO bo`)
  const limited = await start("third", url.replace("ada:", "bo:"))
  await answers(`${limited.url}/ready`, 204)
  await eventually(
    "the missing grant",
    async () => /GRANT SELECT, INSERT, UPDATE, DELETE ON hostless_files/.exec(limited.stderr)
  )

  await sql("ALTER SYSTEM SET default_transaction_read_only = on")
  await sql("SELECT pg_reload_conf()")
  await answers(`${fresh.url}/ready`, 503)
  await answers(`${fresh.url}/serving`, 200)
  assert.equal(await statusOf(`${fresh.url}/old.js`), 200)
})
