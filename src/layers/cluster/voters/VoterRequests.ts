/** Carries an operator's requests to the leader, and logs each change of the voters. */
import { Effect, Layer, Schedule, Schema } from "effect"
import { labelOf, shortId } from "../../../core/cluster/voters/Names.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import { type LogReport, VoterChange } from "../../../protocol/Voters.ts"
import { ClusterStorageError } from "../../../services/cluster/ClusterStorage.ts"
import { VoterChanges } from "../../../services/cluster/VoterChanges.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import { Calls } from "../../network/links/Calls.ts"
import { retry } from "../../network/queues/Retry.ts"
import { type Known, KnownVoters } from "./KnownVoters.ts"
import type { VoterLog } from "./VoterLog.ts"

const readChange = bodyReader(VoterChange)
const readAnswer = bodyReader(Schema.Struct({ refusal: Schema.NullOr(Schema.String) }))
const answerWithinMs = 4_000

const noLeader = new ClusterStorageError({
  reason: "away",
  detail: "No leader confirmed the change. It needs a majority of the voters. Check \"hostless voters list\"."
})

export const make = Effect.fnUntraced(function*(known: Known, own: () => VoterLog | null) {
  const calls = yield* Calls
  const here = (change: VoterChange): Effect.Effect<string | null, unknown> =>
    Effect.flatMap(Effect.fromNullable(own()), ({ request }) => request(change))
  calls.serve(
    "voters",
    (body) =>
      Effect.map(
        Effect.flatMap(Effect.fromNullable(readChange(body)), here),
        (refusal) => encodeBody({ refusal }, "msgpack")
      )
  )

  const atLeader = Effect.fnUntraced(function*(change: VoterChange) {
    const leader = yield* Effect.fromNullable(known.log?.leader)
    if (leader === known.own?.self.id) return yield* here(change)
    const link = yield* Effect.fromNullable(known.linkOf(leader))
    const body = yield* calls.ask(link, "voters", encodeBody(change, "msgpack"))
    return (yield* Effect.fromNullable(body && readAnswer(body))).refusal
  })
  return (change: VoterChange): Effect.Effect<void, ClusterStorageError> =>
    atLeader(change).pipe(
      retry(Schedule.spaced(100)),
      Effect.timeout(answerWithinMs),
      Effect.orElseFail(() => noLeader),
      Effect.flatMap((detail) => detail === null ? Effect.void : new ClusterStorageError({ reason: "refused", detail }))
    )
})

/** For a runner, whose storage has set `change`. */
export const runnerLayer = Layer.effect(VoterChanges, KnownVoters)

/** A gateway has no log, and forwards every request. It knows no voters if its cluster has a database. */
export const gatewayLayer = Layer.effect(
  VoterChanges,
  Effect.gen(function*() {
    const known = yield* KnownVoters
    const forward = yield* make(known, () => null)
    return { change: (change) => Effect.suspend(() => (known.log === null ? known.change : forward)(change)) }
  })
)

export const logChanges = Effect.fnUntraced(function*(known: Known) {
  const run = yield* runner("voter log lines")
  let before: LogReport | null = null
  known.watch(() => {
    const now = known.log
    if (now === null || !now.isSettled || now.configurationIndex <= (before?.configurationIndex ?? -1)) return
    const log = (text: string, has: LogReport, lacks: LogReport, role: "voters" | "learners") => {
      for (const one of has.roster) {
        if (!has.configuration[role].includes(one.id) || lacks.configuration[role].includes(one.id)) continue
        run(Effect.annotateLogs(Effect.logInfo(text), { voter: labelOf(one), id: shortId(one.id) }))
      }
    }
    if (before !== null) {
      log("learner added", now, before, "learners")
      log("voter promoted", now, before, "voters")
      log("voter removed", before, now, "voters")
    }
    before = now
  })
})
