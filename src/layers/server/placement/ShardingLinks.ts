/**
 * Runs `Sharding` from @effect/cluster over hostless links and the registry, so that it needs no extra port and works
 * in virtual time.
 */
import { RunnerUnavailable } from "@effect/cluster/ClusterError"
import * as Envelope from "@effect/cluster/Envelope"
import * as MachineId from "@effect/cluster/MachineId"
import * as Message from "@effect/cluster/Message"
import * as MessageStorage from "@effect/cluster/MessageStorage"
import * as Reply from "@effect/cluster/Reply"
import * as Runner from "@effect/cluster/Runner"
import * as RunnerHealth from "@effect/cluster/RunnerHealth"
import * as Runners from "@effect/cluster/Runners"
import { RunnerStorage } from "@effect/cluster/RunnerStorage"
import * as Sharding from "@effect/cluster/Sharding"
import * as ShardingConfig from "@effect/cluster/ShardingConfig"
import * as Snowflake from "@effect/cluster/Snowflake"
import { Deferred, Duration, Effect, Layer, Option, Random, Schema } from "effect"
import type { PeerId } from "../../../protocol/Ids.ts"
import { jsonReader } from "../../../protocol/Reading.ts"
import { type Member, type Registry, shardCount } from "../../../protocol/Registry.ts"
import { Calls } from "../../network/links/Calls.ts"
import { KnownRegistry } from "./KnownRegistry.ts"
import { OwnLink } from "./OwnLink.ts"
import * as Ring from "./Ring.ts"

const bodyBytesMax = 16 * 1024
const utf8 = new TextEncoder()
const written = (value: unknown): Uint8Array => utf8.encode(JSON.stringify(value))
const readRequest = jsonReader(Envelope.PartialEncodedRequest, bodyBytesMax)
const readJson = jsonReader(Schema.Unknown, bodyBytesMax)
const encodeRequest = Schema.encode(Envelope.PartialEncodedRequest)

type Self = Pick<Member, "group" | "peerId">

/** Reports every failure as `RunnerUnavailable`, so that `Sharding` retries with the shard's current owner. */
const runners = Layer.scoped(
  Runners.Runners,
  Effect.flatMap(Calls, ({ ask }) =>
    Runners.make({
      ping: () => Effect.void,
      notify: () => Effect.void,
      onRunnerUnavailable: () => Effect.void,
      send: ({ address, message }) =>
        // Other messages acknowledge streams or interrupt calls. There are no streams here, and calls time out on their
        // own.
        message._tag !== "OutgoingRequest" ? Effect.void : Message.serializeRequest(message).pipe(
          Effect.flatMap(encodeRequest),
          Effect.flatMap((request) => ask(address.host.split("/")[0] as PeerId, "entity", written(request))),
          Effect.flatMap((body) => Schema.decodeUnknown(Reply.Reply(message.rpc))(body && readJson(body))),
          Effect.provide(message.context),
          Effect.mapError(() => new RunnerUnavailable({ address })),
          Effect.flatMap(message.respond)
        ) as Effect.Effect<void, RunnerUnavailable>
    }))
)

/** Forwards calls from peers to this runner's entities. */
export const serve = Effect.map(
  Effect.all([Calls, Sharding.Sharding]),
  ([calls, sharding]) =>
    calls.serve(
      "entity",
      Effect.fnUntraced(function*(body) {
        const envelope = yield* Effect.fromNullable(readRequest(body))
        const replied = yield* Deferred.make<unknown, unknown>()
        yield* sharding.send(
          new Message.IncomingRequest({
            envelope,
            lastSentReply: Option.none(),
            respond: (reply) => Effect.asVoid(Deferred.complete(replied, Reply.serialize(reply)))
          })
        )
        return written(yield* replied)
      })
    )
)

/**
 * A `RunnerStorage` that lists a group's runners and holds no locks, which is all that a gateway needs. Membership is
 * managed by `core/cluster/Membership`, so registrations from `Sharding` are ignored. `Sharding` does require `self` to
 * be in the list.
 */
export const listing = (registry: () => Registry, group: string, self: Self | null): RunnerStorage["Type"] => {
  const entry = (member: Self, isHealthy: boolean) =>
    [Runner.make({ address: Ring.addressOf(member), groups: [group], weight: 1 }), isHealthy] as const
  let last: { readonly registry: Registry; readonly list: Array<ReturnType<typeof entry>> } | undefined
  return {
    getRunners: Effect.sync(() => {
      const now = registry()
      if (last?.registry === now) return last.list
      const healthy = Ring.ownersIn(now, group)
      const list = healthy.map((member) => entry(member, true))
      if (self !== null && !healthy.some(({ peerId }) => peerId === self.peerId)) {
        list.push(entry(self, list.length === 0))
      }
      last = { registry: now, list }
      return list
    }),
    register: () => Effect.map(Random.nextIntBetween(0, 1_024), MachineId.make),
    unregister: () => Effect.void,
    setRunnerHealth: () => Effect.void,
    acquire: () => Effect.succeed([]),
    refresh: () => Effect.succeed([]),
    release: () => Effect.void,
    releaseAll: () => Effect.void
  }
}

/**
 * `Sharding` remembers the id of every call until it next polls its message storage, and never polls `noop` itself. A copy
 * stores nothing either, but is polled.
 */
const polledStorage = Layer.succeed(MessageStorage.MessageStorage, { ...MessageStorage.noop })

/** How far `Sharding` can lag behind the registry. */
export const refreshEveryMs = 250
/** `Sharding` gives each poll of the runners 5 s. */
const pollWaitMs = 3_000

/** Each poll costs `Sharding` several fibers, so it waits for a new registry. */
const longPolling = (self: Self | null) =>
  Layer.effect(
    RunnerStorage,
    Effect.gen(function*() {
      const storage = yield* RunnerStorage
      const known = yield* KnownRegistry
      const changed = Effect.unsafeMakeLatch(true)
      known.watch(() => changed.unsafeOpen())
      // A lone server's runner is about to join. An empty list would keep its gateway from seeing that for `refreshEveryMs`.
      const awaitsRunner = self === null && (yield* OwnLink)?.isAlone === true
      const next = Effect.repeat(Effect.zipRight(changed.await, changed.close), {
        until: () => !awaitsRunner || known.now.joined > 0
      })
      const untilChange = Effect.timeoutOption(next, pollWaitMs)
      return { ...storage, getRunners: Effect.zipRight(untilChange, storage.getRunners) }
    })
  )

/** With `self` null, runs as a client only. */
export const layer = (group: string, self: Self | null) =>
  Layer.fresh(Sharding.layer.pipe(
    Layer.provide([runners, polledStorage, longPolling(self)]),
    Layer.provide([RunnerHealth.layerNoop, MessageStorage.layerNoop, Snowflake.layerGenerator]),
    Layer.provide(ShardingConfig.layer({
      runnerAddress: Option.fromNullable(self && Ring.addressOf(self)),
      shardsPerGroup: shardCount,
      availableShardGroups: [group],
      assignedShardGroups: [group],
      refreshAssignmentsInterval: Duration.millis(refreshEveryMs),
      shardLockRefreshInterval: Duration.seconds(2),
      entityTerminationTimeout: Duration.seconds(2),
      entityMaxIdleTime: Duration.seconds(10),
      entityMailboxCapacity: 128,
      simulateRemoteSerialization: false
    }))
  ))
