/** A follower's acknowledgement may be for the end of an earlier room of the same name. */
import { Effect } from "effect"
import { assert, it } from "vitest"
import { Followers } from "../../../../src/core/sync/Followers.ts"
import * as Acknowledgements from "../../../../src/layers/peer/ticking/Acknowledgements.ts"
import * as CatchingUp from "../../../../src/layers/peer/ticking/CatchingUp.ts"
import type { HostContext } from "../../../../src/layers/peer/ticking/HostContext.ts"
import type { Hosting } from "../../../../src/layers/peer/ticking/Hosting.ts"
import type { Ordering } from "../../../../src/layers/peer/ticking/Ordering.ts"
import type { PeerId, Seq } from "../../../../src/protocol/Ids.ts"
import { reignOf, room } from "../../../core/logs.ts"
import { stateAfter, ticks } from "../../../tools/simulation/staged.ts"

const [self, b, c] = ["a", "b", "c"] as Array<PeerId> as [PeerId, PeerId, PeerId]
const state = stateAfter(...ticks(7))

/** The host's room has stopped, and follower B has been told to end an earlier room at `closedAt`. */
const host = (closedAt: Seq) => {
  const followers = new Followers({ members: [self, b, c], self })
  followers.add(b)
  followers.closes(b, room, closedAt)
  const sent: Array<string> = []
  const send = (_peer: PeerId, _queue: string, { _tag }: { _tag: string }) => Effect.sync(() => sent.push(_tag))
  const [store, links] = [{ get: () => ({ state }) }, { send }]
  const context = {
    links,
    isOpaque: () => false,
    nowMs: () => 0,
    sequencer: {},
    store,
    tipOf: () => state.seq
  } as unknown as HostContext
  const ordering = { compared: { add() {} }, showWhatIsHeld: () => null } as unknown as Ordering
  const mine = { reign: reignOf(2), followers, shownThere: () => 0 } as unknown as Hosting
  const { held } = Acknowledgements.make(context, ordering, CatchingUp.make(context, ordering).askAgain)
  return {
    sent,
    shown: () => followers.shownSeq(room, state.seq, 0),
    acknowledge: (seq: Seq) => Effect.runSync(held(mine, b, { _tag: "held", reign: mine.reign, logs: [{ room, seq }] }))
  }
}

it("a host asks again if it cannot count the acknowledgement of a room's last event", () => {
  const { acknowledge, sent, shown } = host(state.seq)
  acknowledge(state.seq)
  assert.deepStrictEqual([shown(), sent], [0, ["snapshot"]])
  acknowledge(state.seq)
  assert.deepStrictEqual([shown(), sent], [state.seq, ["snapshot"]])
})

it("a host does not ask again if later events will be acknowledged", () => {
  const { acknowledge, sent, shown } = host(3 as Seq)
  acknowledge(3 as Seq)
  assert.deepStrictEqual([shown(), sent], [0, []])
})
