/** Three machines with journals, for tests of updates. */
import { Context, Effect, Exit, FiberRef, HashSet, Layer, Logger, LogLevel, Scope, Stream } from "effect"
import { assert, it } from "vitest"
import * as Room from "../../src/core/Room.ts"
import type { AnyGame } from "../../src/games/Game.ts"
import * as RaftGroupStorageMemory from "../../src/layers/group/RaftGroupStorageMemory.ts"
import * as NodeIdentityFixed from "../../src/layers/identity/NodeIdentityFixed.ts"
import * as JournalMemory from "../../src/layers/journal/JournalMemory.ts"
import * as VirtualLan from "../../src/layers/virtual/VirtualLan.ts"
import * as VirtualNode from "../../src/layers/virtual/VirtualNode.ts"
import { mainRoom, type RoomId, type SeatToken } from "../../src/protocol/Ids.ts"
import type { Reign } from "../../src/protocol/Reign.ts"
import { Election } from "../../src/services/Election.ts"
import { GameClient } from "../../src/services/GameClient.ts"
import { GameServer } from "../../src/services/GameServer.ts"
import { NodeStatus } from "../../src/services/NodeStatus.ts"
import { Replica } from "../../src/services/Replica.ts"
import * as VirtualTime from "../../src/simulation/time/VirtualTime.ts"
import { advance, idOf } from "./cluster.ts"
import { tallyAt, tallyOf } from "./tally.ts"

const settings = { quorum: true, membership: "automatic" } as const
const modes = { bully: {}, quorum: { settings }, raft: { election: "raft", settings } } as const
type Mode = keyof typeof modes
export const [v1, v2, v3] = [tallyOf(), tallyAt(2), tallyAt(3)]

/** A player's machine, whose disk outlives its node. */
const machineOn = (lan: VirtualLan.VirtualLan, mode: Mode, n: number, saves = true) => {
  const [peerId, groups] = [idOf(n), RaftGroupStorageMemory.layerOf(new RaftGroupStorageMemory.GroupDisk())]
  let [disk, incarnation, acceptedBefore] = [new JournalMemory.MemoryDisk(), 0, null as Reign | null]
  let running: { readonly scope: Scope.CloseableScope; readonly context: Context.Context<VirtualNode.TickServices> }
  let isRunning = false
  const losses: Array<unknown> = []
  const warnings: Array<string> = []
  const logger = Logger.make(({ message }) => warnings.push(String(message)))
  const stateOf = (room: RoomId) =>
    Effect.sync(() => {
      const { now, update } = Context.get(running.context, Replica)
      return now(room) ?? update!().opaque!().find((one) => one.room === room) ?? null
    })
  const state = stateOf(mainRoom)
  const play = Effect.fnUntraced(function*(room: RoomId) {
    const player = { token: `${n}`.repeat(32) as SeatToken, profile: { name: `player ${n}`, color: `#${n}00000` } }
    const seated = Context.get(running.context, GameClient).take(room, player)
    yield* Effect.forkIn(Scope.extend(seated, yield* Scope.make()), running.scope)
  })
  const end = Effect.fnUntraced(function*(isClean: boolean) {
    if (!isRunning) return null
    isRunning = false
    if (isClean) yield* Context.get(running.context, GameServer).retire
    const [last, before] = [yield* state, new JournalMemory.MemoryDisk()]
    for (const [name, file] of disk.files) before.files.set(name, { ...file, writes: [...file.writes] })
    acceptedBefore = Context.get(running.context, Election).now().reign
    // A page does not give up its seat when its node stops.
    yield* lan.crash(peerId)
    yield* Scope.close(running.scope, Exit.void)
    if (!isClean) disk = before
    return last
  })
  const start = Effect.fnUntraced(function*(game: AnyGame, plays: boolean = true) {
    const identity = NodeIdentityFixed.layer({
      peerId,
      name: `node ${n}`,
      acceptedBefore,
      incarnation: saves ? ++incarnation : 0
    })
    const journal = saves ? JournalMemory.layer({ disk }) : undefined
    const scope = yield* Scope.make()
    const context = yield* Layer.buildWithScope(
      VirtualNode.layerOf(lan, { ...modes[mode], game, groups, identity, journal }),
      scope
    ).pipe(Logger.withMinimumLogLevel(LogLevel.Warning), Effect.locally(FiberRef.currentLoggers, HashSet.make(logger)))
    ;[running, isRunning] = [{ scope, context }, true]
    const client = Context.get(context, GameClient)
    if (plays) yield* play(mainRoom)
    yield* Effect.forkIn(
      Stream.runForEach(client.notices, (one) => Effect.sync(() => "lost" in one && losses.push(one))),
      scope
    )
  })
  return {
    losses,
    warnings,
    peerId,
    play,
    start,
    state,
    stateOf,
    status: Effect.suspend(() => Context.get(running.context, NodeStatus).status),
    stop: end(true),
    kill: end(false)
  }
}
type Machine = ReturnType<typeof machineOn>

// oxlint-disable-next-line typescript/no-explicit-any -- the body of an `Effect.gen`
type Steps = Generator<any, void, any>

export const test = (
  name: string,
  mode: Mode,
  body: (all: [Machine, Machine, Machine], spare: (saves?: boolean) => Machine, lan: VirtualLan.VirtualLan) => Steps
) =>
  it(name, () =>
    VirtualTime.runSync(
      Effect.gen(function*() {
        const lan = yield* VirtualLan.make()
        const all = [1, 2, 3].map((n) => machineOn(lan, mode, n))
        yield* Effect.addFinalizer(() => Effect.forEach(all, ({ kill }) => kill))
        for (const { start } of all) yield* Effect.zipRight(start(v1), advance(1_500))
        yield* advance(5_000)
        yield* body([...all] as never, (saves) => all[all.push(machineOn(lan, mode, all.length + 1, saves)) - 1]!, lan)
      }).pipe(Effect.scoped, Logger.withMinimumLogLevel(LogLevel.None)) as Effect.Effect<void>
    ))

/** Checks that all play on from this state, each on its own seat. */
export const continues = Effect.fnUntraced(
  function*(all: ReadonlyArray<Machine>, last: Room.RoomState, upgrades = 1, isUndo = false) {
    for (const { losses, state } of all) {
      const now = (yield* state)!
      assert.isTrue(now.seed === last.seed && Room.contains(now, last) && now.seq > last.seq, "the match continues")
      assert.equal((now.game as { upgrades?: number }).upgrades ?? 0, upgrades)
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
