/** Where the oracles of logs and clients draw the line: each case is allowed, and a similar one is reported. */
import { assert, describe, it } from "vitest"
import type { RoomState } from "../../../src/core/room/Room.ts"
import type { ShownView } from "../../../src/services/clients/GameClient.ts"
import { Disturbances } from "../../../src/tools/simulation/faults/Disturbances.ts"
import { ClientOracle } from "../../../src/tools/simulation/oracles/Clients.ts"
import { keyOf } from "../../../src/tools/simulation/oracles/Known.ts"
import { LogOracle } from "../../../src/tools/simulation/oracles/Logs.ts"
import { RouteOracle } from "../../../src/tools/simulation/oracles/Routes.ts"
import { ThinClientOracle } from "../../../src/tools/simulation/oracles/ThinClients.ts"
import type { World } from "../../../src/tools/simulation/oracles/World.ts"
import type { SimulatedPlayer } from "../../../src/tools/simulation/SimulatedPlayer.ts"
import { reignOf } from "../../core/logs.ts"
import { knownOf, standingIn, stateAfter, ticks, worldOf } from "./staged.ts"

const [first, second] = [reignOf(1, 1), reignOf(2, 2)]

describe("a shown state", () => {
  it("may be from the old log at the instant in which the node accepts a new host", () => {
    const showsOldLog = (reignedAtMs: number) => {
      const state = stateAfter({ _tag: "reigned", reign: second, cause: "heal" }, ...ticks(5))
      const follower = knownOf(1, { standing: standingIn("peer", second), reignedAtMs })
      const { broken, world } = worldOf([follower, knownOf(2, { standing: standingIn("host", second), state })])
      new ClientOracle(world).shown(follower, stateAfter(...ticks(2)))
      return broken
    }
    assert.isEmpty(showsOldLog(60_000))
    assert.deepStrictEqual(showsOldLog(59_999), ["seen"])
  })

  it("need not be held by a follower that has said goodbye", () => {
    const showsAlone = (isUp: boolean) => {
      const host = knownOf(1, { standing: standingIn("host", first) })
      const follower = knownOf(2, { standing: standingIn("peer", first), state: stateAfter() }, { isUp })
      const { broken, world } = worldOf([host, follower])
      new ClientOracle(world).shown(host, stateAfter(...ticks(1)))
      return broken
    }
    assert.isEmpty(showsAlone(false))
    assert.deepStrictEqual(showsAlone(true), ["seen"])
  })
})

describe("an event after an offer", () => {
  it("may be the room's end, if the node follows another host by then", () => {
    const applies = (role: "host" | "peer", ended: boolean) => {
      const offeredAt = stateAfter()
      const standing = standingIn(role, role === "host" ? first : second)
      const known = knownOf(1, { standing, state: offeredAt }, { offeredAt })
      const { broken, world } = worldOf([known])
      new LogOracle(world).applied(known, { ...stateAfter(...ticks(1)), ended })
      return broken
    }
    assert.isEmpty(applies("peer", true))
    assert.deepStrictEqual([applies("peer", false), applies("host", true)], [["offers"], ["offers"]])
  })
})

describe("a loss", () => {
  it("is allowed in a committed room if the node then joins another Raft group", () => {
    const rollsBack = (root: typeof first) => {
      const known = knownOf(1, {
        standing: standingIn("peer", first),
        shown: stateAfter(...ticks(5)),
        shownLine: first
      })
      const { at, broken, world } = worldOf([known], { quorum: true, isCommitted: true })
      const oracle = new ClientOracle(world)
      oracle.lost(known)
      oracle.shown(known, stateAfter())
      oracle.look()
      known.standing = standingIn("peer", second, root)
      at.ms += 5_000
      oracle.look()
      return broken
    }
    assert.isEmpty(rollsBack(second))
    assert.deepStrictEqual(rollsBack(first), ["2", "2"])
  })

  it("may be reported for an ended room only by a node that missed a whole room and an epoch", () => {
    /** The node showed room 1 in epoch 1, and now holds room 3. */
    const reportsLoss = (predecessor: number, reign: typeof first) => {
      const shown = stateAfter()
      const lineage = [{ ...shown.lineage[0]!, reign }]
      const state = { ...shown, seed: 3, predecessor: { seed: predecessor }, lineage } as RoomState
      const known = knownOf(1, { shown, state })
      const { broken, world } = worldOf([known], { endedRooms: new Set([1, 2]) })
      new ClientOracle(world).lost(known)
      return broken
    }
    assert.isEmpty(reportsLoss(2, second))
    assert.deepStrictEqual(reportsLoss(1, second), ["2"])
    assert.deepStrictEqual(reportsLoss(2, first), ["2"])
  })
})

