/** Conformance tests for relayed links. */
import { Effect } from "effect"
import { strict as assert } from "node:assert"
import { decodeMessage } from "../../layers/network/links/LinkProtocol.ts"
import { encodeBody } from "../../protocol/Frame.ts"
import type { HandshakeMessage, Introduction } from "../../protocol/Handshake.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import { type Describe, probe, type Test } from "./LinkMessages.ts"
import {
  downOf,
  idOf,
  introductionOf,
  linkedTo,
  nonce,
  type RawConnection,
  receive,
  shake,
  type TestNode,
  type World
} from "./LinkNodes.ts"

/** Two nodes that are not linked to each other, and a third that is linked to both. */
const trio = (world: World) =>
  Effect.gen(function*() {
    const c = yield* world.node({ n: 3, heard: false })
    const places = [c.links.place]
    const a = yield* world.node({ n: 1, heard: false, places, format: "json" })
    const b = yield* world.node({ n: 2, heard: false, places })
    yield* linkedTo(c, 1, 2)
    yield* linkedTo(a, 3)
    yield* linkedTo(b, 3)
    return { a, b, c }
  })

const viaOf = (node: TestNode, n: number) =>
  Effect.map(node.links.peers, (peers) => peers.find(({ peerId }) => peerId === idOf(n))?.via)

const elsewhere = "203.0.113.7"
const pageAt = (address: string): string => `http://${address}:8080/#key=${nonce}`

const whereIs = (node: TestNode, n: number) =>
  Effect.map(node.links.peers, (peers) => {
    const { address, page } = peers.find(({ peerId }) => peerId === idOf(n))!
    return { address, page }
  })

/** Performs a raw peer's handshake through relaying nodes, while lying about its address. */
const shakeBy = Effect.fnUntraced(function*(raw: RawConnection, me: Introduction, others: ReadonlyArray<PeerId>) {
  const ends = { way: [me.peerId, ...others], dialled: true, channel: 1, seen: me.address }
  const say = (message: HandshakeMessage): void =>
    raw.say("relay", { _tag: "carry", ...ends, frame: encodeBody(["handshake", message], "msgpack") })
  say({ _tag: "hello", me })
  const nonce = yield* raw.until(({ received }) => {
    for (const { conversation, message } of received) {
      if (conversation !== "relay" || message._tag !== "carry") continue
      const carried = decodeMessage(message.frame)
      if (typeof carried === "string" || carried.conversation !== "handshake") continue
      if (carried.message._tag === "welcome") return carried.message.me.nonce
    }
    return null
  })
  say({ _tag: "confirm", nonce })
})

