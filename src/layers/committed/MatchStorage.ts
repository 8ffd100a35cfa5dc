/**
 * The `RaftGroupStorage` as a committed game uses it. Its logs have tips, and a version without a log of its own
 * continues that of an earlier version (see `core/group/Carryover`).
 */
import { Context, Effect, ExecutionStrategy, Exit, Layer, Scope } from "effect"
import type { Stored } from "../../core/raft/Entry.ts"
import type { Bounds } from "../../core/raft/Sessions.ts"
import type { Age } from "../../protocol/Carryover.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { NodeIdentity } from "../../services/NodeIdentity.ts"
import { type KeptGroup, RaftGroupStorage, type RaftGroupStorageService } from "../../services/RaftGroupStorage.ts"
import { RaftStorageError, type RaftStorageService } from "../../services/RaftStorage.ts"
import * as OldMatch from "./OldMatch.ts"
import { Rooms } from "./Rooms.ts"
import * as Tips from "./Tips.ts"
import * as UndoneLogs from "./UndoneLogs.ts"

export interface MatchStorageService extends RaftGroupStorageService {
  /** The match that this node can supply. It is read once, and only if it is needed. */
  readonly old: Effect.Effect<OldMatch.OldMatch | null, RaftStorageError>
}

export class MatchStorage extends Context.Tag("hostless/committed/MatchStorage")<MatchStorage, MatchStorageService>() {}

const make = Effect.fnUntraced(function*(sessions: Bounds): Effect.fn.Return<
  MatchStorageService,
  never,
  RaftGroupStorage | CurrentGame | NodeIdentity | Rooms | Scope.Scope
> {
  const [groups, game, { peerId }, rooms] = [
    yield* RaftGroupStorage,
    yield* CurrentGame,
    yield* NodeIdentity,
    yield* Rooms
  ]
  const { earlier } = groups
  if (earlier === undefined) {
    return { last: groups.last, begin: (kept, first) => groups.begin(kept, first), old: Effect.succeed(null) }
  }
  const [clock, whole] = [yield* Effect.clock, yield* Effect.scope]
  const old = yield* Effect.cached(Effect.map(earlier, (logs) => OldMatch.choose(game, peerId, logs)))
  let origin: Age | undefined
  let open: Scope.CloseableScope | null = null
  let present: UndoneLogs.Log | null = null
  const replacing = yield* UndoneLogs.make(groups)

  const tipsOf = (stored: Stored): Tips.TipMachine =>
    new Tips.TipMachine(stored, {
      machine: rooms.unseen,
      sessions,
      origin,
      nowMs: () => clock.unsafeCurrentTimeMillis()
    })

  const keeping = Effect.fnUntraced(function*(storage: RaftStorageService, stored: Stored, tips: Tips.TipMachine) {
    open = yield* Scope.fork(whole, ExecutionStrategy.sequential)
    const write = yield* Scope.extend(Tips.keeping(storage, tips, Tips.tipOf(stored) !== null), open)
    return { load: Effect.succeed(stored), write } satisfies RaftStorageService
  })

  const begin = Effect.fnUntraced(function*(kept: KeptGroup, given?: Stored) {
    if (open !== null) yield* Scope.close(open, Exit.void)
    const tips = tipsOf(given!)
    const first = { ...given!, ...tips.tip() }
    if (present !== null) yield* replacing(present, { kept, tips })
    present = { kept, tips }
    const storage = yield* groups.begin(kept, first)
    // A storage written for the first release ignores `first`.
    if ((yield* storage.load) === null) yield* storage.write([{ ...first, keepTo: 0 }])
    return yield* keeping(storage, first, tips)
  })

  /** A node without a state still takes part, unless no other node could supply one. */
  const announce = ({ report: { voters }, source, state }: OldMatch.OldMatch): Effect.Effect<void, RaftStorageError> =>
    typeof state !== "string"
      ? Effect.logInfo(
        `The match of ${game.name} version ${source.version} continues once most of its nodes run version ${game.version}.`
      )
      : voters.length === 1 && voters[0] === peerId
      ? new RaftStorageError({ reason: "version", detail: state })
      : Effect.logError(`${state} Meanwhile this node waits for another to migrate the match.`)

  const last = Effect.gen(function*() {
    const own = yield* groups.last
    const stored = own && (yield* own.storage.load)
    origin = (stored && Tips.lastTipOf(stored))?.origin
    present = own && stored && { kept: own.kept, tips: tipsOf(stored) }
    const match = stored === null || OldMatch.isAwaiting(stored) ? yield* old : null
    if (match !== null) yield* announce(match)
    if (match !== null && (stored === null || OldMatch.hasMovedOn(match, stored))) {
      const { kept, stored } = match.base
      origin = match.report.age
      return { kept, storage: yield* begin(kept, OldMatch.withoutGame(stored)) }
    }
    if (own === null || stored === null) return null
    return { kept: own.kept, storage: yield* keeping(own.storage, stored, present!.tips) }
  })

  return { last, begin, old }
})

export const layer = (sessions: Bounds) => Layer.scoped(MatchStorage, make(sessions))
