/** `jwtAuth` against an identity provider on loopback. */
import { exportJWK, generateKeyPair, type JWK, SignJWT, UnsecuredJWT } from "jose"
import { once } from "node:events"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import { assert, expect, it, onTestFinished, vi } from "vitest"
import { reasonOf } from "../../../../src/core/data/Refusal.ts"
import { jwtAuth, type JwtOptions, refuse, type SignedIn } from "../../../../src/server/index.ts"
import { groundsIn } from "../../../../src/services/backend/Grounds.ts"

const inSeconds = (seconds: number) => Math.floor(Date.now() / 1_000) + seconds
const usual = () => ({ iss: "login", aud: "game", sub: "ada", exp: inSeconds(600) })
const pass = (minutes: number) => vi.setSystemTime(Date.now() + minutes * 60_000)

const provider = async (options: Partial<JwtOptions> = {}) => {
  const state = { keys: [] as Array<JWK>, downloads: 0, status: 200 }
  const server = createServer((_, response) => {
    state.downloads++
    response.writeHead(state.status).end(JSON.stringify({ keys: state.keys }))
  })
  await once(server.listen(0, "127.0.0.1"), "listening")
  vi.useFakeTimers({ toFake: ["Date"] })
  onTestFinished(() => {
    vi.useRealTimers()
    server.close().closeAllConnections()
  })
  const jwksUrl = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`
  const onAuth = jwtAuth({ jwksUrl, issuer: "login", audience: "game", ...options })
  const addKey = async (header: { kid?: string } = {}, alg = "ES256") => {
    const { privateKey, publicKey } = await generateKeyPair(alg)
    state.keys.push({ ...await exportJWK(publicKey), ...header })
    return (claims = {}) =>
      new SignJWT({ ...usual(), ...claims }).setProtectedHeader({ alg, ...header }).sign(privateKey)
  }
  const check = async (token: Promise<string> | string | null): Promise<string> => {
    const result = await onAuth({ token: await token, room: null, signal: new AbortController().signal })
    const [grounds, { expiresAt, id }] = [groundsIn(result), result as SignedIn]
    return reasonOf(result) === null
      ? `${id} for ${expiresAt!.getTime() / 1_000 - inSeconds(0)} s`
      : `${grounds?.isTemporary ? "temporary" : "final"}: ${grounds?.why ?? reasonOf(result)}`
  }
  return { addKey, check, state }
}

it("tolerates clock skew, and says why it refuses a token", async () => {
  const { addKey, check } = await provider({ account: ({ sub }) => sub === "eve" ? refuse("Banned.") : {} })
  const sign = await addKey({ kid: "a" }, "RS256")
  const cases: ReadonlyArray<readonly [Parameters<typeof check>[0], RegExp]> = [
    [sign({ nbf: inSeconds(50), iat: inSeconds(50), aud: ["api", "game"] }), /^ada for 600 s/],
    [sign({ exp: inSeconds(-20) }), /^ada for 40 s/],
    [sign({ nbf: inSeconds(90) }), /^temporary: .*clock.*becomes valid/],
    [sign({ exp: inSeconds(-90) }), /^temporary: .*clock.*expired/],
    [sign({ iss: "login/" }), /^final: .*"iss" is "login\/", not "login"/],
    [sign({ aud: "other" }), /^final: .*"aud" is "other"/],
    [sign({ aud: undefined }), /^final: .*no "aud".*client_id/],
    [sign({ exp: undefined }), /^final: .*no "exp"/],
    [sign({ exp: Date.now() }), /^final: .*"exp" is in milliseconds/],
    [sign({ sub: 7 }), /^final: .*"sub" is 7/],
    [sign({ sub: "" }), /^final: .*"sub" is ""/],
    [sign({ sub: "eve" }), /^final: Banned/],
    [new UnsecuredJWT(usual()).encode(), /^final/],
    [new SignJWT(usual()).setProtectedHeader({ alg: "HS256" }).sign(new Uint8Array(32)), /^final: .*public key/],
    ["opaque", /^final: .*not a JWT/],
    [null, /^final: .*no token/]
  ]
  for (const [token, expected] of cases) assert.match(await check(token), expected)
})

it("accepts a token without aud only by its issuer and another claim", async () => {
  const { addKey, check } = await provider({ audience: undefined, claims: { client_id: "web" } })
  const sign = await addKey()
  assert.match(await check(sign({ aud: undefined, client_id: "web" })), /^ada/)
  for (const claims of [{}, { client_id: "shop" }, { client_id: "web", iss: "other" }]) {
    assert.match(await check(sign({ aud: undefined, ...claims })), /^final/)
  }
})

it.each([
  {},
  { claims: { client_id: undefined } },
  { audience: "" },
  { audience: "a", issuer: undefined },
  { aud: "a" }
])(
  "rejects the options %j",
  (options) => {
    assert.throws(() => jwtAuth({ jwksUrl: "http://127.0.0.1/", issuer: "login", ...options } as never), TypeError)
  }
)

it.each([{ kid: "b" }, { kid: "a" }, {}])("follows a rotation to the key %j with one download", async (header) => {
  const { addKey, check, state } = await provider()
  const old = await addKey({ kid: "a" })
  await check(old())
  const token = await (await addKey(header))()
  const results = await Promise.all([old(), ...Array(40).fill(token)].map(check))
  assert.deepEqual([[...new Set(results)], state.downloads], [["ada for 600 s"], 2])
  state.keys.shift()
  pass(11)
  assert.match(await check(old()), /^temporary: none of the provider's keys/)
})

it("keeps the keys for a day while the provider is down", async () => {
  const { addKey, check, state } = await provider()
  const sign = await addKey()
  await check(sign())
  state.status = 503
  pass(11)
  assert.deepEqual([await check(sign()), await check(sign()), state.downloads], ["ada for 600 s", "ada for 600 s", 2])
  pass(24 * 60)
  await expect(check(sign())).rejects.toThrow("Cannot get the provider's keys")
})
