/**
 * A room of tabs plays at relays with the default limits of strfry, nostream and nostr-rs-relay, in virtual time. To save
 * CPU time, the players take turns, and heartbeats and the other timers between peers are slower than usual. Every
 * timer that concerns the relays has its default.
 */
import { Context, Effect, Layer, Logger, LogLevel } from "effect"
import { assert, it } from "vitest"
import type { Drivers } from "../../../../src/browser/webrtc/Bridge.ts"
import { allOf } from "../../../../src/browser/webrtc/Driver.ts"
import * as Nostr from "../../../../src/browser/webrtc/Nostr.ts"
import * as Room from "../../../../src/core/room/Room.ts"
import { identityOf } from "../../../../src/games/GameIdentity.ts"
import * as BotsPlaying from "../../../../src/layers/clients/BotsPlaying.ts"
import * as WebRtcWorker from "../../../../src/layers/network/webrtc/WebRtcWorker.ts"
import * as ReplicaLayers from "../../../../src/layers/tab/ReplicaLayers.ts"
import * as Store from "../../../../src/layers/tab/Store.ts"
import * as TabEngines from "../../../../src/layers/tab/TabEngines.ts"
import * as TabNode from "../../../../src/layers/tab/TabNode.ts"
import { TabRole } from "../../../../src/layers/tab/TabRole.ts"
import { mainRoom } from "../../../../src/protocol/Ids.ts"
import { Election } from "../../../../src/services/Election.ts"
import { Replica } from "../../../../src/services/host/Replica.ts"
import { PeerLinks } from "../../../../src/services/PeerLinks.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { noFacts } from "../../../../src/worker/Serving.ts"
import { type Account, mistakes } from "../../node/mesh/cluster.ts"
import { tallyOf } from "../../node/mesh/tally.ts"
import { mockRelay, nostream, nostrRsRelay, strfry } from "./mockRelay.ts"
import { inMemory, invitation, withoutStun } from "./network.ts"

/** Each node announces itself once in eight minutes. `RELAY_MINUTES=120` plays for two hours. */
const minutes = Number(process.env["RELAY_MINUTES"] ?? 9)
const policies = { strfry, nostream, "nostr-rs-relay": nostrRsRelay }
const timeouts = { beatEveryMs: 4_000, suspectAfterMs: 12_000, stallMs: 6_000, repeatMs: 1_000, freezeAfterMs: 12_000 }

/** The turn passes to the next seat every second, so each player moves six times a minute. */
const game = tallyOf({
  tickRate: 1,
  seatsMax: 9,
  bot: ({ memory, seat, view: { ticks } }) => {
    const isNew = ticks !== memory["ticks"]
    memory["ticks"] = ticks
    return isNew && ticks % 10 === seat % 10 ? { input: { add: ticks } } : null
  }
})

/** A whole node with a player, which stays until the scope closes. */
const openTab = Effect.fnUntraced(function*(drivers: Drivers, isFounder: boolean = false) {
  const base = yield* Layer.build(TabNode.layer({
    load: Effect.succeed(ReplicaLayers.layer(TabEngines.either, game)),
    facts: () => noFacts,
    learn: () => {},
    replicas: "all",
    game: identityOf(game),
    invitation,
    isFounder,
    label: "tab",
    store: Store.inMemory(),
    timeouts,
    transport: WebRtcWorker.layerOver(drivers, { probe: Effect.succeed(withoutStun) })
  }))
  const context = Context.merge(base, Context.get(base, TabRole).engine()!)
  const account: Account = []
  const profile = { name: "Ada", color: "#123456" }
  const playing = BotsPlaying.play({ room: mainRoom, profile, record: (entry) => void account.push(entry) })
  yield* Effect.forkScoped(Effect.provide(playing, context))
  return {
    account,
    moves: (): number => account.findLast((entry) => entry._tag === "acknowledged")?.number ?? 0,
    epoch: () => Context.get(context, Election).now().reign?.epoch,
    linked: Effect.map(Context.get(context, PeerLinks).peers, ({ length }) => length),
    state: Context.get(context, Replica).state(mainRoom)
  }
})

