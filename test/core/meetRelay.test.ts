/** The rules of `hostless meet`. */
import { assert, it } from "@effect/vitest"
import {
  addressFactor,
  burstSeconds,
  fanOut,
  filtersMax,
  MeetRelay,
  refusals,
  subscribersMax,
  topicsMax
} from "../../src/core/network/MeetRelay.ts"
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

const subscribe = (relay: MeetRelay, address: string, topic = "a") => {
  const client = connect(relay, address)
  client.send(["REQ", "s", { "#x": [topic] }])
  return Object.assign(client, { isIn: () => client.received.every(([type]) => type !== "CLOSED") })
}
const crowd = (relay: MeetRelay, address: string, count: number) =>
  Array.from({ length: count }, () => subscribe(relay, address))
const inside = (clients: ReturnType<typeof crowd>): number => clients.filter(({ isIn }) => isIn()).length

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
  send(["REQ", "filters", ...Array.from({ length: filtersMax + 1 }, () => ({ "#x": ["a"] }))])
  send(null)
  assert.deepStrictEqual(
    received.map((reply) => `${reply[0]} ${String(reply.at(-1)).split(":")[0]}`),
    ["OK blocked", "OK blocked", "CLOSED unsupported", "CLOSED blocked", "CLOSED blocked", "NOTICE invalid"]
  )
})

it("limits the subscribers of a topic", () => {
  const relay = new MeetRelay(10)
  const clients = Array.from({ length: subscribersMax + 1 }, (_, n) => subscribe(relay, `${n}`))
  assert.deepStrictEqual(
    [inside(clients), clients.at(-1)!.received[0]],
    [subscribersMax, [
      "CLOSED",
      "s",
      refusals.roomFull
    ]]
  )
  clients[0]!.close()
  assert.isTrue(subscribe(relay, "late").isIn())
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

it("leaves room for a class of thirty after one address has taken all that it can", () => {
  const relay = new MeetRelay(20)
  const rude = crowd(relay, "rude", subscribersMax)
  assert.strictEqual(inside(rude), subscribersMax / 2)
  assert.deepStrictEqual(rude.at(-1)!.received[0], ["CLOSED", "s", refusals.roomShare])
  assert.strictEqual(inside(crowd(relay, "school", 30)), 30)
})

it("admits a new address to a full room, at the cost of the address with the most places", () => {
  const relay = new MeetRelay(20)
  const player = subscribe(relay, "player")
  const rude = Array.from({ length: 20 }, (_, n) => crowd(relay, `rude ${n}`, subscribersMax / 2))
  const [before, newcomer] = [inside(rude[0]!), subscribe(relay, "newcomer")]
  assert.deepStrictEqual([player.isIn(), newcomer.isIn(), inside(rude[0]!)], [true, true, before - 1])
  assert.strictEqual(inside(rude.flat()), subscribersMax - 2)
})

it("gives back the places of a subscription that is refused halfway", () => {
  const relay = new MeetRelay(100)
  crowd(relay, "home", subscribersMax / 2)
  for (let n = 0; n < subscribersMax; n++) connect(relay, "home").send(["REQ", "s", { "#x": ["b", "a"] }])
  assert.isTrue(subscribe(relay, "home", "b").isIn())
})

/** Publishes large events to 64 subscribers for the given time. Returns the bytes that they were sent. */
const flood = (relay: MeetRelay, address: string, seconds: number) => {
  let bytes = 0
  for (let n = 0; n < 64; n++) {
    const send = (text: string): void => void (bytes += Buffer.byteLength(text))
    relay.open({ send }, address, 0).receive(1, () => ["REQ", "s", { "#x": [address] }], 0)
  }
  const sender = connect(relay, address)
  const event = { ...eventOf(address), content: "€".repeat(2_000) }
  bytes = 0
  for (let ms = 0; ms < seconds * 1_000; ms += 100) sender.send(["EVENT", event], ms)
  return { bytes, reasons: new Set(sender.received.map((reply) => reply[3])) }
}

it("limits the bytes that the events of one address make it send", () => {
  const { bytes, reasons } = flood(new MeetRelay(20), "rude", 20)
  assert.approximately(bytes, fanOut.burstBytes + 20 * fanOut.bytesPerSecond, 1e6)
  assert.deepStrictEqual(reasons, new Set(["", refusals.fanOut]))
})

it("keeps signalling within its hourly quota, and some of that for other addresses", () => {
  const relay = new MeetRelay(20, 40e6)
  const floods = [1, 2, 3, 4, 5].map((n) => flood(relay, `rude ${n}`, 5))
  assert.isBelow(floods.reduce((sum, { bytes }) => sum + bytes, 0), 40e6)
  assert.isTrue(floods[0]!.reasons.has(refusals.addressQuota) && floods[4]!.reasons.has(refusals.totalQuota))
  const player = subscribe(relay, "player")
  player.send(["EVENT", eventOf("a")], 5_000)
  assert.deepStrictEqual(player.received.at(-1), ["OK", "1", true, ""])
})

it("carries the signalling of thirty players at one address who join within a minute", () => {
  const relay = new MeetRelay(20)
  const players: Array<ReturnType<typeof connect>> = []
  for (let n = 0; n < 30; n++) {
    const newcomer = subscribe(relay, "school")
    const signal = { ...eventOf("a"), content: "a".repeat(2_000) }
    for (const sender of players.flatMap((member) => [member, newcomer, member, newcomer, member])) {
      sender.send(["EVENT", signal], n * 2_000, 2_500)
    }
    players.push(newcomer)
  }
  assert.isEmpty(players.flatMap(({ received }) => received.filter(([type, , ok]) => type === "OK" && !ok)))
})

it("gives the reason to every subscription of a client that it disconnects", () => {
  const { received, send } = subscribe(new MeetRelay(1), "rude")
  while (send(["EVENT", eventOf("b")])) assert.isBelow(received.length, 100)
  assert.deepStrictEqual(received.at(-1), ["CLOSED", "s", refusals.rate])
})
