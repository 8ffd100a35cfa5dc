/** Drives `core/cluster/KeyRing`: registers this process's keys, and reads the others' when an unknown one wants a link. */
import { Effect, Layer, type Scope } from "effect"
import { KeyRing, recheckAfterMs } from "../../../core/cluster/KeyRing.ts"
import { ClusterStorage, type StoredKeys } from "../../../services/cluster/ClusterStorage.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { TrustedKeys, type TrustedKeysService } from "../../../services/network/TrustedKeys.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { repeatedly, supervised } from "../../../services/node/Supervisor.ts"

/** The pause after a request. Strangers bring no new keys, so all of them together cause at most one read a second. */
const pauseMs = { changed: 20, unchanged: 1_000, failed: 250 }
/** A process starts even if its database does not answer by then. */
const registerWithinMs = 500

export const make = Effect.fnUntraced(
  function*(stored: StoredKeys): Effect.fn.Return<TrustedKeysService, never, Scope.Scope> {
    const clock = yield* Effect.clock
    const ring = new KeyRing()
    const wanted = yield* Effect.makeLatch(false)
    const answered = yield* Effect.makeLatch(false)
    let recheckedAtMs = -Infinity

    const request = Effect.suspend(() => {
      wanted.unsafeClose()
      const askedAtMs = Monotonic.nowMs(clock)
      const { unregistered } = ring
      return Effect.map(unregistered.length > 0 ? stored.add(unregistered) : stored.all, (keys) => {
        const hasChanged = ring.learn(keys, askedAtMs)
        if (ring.unregistered.length > 0) wanted.unsafeOpen()
        answered.unsafeOpen()
        return hasChanged ? pauseMs.changed : pauseMs.unchanged
      })
    }).pipe(Effect.catchIf(({ reason }) => reason === "away", () => Effect.as(wanted.open, pauseMs.failed)))
    yield* supervised("key lookup", repeatedly(Effect.flatMap(wanted.whenOpen(request), Effect.sleep)))

    return {
      register: (key) =>
        Effect.suspend(() => {
          ring.add(key)
          wanted.unsafeOpen()
          const nextAnswer = Effect.zipRight(answered.close, answered.await)
          return Effect.ignore(
            Effect.timeout(Effect.repeat(nextAnswer, { until: () => ring.has(key) }), registerWithinMs)
          )
        }).pipe(Effect.interruptible),
      has: (key) => ring.has(key),
      judge: (key) => {
        const verdict = ring.judge(key, Monotonic.nowMs(clock))
        if (verdict === "pending") wanted.unsafeOpen()
        return verdict
      },
      recheck: () => {
        const nowMs = Monotonic.nowMs(clock)
        if (nowMs - recheckedAtMs < recheckAfterMs) return
        recheckedAtMs = nowMs
        wanted.unsafeOpen()
      }
    }
  }
)

/** Provides these keys, and registers the node's own. Its identity must have a key pair. */
export const layerOf = <E, R>(
  keys: Effect.Effect<TrustedKeysService | null, E, R>
): Layer.Layer<TrustedKeys, E, Exclude<R, Scope.Scope> | NodeIdentity> =>
  Layer.scoped(
    TrustedKeys,
    Effect.flatMap(
      NodeIdentity,
      ({ keyPair }) => Effect.tap(keys, (trusted) => trusted?.register(keyPair!.publicKey.toHex()) ?? Effect.void)
    )
  )

/** Provides a runner's `TrustedKeys` from its storage. */
export const layer: Layer.Layer<TrustedKeys, never, ClusterStorage | NodeIdentity> = layerOf(
  Effect.flatMap(ClusterStorage, ({ keys }) => keys === null ? Effect.succeed(null) : make(keys))
)