type Tab = Effect.Effect.Success<ReturnType<typeof openTab>>

/** All tabs are linked and have the same state, in which each has a seat and its moves were applied once, in order. */
const assertAgreed = Effect.fnUntraced(function*(tabs: ReadonlyArray<Tab>) {
  const expected = (yield* tabs[0]!.state)!
  assert.lengthOf(expected.seats, tabs.length)
  for (const { account, linked, state } of tabs) {
    const own = (yield* state)!
    assert.equal(yield* linked, tabs.length - 1)
    assert.deepEqual([own.seq, Room.hash(own)], [expected.seq, Room.hash(expected)])
    assert.deepEqual(mistakes(account, expected), [])
  }
})

/** Returns the events that each relay received per hour of play. */
const room = Effect.gen(function*() {
  const { commands, created, rtc } = yield* inMemory
  const relays = yield* Effect.forEach(Object.values(policies), (policy) => mockRelay(policy()))
  const drivers = relays.map(({ clock, websocket }, at) => Nostr.driver([`ws://relay${at}`], websocket, { clock }))
  const counts = (): ReadonlyArray<number> => relays.map(({ events }) => events.length)
  const players: Array<Tab> = []
  while (players.length < 8) {
    players.push(yield* openTab({ rtc, meeting: allOf(drivers) }, players.length === 0))
    yield* Effect.sleep(2_000)
  }
  const [connections, epoch, joining] = [created(), players[0]!.epoch(), counts()]
  // A tab outside the pair sees a plain tick one tick late, but at once if somebody joins. Count from a steady pace.
  yield* Effect.sleep(4_000)

  for (let minute = 0; minute < minutes; minute++) {
    const before = players.map(({ moves }) => moves())
    yield* Effect.sleep("1 minute")
    // The mock records every packet, which would fill the memory.
    commands.length = 0
    yield* assertAgreed(players)
    for (const [at, { moves }] of players.entries()) assert.equal(moves() - before[at]!, 6, "moves in a minute")
  }
  const perHour = counts().map((count, at) => Math.ceil((count - joining[at]!) * 60 / minutes))
  assert.isAtMost(Math.max(...perHour), 120, "events an hour")
  assert.equal(created(), connections, "no link was lost")
  assert.deepEqual(relays.map(({ opened }) => opened), [8, 8, 8])
  assert.equal(new Set(counts()).size, 1, "each relay has carried every message")

  for (const [at, meeting] of drivers.entries()) {
    yield* Effect.scoped(Effect.gen(function*() {
      const ninth = yield* openTab({ rtc, meeting })
      // With these timeouts, the offer and the answer each wait 400 ms for more candidates.
      yield* Effect.sleep(1_300)
      assert.equal(yield* ninth.linked, 8, `links through relay ${at} alone`)
      yield* Effect.sleep(13_700)
      assert.isAbove(ninth.moves(), 0)
      yield* assertAgreed([...players, ninth])
    }))
    yield* Effect.sleep(5_000)
  }
  yield* assertAgreed(players)
  for (const player of players) assert.equal(player.epoch(), epoch)
  for (const { dropped, events } of relays) {
    assert.deepEqual([dropped, events.filter(({ refusal }) => refusal !== null).length], [0, 0])
  }
  return perHour
})

it("eight players send a relay at most 120 events an hour, and a ninth joins through any one relay", async (test) => {
  // This waits for Vitest's pending calls, which would time out while the run blocks the thread.
  await test.annotate(`${minutes} virtual minutes`)
  const perHour = VirtualTime.runSync(Logger.withMinimumLogLevel(room, LogLevel.Warning), {
    timeLimit: `${minutes + 5} minutes`
  })
  for (const [at, name] of Object.keys(policies).entries()) console.log(`${name}: ${perHour[at]} events an hour`)
})
