/** Conformance tests for which peers a node accepts. */
import { Effect } from "effect"
import { strict as assert } from "node:assert"
import { protocolVersion } from "../../protocol/Discovery.ts"
import { strangerBodyBytesMax } from "../../protocol/Frame.ts"
import type { Introduction, RefusalReason } from "../../protocol/Handshake.ts"
import { membersMax } from "../../protocol/Reign.ts"
import { bytes, type Describe, large, probe, rejected, type Test, untilSome } from "./LinkMessages.ts"
import { idOf, introductionOf, linkedTo, nonce, type RawConnection, receive, shake } from "./LinkNodes.ts"

export const strangers = (test: Test, describe: Describe): void => {
  describe("a stranger is refused", () => {
    const refusals: ReadonlyArray<readonly [RefusalReason, string, Partial<Introduction>]> = [
      ["version", "another protocol version", { version: protocolVersion + 1 }],
      ["cluster", "another cluster", { cluster: "other" }],
      ["game", "another game", { game: "chess" }],
      ["game", "another version of the game", { gameVersion: 2 }],
      ["game", "a game with different schemas", { gameShape: 7 }],
      ["settings", "a different election algorithm", { election: "raft" }],
      ["settings", "a host that needs a majority", { quorum: true }],
      ["self", "the node's own id", { peerId: idOf(9) }],
      ["duplicate", "an earlier start of a node that is linked", { peerId: idOf(3), incarnation: 4 }],
      ["duplicate", "another process with the id of a linked node", {
        peerId: idOf(3),
        incarnation: 5,
        process: nonce.replace("0", "f")
      }]
    ]
    for (const [reason, name, other] of refusals) {
      test(`${reason}: ${name}`, function*(world, { dial }) {
        const node = yield* world.node({ n: 9 })
        yield* shake(yield* dial(node.links.place), introductionOf(3, { incarnation: 5 }))
        yield* linkedTo(node, 3)
        const raw = yield* dial(node.links.place)
        raw.say("handshake", { _tag: "hello", me: introductionOf(1, other) })
        assert.strictEqual((yield* raw.awaits("refused")).reason, reason)
        yield* raw.over
        assert.strictEqual(node.told.length, 1)
      })
    }

    test("full: the cluster has reached its member limit", function*(world, { dial }) {
      const node = yield* world.node({ n: 900 })
      for (let n = 1; n < membersMax; n++) yield* shake(yield* dial(node.links.place), introductionOf(n))
      const raw = yield* dial(node.links.place)
      raw.say("handshake", { _tag: "hello", me: introductionOf(membersMax) })
      assert.strictEqual((yield* raw.awaits("refused")).reason, "full")
    })

    test("later: its link was just dropped, and it is accepted after the delay", function*(world, { dial }) {
      const node = yield* world.node({ n: 9 })
      yield* shake(yield* dial(node.links.place), introductionOf(1))
      yield* linkedTo(node, 1)
      yield* node.links.disconnect(idOf(1), "abandoned")
      const raw = yield* dial(node.links.place)
      raw.say("handshake", { _tag: "hello", me: introductionOf(1) })
      assert.strictEqual((yield* raw.awaits("refused")).reason, "later")
      yield* Effect.sleep(1_010)
      yield* shake(yield* dial(node.links.place), introductionOf(1))
      yield* linkedTo(node, 1)
    })

    test("direction: the node is already dialling it", function*(world, { dial, listen }) {
      const node = yield* world.node({ n: 1 })
      const dialled: Array<RawConnection> = []
      const place = yield* listen(2, (raw) => dialled.push(raw))
      world.announce(idOf(2), place)
      const outgoing = yield* untilSome(dialled)
      yield* outgoing.until(({ received }) => received.length > 0)
      const raw = yield* dial(node.links.place)
      raw.say("handshake", { _tag: "hello", me: introductionOf(2) })
      assert.strictEqual((yield* raw.awaits("refused")).reason, "direction")
    })

    const nonsense: ReadonlyArray<readonly [string, (raw: RawConnection) => void]> = [
      ["speaks before the handshake", (raw) => raw.say("bully", probe(1))],
      ["confirms what nobody welcomed", (raw) => raw.say("handshake", { _tag: "confirm", nonce })],
      ["sends a malformed hello", (raw) => raw.say("handshake", { _tag: "hello", me: {} as never })]
    ]
    for (const [name, act] of nonsense) {
      test(`invalid: it ${name}`, function*(world, { dial }) {
        const node = yield* world.node({ n: 9 })
        const raw = yield* dial(node.links.place)
        act(raw)
        assert.strictEqual((yield* raw.awaits("refused")).reason, "invalid")
        yield* raw.over
        assert.strictEqual(yield* rejected(node), 1)
      })
    }

    test("invalid: it confirms with another nonce", function*(world, { dial }) {
      const node = yield* world.node({ n: 9 })
      const raw = yield* dial(node.links.place)
      raw.say("handshake", { _tag: "hello", me: introductionOf(1) })
      yield* raw.awaits("welcome")
      raw.say("handshake", { _tag: "confirm", nonce })
      assert.strictEqual((yield* raw.awaits("refused")).reason, "invalid")
    })

    test("silently: it sends a frame too large for the handshake", function*(world, { dial }) {
      const node = yield* world.node({ n: 9 })
      const raw = yield* dial(node.links.place)
      raw.write(bytes(0, 0, (strangerBodyBytesMax + 1) >> 8, (strangerBodyBytesMax + 1) & 255))
      yield* raw.over
      assert.strictEqual(yield* rejected(node), 1)
    })

    test("silently: it sends nothing for two seconds", function*(world, { dial }) {
      const node = yield* world.node({ n: 9 })
      const raw = yield* dial(node.links.place)
      yield* raw.over
      assert.strictEqual(yield* rejected(node), 1)
    })
  })
}

