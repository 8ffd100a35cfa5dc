/** A class plays behind a real nginx, configured as in docs/operations.md. Skipped if nginx is not installed. */
import assert from "node:assert/strict"
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { createServer } from "node:net"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { onTestFinished, test } from "vitest"
import { certificate } from "../browser/fixture/proxy.ts"
import { filledIn, hasNginx, startNginx } from "./nginx.ts"
import { eventually, Lan } from "./nodes.ts"
import { dialler, letIn, thirtyPlay } from "./pupils.ts"

const documented = /^server \{\n[^]*?^\}$/m.exec(
  readFileSync(new URL("../../../docs/operations.md", import.meta.url), "utf8")
)![0]

const freePort = (): Promise<number> =>
  new Promise((resolve) => {
    const server = createServer().listen(0, "127.0.0.1", () => {
      const { port } = server.address() as { readonly port: number }
      server.close(() => resolve(port))
    })
  })

test.skipIf(!hasNginx)("thirty players connect through a real nginx (skipped if it is not installed)", async () => {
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
  const server = filledIn(documented, {
    "listen 443 ssl": `listen 127.0.0.1:${port} ssl`,
    "/etc/ssl/game.example.pem": join(place, "cert.pem"),
    "/etc/ssl/game.example.key": join(place, "key.pem"),
    "127.0.0.1:8080": new URL(page).host
  })
  const nginx = startNginx(server)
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