export const relayed = (test: Test, describe: Describe): void => {
  describe("relayed through a third node", () => {
    test("carry messages both ways, in order", function*(world) {
      const { a, b, c } = yield* trio(world)
      yield* a.links.reach(b.peerId, [c.peerId])
      yield* linkedTo(a, 2, 3)
      yield* linkedTo(b, 1, 3)
      assert.deepStrictEqual([yield* viaOf(a, 2), yield* viaOf(b, 1)], [[c.peerId], [c.peerId]])
      assert.deepStrictEqual([yield* viaOf(a, 3), yield* viaOf(c, 1)], [[], []])
      const numbers = Array.from({ length: 500 }, (_, i) => i)
      for (const i of numbers) {
        assert.ok(yield* a.links.send(b.peerId, "bully", probe(i)))
        assert.ok(yield* b.links.send(a.peerId, "bully", probe(i)))
      }
      for (const [node, other] of [[a, b], [b, a]] as const) {
        const got = yield* receive(node, "bully", numbers.length)
        assert.deepStrictEqual(got, numbers.map((i) => ({ from: other.peerId, message: probe(i) })))
      }
    })

    test("use the address that the relay sees, not the one that the peer claims", function*(world, { dial }) {
      const { a, c } = yield* trio(world)
      const raw = yield* dial(c.links.place)
      yield* shake(raw, introductionOf(4))
      yield* linkedTo(c, 1, 2, 4)
      yield* shakeBy(raw, introductionOf(4, { address: elsewhere, page: pageAt(elsewhere) }), [c.peerId, a.peerId])
      yield* linkedTo(a, 3, 4)
      const { address } = yield* whereIs(c, 4)
      assert.notStrictEqual(address, elsewhere)
      assert.deepStrictEqual(yield* whereIs(a, 4), { address, page: address === "" ? null : pageAt(address) })
    })

    test("use as many hops as needed, and are replaced by a shorter route", function*(world) {
      const { a, b, c } = yield* trio(world)
      const d = yield* world.node({ n: 4, heard: false, places: [b.links.place] })
      yield* linkedTo(d, 2)
      yield* d.links.reach(a.peerId, [b.peerId, c.peerId])
      yield* linkedTo(d, 1, 2)
      yield* linkedTo(a, 3, 4)
      assert.deepStrictEqual([yield* viaOf(d, 1), yield* viaOf(a, 4)], [[b.peerId, c.peerId], [c.peerId, b.peerId]])
      assert.ok(yield* a.links.send(d.peerId, "bully", probe(1)))
      assert.deepStrictEqual(yield* receive(d, "bully", 1), [{ from: a.peerId, message: probe(1) }])
      const e = yield* world.node({ n: 5, heard: false, places: [a.links.place, d.links.place] })
      yield* linkedTo(a, 3, 4, 5)
      yield* linkedTo(d, 1, 2, 5)
      yield* d.links.reach(a.peerId, [e.peerId])
      yield* a.until((told) => told.some((change) => change._tag === "up" && change.peer.via[0] === e.peerId))
      assert.deepStrictEqual([yield* viaOf(d, 1), yield* viaOf(a, 4)], [[e.peerId], [e.peerId]])
    })

    test("go down with the relaying node", function*(world) {
      const { a, b, c } = yield* trio(world)
      yield* a.links.reach(b.peerId, [c.peerId])
      yield* linkedTo(a, 2, 3)
      yield* linkedTo(b, 1, 3)
      yield* c.stop
      assert.strictEqual(yield* downOf(a, 2), "reset")
      assert.strictEqual(yield* downOf(b, 1), "reset")
    })

    test("go down at the other end when one disconnects", function*(world) {
      const { a, b, c } = yield* trio(world)
      yield* b.links.reach(a.peerId, [c.peerId])
      yield* linkedTo(a, 2, 3)
      yield* linkedTo(b, 1, 3)
      yield* a.links.disconnect(b.peerId, "left")
      assert.strictEqual(yield* downOf(b, 1), "left")
      yield* linkedTo(a, 3)
    })

    test("are not established if the relay is not linked to the target", function*(world) {
      const { a, b, c } = yield* trio(world)
      yield* a.links.reach(idOf(9), [c.peerId])
      yield* a.links.reach(b.peerId, [idOf(9)])
      yield* a.links.reach(b.peerId, [c.peerId])
      yield* linkedTo(a, 2, 3)
      assert.strictEqual(yield* viaOf(a, 9), undefined)
    })

    test("cannot be forged on behalf of another node", function*(world, { dial }) {
      const { a, b, c } = yield* trio(world)
      const raw = yield* dial(c.links.place)
      yield* shake(raw, introductionOf(4))
      yield* linkedTo(c, 1, 2, 4)
      const say = (way: ReadonlyArray<PeerId>, n: number) =>
        raw.say("relay", { _tag: "carry", way, dialled: true, channel: 1, frame: helloOf(n) })
      const helloOf = (n: number) => encodeBody(["handshake", { _tag: "hello", me: introductionOf(n) }], "msgpack")
      say([a.peerId, c.peerId, b.peerId], 1)
      say([idOf(4), c.peerId, b.peerId], 4)
      // The peer's own hello was relayed, since b's welcome comes back. The forged one before it was not.
      yield* raw.until((raw) => raw.received.find(({ conversation }) => conversation === "relay"))
      const answers = raw.received.filter(({ conversation }) => conversation === "relay")
      assert.deepStrictEqual(answers.map(({ message }) => (message as { way: ReadonlyArray<string> }).way[0]), [
        b.peerId
      ])
      assert.strictEqual(yield* viaOf(b, 1), undefined)
    })

    test(
      "are closed when they overflow a slow reader, whose own link stays up",
      function*(world, { dial }) {
        const c = yield* world.node({ n: 3, heard: false })
        const sender = yield* dial(c.links.place)
        const reader = yield* dial(c.links.place)
        yield* shake(sender, introductionOf(4))
        yield* shake(reader, introductionOf(5))
        yield* linkedTo(c, 4, 5)
        reader.pause()
        const ends = { way: [idOf(4), c.peerId, idOf(5)], dialled: true, channel: 1 }
        const frame = new Uint8Array(64 * 1024)
        const closed = () => sender.received.some(({ message }) => (message as { _tag: string })._tag === "closed")
        for (let sent = 0; sent < 1_000 && !closed(); sent++) {
          sender.say("relay", { _tag: "carry", ...ends, frame })
          if (sent % 10 === 9) yield* Effect.sleep(1)
        }
        yield* sender.until(closed)
        yield* linkedTo(c, 4, 5)
      }
    )
  })
}
