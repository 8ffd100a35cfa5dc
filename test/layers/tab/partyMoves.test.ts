import { bytesToHex } from "@noble/hashes/utils.js"
import { Context, Effect, Layer, Redacted } from "effect"
import { assert, it } from "vitest"
import { idOfKey } from "../../../src/core/network/noise/KeyedId.ts"
import { keyPairOf } from "../../../src/core/network/noise/KeyPair.ts"
import { Calls } from "../../../src/layers/network/links/Calls.ts"
import { Directory } from "../../../src/layers/tab/Directory.ts"
import { layer, PartyMoves } from "../../../src/layers/tab/PartyMoves.ts"
import { TabSetup } from "../../../src/layers/tab/TabSetup.ts"
import * as Invitation from "../../../src/protocol/Invitation.ts"
import { NodeIdentity } from "../../../src/services/network/NodeIdentity.ts"
import { WiderParty } from "../../../src/services/tab/WiderParty.ts"

const tabs = [1, 2, 3, 4].map((n) => keyPairOf(new Uint8Array(32).fill(n)))
  .map((keyPair) => ({ keyPair, peerId: idOfKey(keyPair.publicKey), key: bytesToHex(keyPair.publicKey) }))

/** Four tabs in a line, whose first moderates. `sender` believes that it does. Returns the tabs that obey it from afar. */
const movedBy = Effect.fnUntraced(function*(sender: number) {
  const [invitation, moved] = [Invitation.create(), new Set<number>()]
  const handlers = new Map<string, Parameters<Calls["Type"]["serve"]>[1]>()
  const all = yield* Effect.forEach(tabs, (self, own) => {
    const members = tabs.map((tab, at) => ({
      ...tab,
      isSelf: at === own,
      isOnline: true,
      isModerator: at === (own === sender ? own : 0)
    }))
    const others = new Map(
      tabs.map((
        { peerId: id },
        at
      ) => [id, { card: { id, role: "replica" }, via: Math.abs(at - own) === 1 ? "link" : "replica" }])
    )
    return Layer.build(
      Layer.provide(layer, [
        Layer.succeed(NodeIdentity, self as never),
        Layer.succeed(
          WiderParty,
          {
            list: () => ({ members }),
            withoutCard: () => [],
            lockOut: () => Effect.void,
            onChange: () => Effect.void
          } as never
        ),
        Layer.succeed(Directory, { others: () => others } as never),
        Layer.succeed(
          TabSetup,
          { invitation, saveMove: () => Effect.sync(() => own === sender || moved.add(own)) } as never
        ),
        Layer.succeed(Calls, {
          serve: (callee, handler) => void handlers.set(self.peerId + callee, handler),
          ask: (to, callee, body) =>
            Effect.orElseSucceed(handlers.get(to + callee)?.(body, self.peerId) ?? Effect.succeed(body), () => null)
        })
      ])
    )
  })
  const behind = yield* Context.get(all[sender]!, PartyMoves).move(Redacted.value(Invitation.create()))
  return { moved: [...moved].sort(), behind: behind.length }
}, Effect.scoped)

it("a move that replicas pass on is obeyed only if the moderator has sent it", async () => {
  assert.deepEqual(await Effect.runPromise(movedBy(0)), { moved: [2, 3], behind: 0 })
  assert.deepEqual(await Effect.runPromise(movedBy(1)), { moved: [], behind: 1 })
})
