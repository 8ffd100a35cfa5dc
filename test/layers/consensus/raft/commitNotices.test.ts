/** When a leader tells its followers of commits, in virtual time. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { MessageTap } from "../../../../src/services/node/Tracing.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import * as Cluster from "./cluster.ts"
import { Texts } from "./machines.ts"

const commands = 200

/** Proposes one command after another. Returns how long that took and how many appends had no entries. */
const proposeAt = (role: "leader" | "follower") => {
  let notices = 0
  return VirtualTime.runSync(
    Effect.gen(function*() {
      const cluster = yield* Cluster.make({ machine: () => new Texts(), voters: [1, 2, 3] })
      const nodes = yield* cluster.startAll
      const leader = yield* cluster.leader()
      const proposer = nodes.find(({ id }) => (id === leader.id) === (role === "leader"))!
      const beganMs = yield* Cluster.nowMs
      for (let at = 0; at < commands; at++) yield* proposer.log.propose(Texts.command(`${at}`))
      const tookMs = (yield* Cluster.nowMs) - beganMs
      // Less than a heartbeat, which would also bring the commit index.
      yield* Effect.sleep(20)
      for (const { machine } of nodes) assert.lengthOf(machine.all, commands)
      return { notices, tookMs }
    }).pipe(Effect.provideService(MessageTap, (isSent, _peer, _number, _conversation, sent) => {
      const { message } = sent as { message?: { entries?: ReadonlyArray<unknown> } }
      if (isSent && message?.entries?.length === 0) notices++
    }))
  )
}

it("a busy leader reports most commits with its next entries, and the last one within a tick", () => {
  const { notices } = proposeAt("leader")
  assert.isAbove(notices, 0)
  assert.isBelow(notices, commands / 2)
})

it("a follower that proposes does not wait for the leader's ticks", () => {
  assert.isBelow(proposeAt("follower").tookMs, 3 * proposeAt("leader").tookMs)
})
