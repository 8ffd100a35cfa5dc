/** A tab's node on a virtual LAN, with its browser's storage in memory. */
import { Context, Effect, Exit, Layer, Logger, LogLevel, Scope } from "effect"
import { assert, describe, it } from "vitest"
import { connectMs } from "../../../src/core/tab/Joining.ts"
import { tabSettings } from "../../../src/core/tab/Settings.ts"
import { game as gameOf, Gather, Raftian } from "../../../src/entries/games.ts"
import type { AnyGame } from "../../../src/games/Game.ts"
import { identityOf } from "../../../src/games/GameIdentity.ts"
import * as MessageQueuesBounded from "../../../src/layers/network/queues/MessageQueuesBounded.ts"
import * as MeetingOver from "../../../src/layers/network/webrtc/MeetingOver.ts"
import * as VirtualLan from "../../../src/layers/node/virtual/VirtualLan.ts"
import * as VirtualNode from "../../../src/layers/node/virtual/VirtualNode.ts"
import * as ReplicaLayers from "../../../src/layers/tab/ReplicaLayers.ts"
import * as Store from "../../../src/layers/tab/Store.ts"
import * as StoredGroup from "../../../src/layers/tab/StoredGroup.ts"
import * as StoredIdentity from "../../../src/layers/tab/StoredIdentity.ts"
import * as TabEngines from "../../../src/layers/tab/TabEngines.ts"
import * as TabNode from "../../../src/layers/tab/TabNode.ts"
import { TabRole } from "../../../src/layers/tab/TabRole.ts"
import type { TabState } from "../../../src/protocol/Heartbeat.ts"
import { type Epoch, mainRoom, type SeatToken } from "../../../src/protocol/Ids.ts"
import { GameClient } from "../../../src/services/clients/GameClient.ts"
import { RaftStorage } from "../../../src/services/consensus/RaftStorage.ts"
import { Election } from "../../../src/services/Election.ts"
import { Replica } from "../../../src/services/host/Replica.ts"
import { NodeIdentity } from "../../../src/services/network/NodeIdentity.ts"
import { TabPresence } from "../../../src/services/tab/TabPresence.ts"
import * as VirtualTime from "../../../src/tools/simulation/time/VirtualTime.ts"
import { noFacts } from "../../../src/worker/Serving.ts"
import { slow } from "../../setup/slow.ts"
import { conformance } from "../consensus/raft/storageConformance.ts"
import { invitation } from "../network/private/nodes.ts"

const openTab = Effect.fnUntraced(function*(
  lan: VirtualLan.VirtualLan,
  game: AnyGame,
  { isConnecting = (): boolean => false, isFounder = false, store = Store.inMemory() } = {}
) {
  const tab = { state: "visible" as TabState, isOpen: true, migrationFailure: null as string | null | undefined }
  const transport = Layer.provideMerge(
    lan.links,
    Layer.mergeAll(lan.discovery, lan.heartbeats, MeetingOver.layer(() => () => {}), MessageQueuesBounded.layer)
  )
  // A closed tab saves nothing more.
  const guarded: Store.Store = { ...store, write: (...all) => tab.isOpen ? store.write(...all) : Effect.void }
  const scope = yield* Scope.make()
  const layer = TabNode.layer({
    load: Effect.succeed(ReplicaLayers.layer(TabEngines.either, game)),
    facts: () => noFacts,
    learn: () => {},
    game: identityOf(game),
    invitation,
    isConnecting,
    isFounder,
    label: "tab",
    // Light clients find their replicas at a meeting, which a LAN does not have.
    replicas: "all",
    onParty: ({ migrationFailure }) => Object.assign(tab, { migrationFailure }),
    store: guarded,
    transport
  })
  const base = yield* Effect.provideService(Layer.buildWithScope(layer, scope), TabPresence, () => tab.state)
  const context = Context.get(base, TabRole).engine()!
  const { peerId } = Context.get(base, NodeIdentity)
  const close = Effect.suspend(() => {
    if (!tab.isOpen) return Effect.void
    tab.isOpen = false
    return Effect.zipRight(lan.crash(peerId), Scope.close(scope, Exit.void))
  })
  yield* Effect.addFinalizer(() => close)
  yield* Effect.sleep(500)
  const player = { token: "a".repeat(32) as SeatToken, profile: { name: "Ada", color: "#e8503a" } }
  return Object.assign(tab, {
    peerId,
    store,
    close,
    standing: Context.get(context, Election).now,
    room: Context.get(context, Replica).state(mainRoom),
    sit: Scope.extend(Context.get(context, GameClient).take(mainRoom, player), scope)
  })
})

const run = <E>(test: (lan: VirtualLan.VirtualLan) => Effect.Effect<void, E, Scope.Scope>) => (): void =>
  VirtualTime.runSync(
    Effect.flatMap(VirtualLan.make(), test).pipe(Effect.scoped, Logger.withMinimumLogLevel(LogLevel.Error))
  )

