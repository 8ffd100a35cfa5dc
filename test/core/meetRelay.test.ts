/** The rules of `hostless meet`. */
import { assert, it } from "@effect/vitest"
import { addressFactor, burstSeconds, MeetRelay, subscribersMax, topicsMax } from "../../src/core/MeetRelay.ts"
import type { ClientMessage, NostrEvent } from "../../src/protocol/Nostr.ts"

const eventOf = (topic: string, kind = 20_001): NostrEvent => ({
  id: "1",
  pubkey: "2",
  sig: "3",
  created_at: 0,
  kind,
  tags: [["x", topic]],
  content: "sealed"
})

const connect = (relay: MeetRelay, address = "192.0.2.1") => {
  const received: Array<ReadonlyArray<unknown>> = []
  const { close, receive } = relay.open({ send: (text) => received.push(JSON.parse(text)) }, address, 0)
  const send = (message: ClientMessage | null, nowMs = 0, bytes = 1_000): boolean =>
    receive(bytes, () => message, nowMs)
  return { close, received, send }
}

it("forwards an event to the current subscribers of its topic and kind, and stores nothing", () => {
  const relay = new MeetRelay(10)
  const [sender, match, otherTopic, otherKind, unsubscribed, gone, late] = Array.from(
    { length: 7 },
    () => connect(relay)
  )
  for (const client of [match!, unsubscribed!, gone!]) client.send(["REQ", "s", { "#x": ["a"], kinds: [20_001] }])
  otherTopic!.send(["REQ", "s", { "#x": ["b"] }])
  otherKind!.send(["REQ", "s", { "#x": ["a"], kinds: [20_002] }])
  unsubscribed!.send(["CLOSE", "s"])
  gone!.close()
  sender!.send(["EVENT", eventOf("a")])
  late!.send(["REQ", "s", { "#x": ["a"] }])
  assert.deepStrictEqual(sender!.received, [["OK", "1", true, ""]])
  assert.deepStrictEqual(match!.received, [["EOSE", "s"], ["EVENT", "s", eventOf("a")]])
  for (const client of [otherTopic, otherKind, unsubscribed, gone, late]) {
    assert.deepStrictEqual(client!.received, [["EOSE", "s"]])
  }
})

it("refuses what is outside its subset, with the reason", () => {
  const { received, send } = connect(new MeetRelay(10))
  send(["EVENT", eventOf("a", 1)])
  send(["EVENT", { ...eventOf("a"), tags: [] }])
  send(["REQ", "everything", {}])
  send(["REQ", "many", { "#x": Array.from({ length: topicsMax + 1 }, (_, n) => `${n}`) }])
  send(null)
  assert.deepStrictEqual(
    received.map((reply) => `${reply[0]} ${String(reply.at(-1)).split(":")[0]}`),
    ["OK blocked", "OK blocked", "CLOSED unsupported", "CLOSED blocked", "NOTICE invalid"]
  )
})

it("limits the subscribers of a topic", () => {
  const relay = new MeetRelay(10)
  const clients = Array.from({ length: subscribersMax + 2 }, () => connect(relay))
  const subscribe = ({ received, send }: typeof clients[number]) =>
    send(["REQ", "s", { "#x": ["a"] }]) && received[0]![0]
  assert.deepStrictEqual(clients.slice(1).map(subscribe).slice(-2), ["EOSE", "CLOSED"])
  clients[1]!.close()
  assert.strictEqual(subscribe(clients[0]!), "EOSE")
})

it("limits the rate by size, for a connection and for its address, and disconnects a client that persists", () => {
  const relay = new MeetRelay(1)
  const accepted = (address: string, bytes: number): number => {
    const { received, send } = connect(relay, address)
    while (send(["EVENT", eventOf("a")], 0, bytes)) assert.isBelow(received.length, 100)
    return received.filter(([, , isAccepted]) => isAccepted).length
  }
  for (let n = 0; n < addressFactor; n++) assert.strictEqual(accepted("192.0.2.1", 1_000), burstSeconds)
  assert.strictEqual(accepted("192.0.2.1", 1_000), 0)
  assert.strictEqual(accepted("192.0.2.2", 20_000), burstSeconds / 5)
  const patient = connect(relay)
  patient.send(["EVENT", eventOf("a")], 1_000)
  assert.deepStrictEqual(patient.received, [["OK", "1", true, ""]])
})
