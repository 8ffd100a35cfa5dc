/** `doctor` and `play` name what is wrong with a server's certificate. */
import { execSync, spawnSync } from "node:child_process"
import { readFileSync } from "node:fs"
import { createServer as createPlainServer, type Server } from "node:http"
import { createServer } from "node:https"
import type { AddressInfo } from "node:net"
import { join } from "node:path"
import { assert, describe, onTestFinished, test } from "vitest"
import type { Checkup } from "../../../src/core/diagnosis/Checkup.ts"
import { newLink } from "../nat/sites.ts"
import { run, temporaryDirectory } from "./nodes.ts"

const listening = async (server: Server): Promise<string> => {
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve))
  onTestFinished(() => void server.close().closeAllConnections())
  return `127.0.0.1:${(server.address() as AddressInfo).port}`
}

/** Starts an HTTPS server. In `env`, Node trusts the authority that signed its certificate. */
const serve = async ({ days = 1, isSelfSigned = false, name = "IP:127.0.0.1" }) => {
  const cwd = temporaryDirectory()
  const request = "openssl req -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256"
  execSync(
    `${request} -x509 -subj /CN=authority -keyout ca.key -out ca.pem
    ${request} -subj /CN=game -addext subjectAltName=${name} -keyout key | openssl x509 -req -copy_extensions copy \
      -days ${days} ${isSelfSigned ? "-key key" : "-CA ca.pem -CAkey ca.key"} -out cert`,
    { cwd, stdio: "pipe" }
  )
  const [key, cert] = ["key", "cert"].map((file) => readFileSync(join(cwd, file)))
  const host = await listening(createServer({ key, cert }, (_, response) => response.end("{}")))
  return { host, env: { GAME_IP: "127.0.0.1", NODE_EXTRA_CA_CERTS: join(cwd, "ca.pem") } }
}

const refusal = async (args: ReadonlyArray<string>, env: Record<string, string> = {}): Promise<string> => {
  const { code, stderr } = await run(args, { GAME_IP: "127.0.0.1", ...env })
  assert.equal(code, 1)
  return stderr
}

describe.skipIf(spawnSync("openssl", ["version"]).status !== 0)("a certificate (needs openssl)", () => {
  test.each([
    ["has expired", { days: 0 }],
    ["is for other.example, not for 127.0.0.1", { name: "DNS:other.example" }],
    ["is not trusted, because it is self-signed", { isSelfSigned: true }]
  ])("that %s is named for a site, a meeting server and credentials", async (problem, options) => {
    const { env, host } = await serve(options)
    assert.include(await refusal(["doctor", `https://${host}/`], env), `certificate ${problem}`)
    const servers = ["--relay", `wss://${host}`, "--turn-credentials", `https://${host}/turn`]
    const { checks }: Checkup = JSON.parse((await run(["doctor", "--json", ...servers], env)).stdout)
    const named = checks.filter(({ detail }) => detail.includes(`certificate ${problem}`))
    assert.deepEqual(named.map(({ code }) => code), ["meeting-unreachable", "credentials-failed"])
  })

  test("from an unknown authority is named after a redirect, and by play", async () => {
    const { host } = await serve({})
    const plain = await listening(
      createPlainServer(({ url }, response) => response.writeHead(308, { location: `https://${host}${url}` }).end())
    )
    assert.include(await refusal(["doctor", `http://${plain}/`]), "its issuer is unknown")
    assert.include(
      await refusal(["play", "--headless", "--join", newLink(`https://${host}/`)]),
      "its issuer is unknown"
    )
  })

  test("is not blamed if it is valid, or if the port has no HTTPS", async () => {
    const { env, host } = await serve({})
    assert.notInclude((await run(["doctor", "--relay", `wss://${host}`], env)).stdout, "certificate")
    assert.include(await refusal(["doctor", `https://${await listening(createPlainServer())}/`]), "not speak HTTPS")
  })
})
