import { assert, describe, it } from "@effect/vitest"
import { Redacted } from "effect"
import { parse } from "../../../../src/layers/network/broker/BrokerUrl.ts"

describe("a broker's address", () => {
  it("needs a protocol and a host, and has defaults for the rest", () => {
    assert.deepInclude(parse("nats://10.0.0.1"), { protocol: "nats", host: "10.0.0.1", port: 4_222, user: null })
    assert.deepInclude(parse("amqp://rabbit.lan"), { port: 5_672, vhost: "/", name: "amqp://rabbit.lan:5672" })
    assert.deepInclude(parse("amqp://a:b@[::1]:99/games%2Fone"), { host: "::1", port: 99, vhost: "games/one" })
  })

  it("does not reveal its password", () => {
    const url = parse("amqp://ada:s3cret%2Fpass%40@host:1")!
    assert.strictEqual(Redacted.value(url.password!), "s3cret/pass@")
    assert.strictEqual(url.user, "ada")
    assert.notInclude(JSON.stringify(url), "s3cret")
    assert.notInclude(String(url.password), "s3cret")
    assert.strictEqual(url.name, "amqp://host:1")
  })

  it("is rejected if it is invalid", () => {
    const wrong = [
      "",
      "tcp",
      "http://host",
      "amqp://",
      "nats://host:0",
      "nats://host:70000",
      "nats://host/vhost",
      "nats://ho st",
      "amqp://a:%zz@host",
      `nats://${"x".repeat(2_000)}`
    ]
    for (const text of wrong) assert.isNull(parse(text), text)
  })

  it("takes a NATS token, TLS and any letter case", () => {
    const url = parse("NATS://s3cret%2F@host\r")!
    assert.strictEqual(Redacted.value(url.token!), "s3cret/")
    assert.notInclude(JSON.stringify(url), "s3cret")
    assert.deepInclude(parse("amqps://ada@host"), { protocol: "amqp", port: 5_671, tls: true, user: "ada" })
    assert.deepInclude(parse("tls://host"), { protocol: "nats", tls: true, name: "tls://host:4222" })
  })
})
