/** Brokers that use tokens or TLS. */
import { NodeContext } from "@effect/platform-node"
import { Effect, Exit, Random, Scope } from "effect"
import { strict as assert } from "node:assert"
import { execFileSync, spawnSync } from "node:child_process"
import { readFileSync } from "node:fs"
import type { AddressInfo } from "node:net"
import { join } from "node:path"
import { createServer } from "node:tls"
import { describe, onTestFinished, test } from "vitest"
import * as NatsServer from "../../../bench/broker/NatsServer.ts"
import * as Server from "../../../bench/broker/Server.ts"
import { eventually, Lan, Run, run, temporaryDirectory } from "../process/nodes.ts"

const has = (command: string, arg: string): boolean => spawnSync(command, [arg]).status === 0

const certificateFor = (name: string) => {
  const [cert, key] = [join(temporaryDirectory(), "cert.pem"), join(temporaryDirectory(), "key.pem")]
  const request = "req -x509 -newkey rsa:2048 -nodes -days 1 -subj /CN=broker -addext".split(" ")
  execFileSync("openssl", [...request, `subjectAltName=${name}`, "-keyout", key, "-out", cert], { stdio: "ignore" })
  return { cert, key }
}

/** Makes a server's address predictable, so that a certificate can name it. */
const seeded = <A, E, R>(effect: Effect.Effect<A, E, R>) => Effect.withRandom(effect, Random.make(process.pid))

const natsWith = async (configuration: string) => {
  const scope = Effect.runSync(Scope.make())
  onTestFinished(() => Effect.runPromise(Scope.close(scope, Exit.void)))
  return Effect.runPromise(
    NatsServer.make({ configuration }).pipe(seeded, Scope.extend(scope), Effect.provide(NodeContext.layer))
  )
}

const hosts = async (env: Record<string, string>): Promise<void> => {
  const node = new Run(new Lan().headless(), { ...env, GAME_QUIET: "" })
  await eventually("a host", async () => node.stderr.includes("is the host") || !node.running || null)
  assert.match(node.stderr, /is the host/)
  assert.doesNotMatch(node.stdout + node.stderr, /s3cret/)
}

const refusal = async (env: Record<string, string>): Promise<string> => {
  const { code, stderr } = await run(new Lan().headless(), env)
  assert.equal(code, 1)
  return stderr
}

describe.skipIf(!has("nats-server", "--version") || !has("openssl", "version"))(
  "NATS (needs nats-server and openssl)",
  () => {
    test("accepts the right token and refuses a wrong one", async () => {
      const { url } = await natsWith("authorization { token: \"s3cret\" }")
      await hosts({ GAME_TRANSPORT: url.replace("://", "://s3cret@") })
      assert.match(await refusal({ GAME_TRANSPORT: url.replace("://", "://guess@") }), /password or token/)
      assert.match(await refusal({ GAME_TRANSPORT: url.replace("nats://", "tls://s3cret@") }), /does not offer TLS/)
    })

    test("reports an untrusted certificate, and connects once it is trusted", async () => {
      const { cert, key } = certificateFor(`IP:${Effect.runSync(seeded(Server.loopback)).address}`)
      const { url } = await natsWith(`tls { cert_file: "${cert}", key_file: "${key}" }`)
      assert.match(
        await refusal({ GAME_TRANSPORT: url }),
        /certificate that this machine does not trust.*NODE_EXTRA_CA_CERTS/
      )
      await hosts({ GAME_TRANSPORT: url, NODE_EXTRA_CA_CERTS: cert })
      await hosts({ GAME_TRANSPORT: url.replace("nats:", "tls:"), NODE_EXTRA_CA_CERTS: cert })
    })
  }
)

test.skipIf(!has("openssl", "version"))("AMQP reports what is wrong with a certificate (needs openssl)", async () => {
  const { cert, key } = certificateFor("DNS:elsewhere.example")
  const server = createServer({ cert: readFileSync(cert), key: readFileSync(key) })
  await new Promise<void>((done) => server.listen(0, "127.0.0.1", done))
  onTestFinished(() => void server.close())
  const GAME_TRANSPORT = `amqps://127.0.0.1:${(server.address() as AddressInfo).port}`
  assert.match(await refusal({ GAME_TRANSPORT }), /certificate that this machine does not trust/)
  assert.match(await refusal({ GAME_TRANSPORT, NODE_EXTRA_CA_CERTS: cert }), /certificate for another name/)
})
