/** Applies a backend's change on the room's owner, which loads or opens the room if it has to. */
import { Effect, Either } from "effect"
import type { Plan, Vacancy } from "../../../core/host/backend/Plan.ts"
import { nameStatus } from "../../../core/host/Expiry.ts"
import { Sequencer } from "../../../core/host/sequencer/Sequencer.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { ChangeAnswer, RoomChange } from "../../../protocol/RoomChange.ts"
import type { PlacementError } from "../../../services/cluster/RoomPlacement.ts"
import { ArchiveError } from "../../../services/storage/RoomArchive.ts"
import { freshSeeds } from "../../hosting/Seeds.ts"
import type { ExpiredRows } from "../archive/ExpiredRows.ts"
import { answered } from "../deploys/Transfers.ts"
import type { Versions } from "../deploys/Versions.ts"
import { away, isAbsent } from "../placement/RoomEntity.ts"
import type { HostedRoom } from "../rooms/HostedRoom.ts"
import type { Shards } from "../rooms/Shards.ts"
import type { Storing } from "../rooms/Storing.ts"
import type { Opener, Wake } from "../rooms/Waking.ts"
import type { RunnerContext } from "../RunnerContext.ts"
import * as Confirmations from "./Confirmations.ts"

/** A room may have other work to do first, such as its overdue deadlines. The caller retries after this many plans. */
const plansMax = 8

export interface Parts {
  readonly expired: ExpiredRows
  readonly versions: Versions
  readonly wake: Wake
}

type Answered = Effect.fn.Return<ChangeAnswer, PlacementError | ArchiveError>

export const make = (context: RunnerContext, shards: Shards, storing: Storing, { expired, versions, wake }: Parts) => {
  const { config, counters, game, group, nowMs, ruleRunner, wallMs } = context
  const planFor = (vacancy: Vacancy, change: RoomChange): Plan =>
    new Sequencer(game, config, wallMs, ruleRunner, counters).change(vacancy, change)

  const mayOrder = (room: HostedRoom): boolean =>
    shards.rooms.get(room.state.room) === room && !room.state.ended && !room.isPaused &&
    shards.mayOrder(room.shard, nowMs(), room.state.room)

  const apply = Effect.fnUntraced(function*(room: HostedRoom, change: RoomChange): Answered {
    const before = room.state
    room.usedAtMs = nowMs()
    for (let count = 0; count < plansMax && mayOrder(room); count++) {
      const plan = room.plan(change)
      const answer = plan.answer(plan.drafts.length === 0 ? null : shards.order(room, plan.drafts))
      if (answer === null) continue
      const isLogged = room.state.seq > before.seq
      yield* Confirmations.stored(shards, room)
      if (!isLogged) yield* Confirmations.stillOwned(shards, storing, room)
      return answer
    }
    return yield* away
  })

  const copyOf = (room: RoomId) =>
    Effect.flatMap(answered(versions.others), (others) => expired.find(room, [group, ...others]))

  /** Opens the room with the change, unless it exists. */
  const open = Effect.fnUntraced(function*(room: RoomId, change: RoomChange): Answered {
    const first: { answer?: ChangeAnswer | null; state?: RoomState | null; problem?: string } = {}
    // It runs under the room's lock, so no deletion comes between reading a copy and restoring it.
    const opener: Opener = Effect.fnUntraced(function*({ end, reign }, seeds) {
      const copy = change._tag === "resume" && (end?.why ?? "expired") === "expired"
        ? (yield* copyOf(room))?.state
        : undefined
      if (typeof copy === "string") {
        first.problem = copy
        return yield* away
      }
      const { answer, drafts } = planFor({ room, seeds, before: end ?? undefined, expired: copy }, change)
      const verdict = drafts.length === 0 ? null : ruleRunner.judge([{ room, state: null, end, drafts, reign }])[0]!
      first.answer = answer(verdict)
      first.state = first.answer?._tag === "applied" ? verdict!.state : null
      return first.state ?? (yield* away)
    })
    const woken = yield* Effect.either(wake(room, opener))
    if (first.problem !== undefined) return yield* new ArchiveError({ reason: "unreadable", detail: first.problem })
    if (first.answer?._tag === "rejected") return first.answer
    const hosted = yield* woken
    if (hosted.state.seed !== first.state?.seed) {
      if (change._tag === "resume") yield* makeWay(hosted)
      return yield* apply(hosted, change)
    }
    if (change._tag === "resume") yield* shards.roomLocks.hold(room, expired.discard(hosted.shard, room))
    yield* Confirmations.shown(shards, hosted)
    return first.answer!
  })

  /** A player who returns to an expired room opens an empty one, which has to end before the old one is restored. */
  const makeWay = Effect.fnUntraced(function*(hosted: HostedRoom) {
    if (hosted.state.backend !== undefined || hosted.state.suspended !== undefined) return
    const seed = (yield* copyOf(hosted.state.room))?.seed
    if (seed == null || !mayOrder(hosted) || nameStatus(game, seed, hosted.state) !== "unused") return
    shards.order(hosted, [{ _tag: "ended" }])
    return yield* away
  })

  return Effect.fnUntraced(function*(room: RoomId, change: RoomChange): Answered {
    if (change._tag === "create" || change._tag === "import" || change._tag === "resume") {
      return yield* open(room, change)
    }
    const woken = yield* Effect.either(wake(room, undefined, "due"))
    return Either.isLeft(woken) && isAbsent(woken.left)
      ? planFor({ room, seeds: yield* freshSeeds(game) }, change).answer(null)!
      : yield* apply(yield* woken, change)
  })
}
