/** Three of the matrix's nodes for tests of updates. Each has its own player, and leaves the voters when it stops. */
import { Effect, Exit, Scope, Stream } from "effect"
import { assert, it } from "vitest"
import { ownState } from "../../../../src/core/room/context/OwnState.ts"
import * as Room from "../../../../src/core/room/Room.ts"
import type { AnyGame } from "../../../../src/games/Game.ts"
import type { VirtualLan } from "../../../../src/layers/node/virtual/VirtualLan.ts"
import { mainRoom, type RoomId, type SeatToken } from "../../../../src/protocol/Ids.ts"
import { GameClient } from "../../../../src/services/clients/GameClient.ts"
import { GameServer } from "../../../../src/services/GameServer.ts"
import { Replica } from "../../../../src/services/host/Replica.ts"
import { NodeStatus } from "../../../../src/services/node/NodeStatus.ts"
import type { Running } from "../../../matrix/harness/Running.ts"
import { story } from "../../../matrix/ways.ts"
import { promise } from "../../tab/evenings/World.ts"
import { advance } from "./cluster.ts"
import { tallyAt, tallyOf } from "./tally.ts"

const ways = { bully: "peers", quorum: "quorum", raft: "Raft" } as const
export const [v1, v2, v3] = [tallyOf(), tallyAt(2), tallyAt(3)]

/** A player's machine, whose disk outlives its node. */
const machineOf = (running: Running, logs: ReadonlyArray<string>, n: number, saves = true) => {
  const name = `node ${n}`
  const losses: Array<unknown> = []
  let scope: Scope.CloseableScope
  const stateOf = (room: RoomId) =>
    Effect.sync(() => {
      const { now, update } = running.service(name, Replica)
      return now(room) ?? update!().opaque!().find((one) => one.room === room) ?? null
    })
  const state = stateOf(mainRoom)
  const play = Effect.fnUntraced(function*(room: RoomId) {
    const player = { token: `${n}`.repeat(32) as SeatToken, profile: { name: `player ${n}`, color: `#${n}00000` } }
    const seated = running.service(name, GameClient).take(room, player)
    yield* Effect.forkIn(Scope.extend(seated, yield* Scope.make()), scope)
  })
  /** Returns the state with which the node ended. Its player keeps the seat. */
  const end = Effect.fnUntraced(function*(isClean: boolean) {
    if (!running.nodes.includes(name)) return null
    if (isClean) yield* running.service(name, GameServer).retire
    const last = yield* state
    yield* Scope.close(scope, Exit.void)
    if (isClean) yield* Effect.promise(() => running.stop(name))
    else running.kill(name)
    return last
  })
  const start = Effect.fnUntraced(function*(game: AnyGame, plays: boolean = true) {
    running.release = { ...running.release, game, undoVersion: game.undoVersion, hasNoJournal: !saves }
    yield* Effect.promise(() => running.start(name))
    scope = yield* Scope.make()
    if (plays) yield* play(mainRoom)
    const { notices } = running.service(name, GameClient)
    yield* Effect.forkIn(
      Stream.runForEach(notices, (one) => Effect.sync(() => "lost" in one && losses.push(one))),
      scope
    )
  })
  return {
    losses,
    get warnings() {
      return logs.filter((line) => line.includes(` ${name}: `))
    },
    peerId: running.servers.peerIdOf(name),
    play,
    start,
    state,
    stateOf,
    status: Effect.suspend(() => running.service(name, NodeStatus).status),
    stop: end(true),
    kill: end(false)
  }
}
type Machine = ReturnType<typeof machineOf>

// oxlint-disable-next-line typescript/no-explicit-any -- the body of an `Effect.gen`
type Steps = Generator<any, void, any>

export const test = (
  name: string,
  mode: keyof typeof ways,
  body: (all: [Machine, Machine, Machine], spare: (saves?: boolean) => Machine, lan: VirtualLan) => Steps
) =>
  it(name, () =>
    story(ways[mode], v1, null, (running, world, logs) =>
      promise(
        world,
        Effect.gen(function*() {
          const all = [1, 2, 3].map((n) => machineOf(running, logs, n))
          for (const { start } of all) yield* Effect.zipRight(start(v1), advance(1_500))
          yield* advance(5_000)
          const spare = (saves?: boolean) => all[all.push(machineOf(running, logs, all.length + 1, saves)) - 1]!
          yield* body([...all] as never, spare, running.servers.lan)
        }) as Effect.Effect<void>
      ), { nodes: [], release: { settings: { membership: "automatic" } } }))

/** Checks that all play on from this state, each on its own seat. */
export const continues = Effect.fnUntraced(
  function*(all: ReadonlyArray<Machine>, last: Room.RoomState, upgrades = 1, isUndo = false) {
    for (const { losses, state } of all) {
      const now = (yield* state)!
      assert.isTrue(now.seed === last.seed && Room.contains(now, last) && now.seq > last.seq, "the match continues")
      assert.equal((ownState(now.game) as { upgrades?: number }).upgrades ?? 0, upgrades)
      const present = now.seats.filter(({ awaySince }) => awaySince === null)
      assert.lengthOf(present, all.length)
      for (const { profile, seat, tokenHash } of last.seats) {
        assert.equal(now.seats.find((one) => one.tokenHash === tokenHash)?.seat, seat, profile.name)
      }
      if (!isUndo) assert.isEmpty(losses)
    }
  }
)

export const faulty = tallyAt(2, () => ({}))

/** Restarts the machines one by one, and returns the state with which the last one stopped. */
export const rollOut = Effect.fnUntraced(function*(all: ReadonlyArray<Machine>, game: AnyGame, downMs: number = 0) {
  let last!: Room.RoomState
  for (const { start, stop } of all) {
    last = (yield* stop)!
    yield* Effect.all([advance(downMs), start(game), advance(4_000)])
  }
  return last
})

export const orders = [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]] as const
