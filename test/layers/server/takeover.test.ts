/** The messages with which a dead runner's rooms resume, in virtual time. */
import { Context, Effect, Logger, LogLevel } from "effect"
import { assert, it } from "vitest"
import { RoomId } from "../../../src/protocol/Ids.ts"
import type { ShardMessage } from "../../../src/protocol/Shards.ts"
import { GameClient } from "../../../src/services/clients/GameClient.ts"
import { MessageTap } from "../../../src/services/node/Tracing.ts"
import * as VirtualTime from "../../../src/tools/simulation/time/VirtualTime.ts"
import { bot, fleet, settle, until } from "./fleet.ts"

it("a gateway that is a few ticks behind resumes a dead runner's rooms without a round trip or a snapshot", () => {
  /** What the gateway sent and received, in order. */
  const traffic: Array<ShardMessage["_tag"]> = []
  const scenario = Effect.gen(function*() {
    const { gateway, lan, runner } = yield* fleet()
    const runners = yield* Effect.replicateEffect(runner(), 3)
    const door = yield* Effect.provideService(
      gateway(),
      MessageTap,
      (_isSent, _peer, _number, _conversation, message) => {
        traffic.push((message as ShardMessage)._tag)
      }
    )
    yield* settle(runners)
    const rooms = Array.from({ length: 9 }, (_, at) => RoomId.make(`room-${at}`))
    const seen = new Map<RoomId, { readonly epoch: number; readonly clock: number }>()
    for (const room of rooms) {
      yield* Effect.forkScoped(door.run(bot(room)))
      yield* Context.get(door.services, GameClient).follow(room, ({ epoch, view: { clock } }) => {
        assert.isAtLeast(clock, seen.get(room)?.clock ?? 0)
        seen.set(room, { epoch, clock })
      })
    }
    yield* Effect.sleep(2_000)
    const victim = runners[2]!
    const moving = (yield* victim.status).rooms.map(({ room }) => room)
    assert.isNotEmpty(moving)
    const before = new Map(seen)

    // The standbys get two ticks that the gateway never sees.
    yield* lan.cutOneWay(victim.peerId, door.peerId)
    yield* Effect.sleep(180)
    traffic.length = 0
    yield* lan.heal(victim.peerId, door.peerId).pipe(Effect.zipRight(victim.kill))
    yield* until(Effect.void, () => moving.every((room) => seen.get(room)!.epoch > before.get(room)!.epoch))

    assert.notInclude(traffic, "room")
    const early = traffic.slice(0, traffic.indexOf("registry")).filter((tag) => tag === "watch")
    assert.lengthOf(early, moving.length)
  })
  VirtualTime.runSync(Logger.withMinimumLogLevel(Effect.scoped(scenario), LogLevel.Fatal))
})
