/** A class plays behind a real nginx, configured as in docs/operations.md. Skipped if nginx is not installed. */
import assert from "node:assert/strict"
import { spawnSync } from "node:child_process"
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { createServer } from "node:net"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { onTestFinished, test } from "vitest"
import { certificate } from "../browser/fixture/proxy.ts"
import { eventually, Lan, Run } from "./nodes.ts"
import { dialler, letIn, thirtyPlay } from "./pupils.ts"

// Debian installs it in a directory that is only on root's PATH.
const PATH = `${process.env["PATH"]}:/usr/sbin`
const isThere = spawnSync("nginx", ["-v"], { env: { PATH } }).status === 0

const documented = /^server \{\n[^]*?^\}$/m.exec(
  readFileSync(new URL("../../docs/operations.md", import.meta.url), "utf8")
)![0]

const freePort = (): Promise<number> =>
  new Promise((resolve) => {
    const server = createServer().listen(0, "127.0.0.1", () => {
      const { port } = server.address() as { readonly port: number }
      server.close(() => resolve(port))
    })
  })

/** Substitutes local values into the documented configuration, and fails if a placeholder is missing. */
const setUp = (places: Readonly<Record<string, string>>): string =>
  Object.entries(places).reduce((text, [given, own]) => {
    assert.ok(text.includes(given), given)
    return text.replace(given, own)
  }, documented)

test.skipIf(!isThere)("thirty players connect through a real nginx (skipped if it is not installed)", async () => {
  const lan = new Lan()
  const { page } = await lan.start({
    command: ["serve", "--game", "gather"],
    args: ["--trust-proxy", "--origin", "https://game.example/pong/"]
  })
  const place = mkdtempSync(join(tmpdir(), "hostless-nginx-"))
  onTestFinished(() => rmSync(place, { recursive: true }))
  const port = await freePort()
  const { cert, key } = certificate()
  writeFileSync(join(place, "cert.pem"), cert)
  writeFileSync(join(place, "key.pem"), key)
  const server = setUp({
    "listen 443 ssl": `listen 127.0.0.1:${port} ssl`,
    "/etc/ssl/game.example.pem": join(place, "cert.pem"),
    "/etc/ssl/game.example.key": join(place, "key.pem"),
    "127.0.0.1:8080": new URL(page).host
  })
  const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"]
    .map((name) => `${name}_temp_path ${join(place, name)};`).join("\n")
  writeFileSync(
    join(place, "nginx.conf"),
    `daemon off;\npid ${
      join(place, "pid")
    };\nerror_log stderr;\nevents {}\nhttp {\naccess_log off;\n${temporary}\n${server}\n}\n`
  )
  const nginx = new Run(["-p", place, "-c", join(place, "nginx.conf"), "-e", "stderr"], { PATH }, ["nginx"])
  // SIGKILL would leave its workers running.
  onTestFinished(async () => {
    nginx.signal("SIGTERM")
    await nginx.ended
  })
  const address = `https://127.0.0.1:${port}/pong/`
  const dial = dialler(address, new URL("https://game.example/"), page)
  await eventually("nginx", async () => {
    assert.ok(nginx.running, nginx.stderr)
    return await letIn([dial(lan.nextAddress())]) === 1 || null
  })
  await thirtyPlay(lan, dial)

  // Each address is held to its quota, whatever headers a client sends.
  const one = lan.nextAddress()
  const crowd = Array.from({ length: 20 }, (_, i) => dial(one, { "x-forwarded-for": `192.0.2.${i}` }))
  assert.equal(await letIn(crowd), 16)
})