it("a thin client's clock may go back if its room has ended", () => {
  const player = { name: "P1.1" } as SimulatedPlayer
  const viewAt = (clock: number) => ({ epoch: 1, view: { seq: 1, clock, acks: {}, seats: {} } }) as ShownView
  /** The view at clock 51 arrives when no node is running. */
  const goesBack = (ended: ReadonlyArray<number>, clocks: ReadonlyArray<number>) => {
    const standing = standingIn("host", first)
    const all = [knownOf(1, { standing, state: stateAfter() })]
    let clock = 0
    const [alive, reignsOf] = [() => clock === 51 ? [] : all, () => [standing.reign!]]
    const { broken, world } = worldOf(all, { alive, endedRooms: new Set(ended), quorum: true, reignsOf })
    const oracle = new ThinClientOracle(world)
    for (clock of clocks) oracle.showed(player, viewAt(clock))
    return broken
  }
  for (const clocks of [[50, 0], [50, 51, 0]]) {
    assert.isEmpty(goesBack([1], clocks))
    assert.deepStrictEqual(goesBack([7], clocks), ["2"])
  }
})

describe("a host that was replaced during a pause", () => {
  /** It resumed 10 ms ago from a pause of one second, and orders two events. */
  const ordersOn = ({ lossEndedAtMs = 0, peerResumedAtMs = 0 }) => {
    const host = knownOf(
      1,
      { standing: standingIn("host", first), state: stateAfter() },
      { lastStop: { endedAtMs: 59_990, forMs: 1_000 } }
    )
    const peer = knownOf(
      2,
      { standing: standingIn("host", second), followed: new Set([keyOf(first)]) },
      { lastStop: { endedAtMs: peerResumedAtMs, forMs: 1_000 } }
    )
    let nowMs = lossEndedAtMs
    const disturbances = new Disturbances(() => nowMs)
    disturbances.happen("cables")
    const { at, broken, world } = worldOf([host, peer], { disturbances })
    nowMs = at.ms
    new LogOracle(world).applied(host, stateAfter(...ticks(2)))
    return broken
  }

  it("must learn of its successor before it orders more events", () => assert.deepStrictEqual(ordersOn({}), ["asks"]))

  it("need not know its successor while TCP may still be retransmitting the answer", () => {
    assert.isEmpty(ordersOn({ lossEndedAtMs: 57_000 }))
  })

  it("need not ask a peer that was paused when its own pause began", () => {
    assert.isEmpty(ordersOn({ peerResumedAtMs: 59_200 }))
  })
})

it("a committed log may go back only on a node that has begun another group's log", () => {
  const goesBack = (wasEmpty: boolean, isCommitted = true) => {
    const state = stateAfter(...ticks(5))
    const known = knownOf(1, { standing: standingIn("peer", first), state, shown: state, wasEmpty })
    const { broken, world } = worldOf([known], { quorum: true, isCommitted })
    new LogOracle(world).applied(known, stateAfter(...ticks(2)))
    return broken
  }
  assert.isEmpty(goesBack(true))
  assert.deepStrictEqual([goesBack(false), goesBack(true, false)], [["4"], ["4"]])
})

it("a node that has waited for its majority must play in time after a recovery, but not at once", () => {
  const host = knownOf(1, { standing: standingIn("host", first) }, { state: "running" })
  const waiting = knownOf(2, { standing: standingIn("electing", second, second) }, { state: "running" })
  const { at, broken, world } = worldOf([host, waiting], {
    quorum: true,
    cables: () => ({ lateMs: 0, roundTripMs: 0, unjammedForMs: Infinity, isWhole: () => true }),
    disturbances: { calmMs: () => Infinity, steadyMs: () => Infinity }
  } as unknown as Partial<World>)
  const oracle = new RouteOracle(world)
  const pass = (seconds: number) => {
    for (let i = 0; i < seconds; i++) {
      host.state = { ...stateAfter(), clock: at.ms += 1_000 }
      oracle.look()
    }
  }
  pass(8)
  const { reign, ...rest } = standingIn("host", reignOf(3, 2), second)
  waiting.standing = { ...rest, reign: { ...reign!, recoveries: 1 } }
  pass(3)
  assert.isEmpty(broken)
  pass(1)
  assert.deepStrictEqual(broken, ["reaches"])
})