describe.each([Gather, Raftian])("a tab that plays $name", (game) => {
  it(
    "waits as a guest, and does not take over once the founder is there",
    run((lan) =>
      Effect.gen(function*() {
        const guest = yield* openTab(lan, game)
        yield* Effect.sleep(2_000)
        assert.isNull(guest.standing().reign)
        const founder = yield* openTab(lan, game, { isFounder: true })
        yield* Effect.sleep(1_500)
        assert.equal(guest.standing().reign?.host, founder.peerId)
      })
    )
  )

  slow(it)(
    "reports a failed migration to its page, until a corrected version continues the match",
    run((lan) =>
      Effect.gen(function*() {
        const tabs = [yield* openTab(lan, game, { isFounder: true }), yield* openTab(lan, game)]
        yield* tabs[0]!.sit
        yield* Effect.sleep(1_500)
        const { seed } = (yield* tabs[0]!.room)!
        const reload = Effect.fnUntraced(function*(migration: (state: unknown) => unknown) {
          yield* Effect.forEach(tabs, ({ close }) => close)
          const next = gameOf(
            { ...game.definition, version: game.version + 1, migrations: { [game.version]: migration } } as never
          )
          for (const [at, { store }] of tabs.entries()) tabs[at] = yield* openTab(lan, next, { store })
          yield* Effect.sleep(3_000)
        })
        yield* reload(() => ({}))
        for (const tab of tabs) assert.match(tab.migrationFailure!, /Room "main" cannot be migrated/)
        yield* reload((state) => state)
        for (const tab of tabs) assert.deepEqual([tab.migrationFailure, (yield* tab.room)?.seed], [null, seed])
      }).pipe(Logger.withMinimumLogLevel(LogLevel.None))
    )
  )

  it(
    "hands over to a process before it is suspended, and not earlier",
    run((lan) =>
      Effect.gen(function*() {
        const host = yield* openTab(lan, game, { isFounder: true })
        const other = yield* openTab(lan, game)
        const isRaft = game.ordering === "committed"
        const settings = {
          ...tabSettings,
          invitation,
          guest: true,
          ...(isRaft && { election: "raft" as const, quorum: true })
        }
        const process = yield* VirtualNode.start(lan, { rank: 1, game, settings })
        host.state = "hidden"
        yield* Effect.sleep(1_000)
        assert.equal(other.standing().reign?.host, host.peerId)
        host.state = "suspending"
        yield* Effect.sleep(300)
        assert.deepInclude(other.standing(), { cause: "handover", role: "peer" })
        assert.equal(other.standing().reign?.host, process.peerId)
      })
    )
  )

  it(
    "continues alone from its storage, with the same id, match and seat",
    run((lan) =>
      Effect.gen(function*() {
        const founder = yield* openTab(lan, game, { isFounder: true })
        yield* founder.sit
        yield* Effect.sleep(500)
        const before = (yield* founder.room)!
        yield* founder.close
        const again = yield* openTab(lan, game, { store: founder.store })
        yield* Effect.sleep(2_000)
        const after = (yield* again.room)!
        assert.deepEqual([again.peerId, again.standing().role, after.seed], [founder.peerId, "host", before.seed])
        assert.isAtLeast(after.seq, before.seq)
        assert.deepEqual(after.seats.map(({ profile }) => profile.name), ["Ada"])
      })
    )
  )
})

it(
  "a returning tab whose match has no pair does not continue alone while it is connecting, but not for ever",
  run((lan) =>
    Effect.gen(function*() {
      const founder = yield* openTab(lan, Gather, { isFounder: true })
      const guest = yield* openTab(lan, Gather)
      for (const { close } of [founder, guest]) yield* Effect.zipRight(close, Effect.sleep(2_000))
      yield* guest.store.write([Store.removeAll("pair"), Store.put("present", [])], true)
      const again = yield* openTab(lan, Gather, { store: guest.store, isConnecting: () => true })
      yield* Effect.sleep(connectMs - 1_000)
      assert.equal(again.standing().role, "electing")
      yield* Effect.sleep(1_000)
      assert.equal(again.standing().role, "host")
    })
  )
)

describe("a tab's storage", () => {
  conformance(
    "a tab's store",
    Effect.map(
      Effect.sync(() => StoredGroup.storageAt(Store.inMemory(), "log/")),
      (storage) => Layer.succeed(RaftStorage, storage)
    )
  )

  it(
    "never offers a log to another version of the game",
    run((lan) =>
      Effect.gen(function*() {
        const { close, store } = yield* openTab(lan, Raftian, { isFounder: true })
        yield* close
        assert.isNotNull(yield* StoredGroup.make(store, Raftian).last)
        assert.isNull(yield* StoredGroup.make(store, { ...Raftian, version: Raftian.version + 1 }).last)
      })
    )
  )

  it("keeps the accepted reign, with its count of recoveries", () => {
    const store = Store.inMemory()
    const open = () => Effect.runSync(StoredIdentity.make(store, "tab")).identity
    const { accept, peerId: host } = open()
    const root = { epoch: 3 as Epoch, host }
    const reign = { ...root, members: [host], root, recoveries: 1 }
    Effect.runSync(accept(reign))
    assert.deepEqual(open().acceptedBefore, reign)
  })

  it.each([[{ format: 2 }, /format 2.*left untouched/], ["nonsense", /damaged/]])(
    "refuses the identity %j",
    (value, message) => {
      const store = Store.inMemory()
      Effect.runSync(store.write([Store.put("identity", value)], true))
      assert.match(Effect.runSync(Effect.flip(StoredIdentity.make(store, "tab"))).detail, message)
      assert.deepEqual(Effect.runSync(store.read("identity")), [["identity", value]])
    }
  )
})
