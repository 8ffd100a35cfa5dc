/** A host may rely on its standing only after the election has dealt with the last stall. */
import { assert, it } from "@effect/vitest"
import { Effect, Mailbox } from "effect"
import { takeEach } from "../../../../src/layers/consensus/election/ElectionMailbox.ts"
import { Hosting } from "../../../../src/layers/peer/ticking/Hosting.ts"
import type { ElectionService } from "../../../../src/services/Election.ts"

it.scoped("a host is not sure of its role while the election is still handling a stall", () =>
  Effect.gen(function*() {
    const [mailbox, begun, handled] = yield* Effect.all([Mailbox.make<null>(), Effect.makeLatch(), Effect.makeLatch()])
    const stalled = Effect.zipRight(begun.open, handled.await)
    const { hasNoticed, run } = takeEach(mailbox, 0, Effect.succeed(500), stalled, () => Effect.void)
    yield* Effect.forkScoped(run)
    const election = { hasNoticed, now: () => ({ role: "host" }) } as ElectionService
    // The tick loop has seen the stall first.
    const isSure = () => Hosting.prototype.isSure.call({ knownStall: 500 }, election, 500)
    assert.isFalse(isSure())
    yield* mailbox.offer(null)
    yield* begun.await
    assert.isFalse(isSure())
    yield* handled.open
    yield* Effect.repeatN(Effect.yieldNow(), 3)
    assert.isTrue(isSure())
  }))
