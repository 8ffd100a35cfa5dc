/** Defaults for the members that a custom `GameClient` or `Replica` written for the first release does not have. */
import { Effect, Exit, type Scope, Stream } from "effect"
import type { RoomId } from "../../protocol/Ids.ts"
import { type Client, ModerationError } from "../../services/GameClient.ts"
import { errand } from "../../services/Organs.ts"
import type { ReplicaService } from "../../services/Replica.ts"

type Lacking<A, K extends keyof A> = Omit<A, K> & Partial<Pick<A, K>>

const followerOf =
  <A>(watch: (room: RoomId) => Stream.Stream<A>) =>
  (room: RoomId, listener: (shown: A) => void): Effect.Effect<void, never, Scope.Scope> =>
    errand("room follower", Stream.runForEach(watch(room), (shown) => Effect.sync(() => listener(shown))))

export const noModeration: Client["moderate"] = () =>
  Effect.fail(new ModerationError({ detail: "This node does not support moderation." }))

export const ofClient = (client: Lacking<Client, "follow" | "moderate">): Client => ({
  ...client,
  follow: client.follow ?? followerOf(client.watch),
  moderate: client.moderate ?? noModeration
})

/** The default `now` returns null if `state` is asynchronous. */
export const ofReplica = (replica: Lacking<ReplicaService, "follow" | "now">): ReplicaService => ({
  ...replica,
  follow: replica.follow ?? followerOf(replica.shown),
  now: replica.now ?? ((room) => Exit.getOrElse(Effect.runSyncExit(replica.state(room)), () => null))
})