export const dialled = (test: Test, describe: Describe): void => {
  describe("a dialled node", () => {
    test("is dialled although its id is the lower one, when it does not dial itself", function*(world, { listen }) {
      yield* world.node({ n: 2 })
      const dialled: Array<RawConnection> = []
      world.announce(idOf(1), yield* listen(1, (raw) => dialled.push(raw)))
      const raw = yield* untilSome(dialled)
      assert.strictEqual((yield* raw.awaits("hello")).me.peerId, idOf(2))
    })

    test("is rejected if its welcome answers a different hello", function*(world, { listen }) {
      const node = yield* world.node({ n: 1 })
      const dialled: Array<RawConnection> = []
      world.announce(idOf(2), yield* listen(2, (raw) => dialled.push(raw)))
      const raw = yield* untilSome(dialled)
      yield* raw.awaits("hello")
      raw.say("handshake", { _tag: "welcome", me: introductionOf(2), nonce })
      assert.strictEqual((yield* raw.awaits("refused")).reason, "invalid")
      assert.strictEqual(node.told.length, 0)
    })

    test("may send large frames immediately after its confirm", function*(world, { dial }) {
      const node = yield* world.node({ n: 9 })
      const raw = yield* dial(node.links.place)
      raw.say("handshake", { _tag: "hello", me: introductionOf(1) })
      const { me } = yield* raw.awaits("welcome")
      raw.say("handshake", { _tag: "confirm", nonce: me.nonce })
      raw.say("replication", large(1_000_000))
      yield* receive(node, "replication", 1)
    })

    test("is redialled until it answers", function*(world, { listen }) {
      yield* world.node({ n: 1 })
      const dialled: Array<RawConnection> = []
      world.announce(
        idOf(2),
        yield* listen(2, (raw) => {
          dialled.push(raw)
          if (dialled.length < 4) raw.reset()
        })
      )
      const raw = yield* untilSome(dialled, 4)
      yield* raw.awaits("hello")
    })
  })
}
