/** Hand-made nodes, logs and worlds, for testing an oracle without running a cluster. */
import * as Room from "../../../src/core/room/Room.ts"
import { Gather } from "../../../src/entries/games.ts"
import type { Seq } from "../../../src/protocol/Ids.ts"
import type { ReignRef } from "../../../src/protocol/Reign.ts"
import type { Standing } from "../../../src/services/Election.ts"
import type { Known } from "../../../src/tools/simulation/oracles/Known.ts"
import type { World } from "../../../src/tools/simulation/oracles/World.ts"
import type { SimulatedNode } from "../../../src/tools/simulation/SimulatedNode.ts"
import { foldAll, reignOf, room } from "../../core/logs.ts"

export const ticks = (count: number): ReadonlyArray<Room.Draft> =>
  Array.from({ length: count }, () => ({ _tag: "tick", inputs: [] }))

/** The state of a room with seed 1 that node 1 opened in epoch 1, after these events. */
export const stateAfter = (...drafts: ReadonlyArray<Room.Draft>): Room.RoomState =>
  foldAll(
    [{ _tag: "opened", room, seed: 1 } as const, ...drafts].map((draft, seq) =>
      Room.numbered(draft, { seq: seq as Seq })
    )
  )

/** A standing in a reign whose members are nodes 1 and 2. */
export const standingIn = (role: Standing["role"], reign: ReignRef, root = reignOf(1)): Standing => {
  const members = [1, 2].map((n) => reignOf(1, n).host)
  return { role, reign: { ...reign, members, root }, claim: null, cause: "start", over: [] }
}

/** The record of a running node that has had its reign since the start. */
export const knownOf = (n: number, change: Partial<Known>, node: Partial<SimulatedNode> = {}): Known => {
  const known: Known = {
    node: {
      name: `node ${n}`,
      peerId: reignOf(1, n).host,
      slot: n,
      game: Gather,
      isUp: true,
      process: { isRunning: true },
      lastStop: null,
      room: { state: () => known.state },
      ...node
    } as SimulatedNode,
    followed: new Set(),
    standing: null,
    reignedAtMs: 0,
    tasks: 0,
    wasEmpty: false,
    state: null,
    before: null,
    shown: null,
    shownLine: null,
    shownAtMs: 0,
    hostedAtMs: 0,
    leavesSinceMs: null,
    orderedDeposed: 0,
    ...change
  }
  return known
}

/** A cluster without a quorum that has run for a minute with no fault. `broken` collects the reported promises. */
export const worldOf = (all: ReadonlyArray<Known>, change: Partial<World> = {}) => {
  const broken: Array<string> = []
  const at = { ms: 60_000 }
  const world = {
    nowMs: () => at.ms,
    quorum: false,
    isCommitted: false,
    known: new Map(all.map((known) => [known.node.peerId, known])),
    reignsOf: () => [],
    alive: () => all,
    splits: { since: () => false },
    endedRooms: new Set(),
    memory: { holds: () => true },
    cables: () => ({ wholeForMs: () => Infinity }),
    disturbances: { calmMs: () => Infinity },
    fail: (promise: string) => broken.push(promise),
    ...change
  } as unknown as World
  return { at, broken, world }
}
