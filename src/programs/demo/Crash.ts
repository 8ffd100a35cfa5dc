/** Kills the demo's host, measures the failover, and checks that nothing was lost. */
import { Effect, Schedule } from "effect"
import type { CrashReport } from "../../protocol/FailoverDemo.ts"
import type { Status } from "../../protocol/Status.ts"
import * as BotAccounts from "../bench/BotAccounts.ts"
import * as Lineage from "../bench/Lineage.ts"
import { type Observed, statusOf } from "./DemoCluster.ts"
import { DemoError } from "./DemoProcess.ts"

/** The survivors are left alone for this long, because answering requests would slow the failover down. */
const quietMs = 300
const takeoverTimeoutMs = 30_000

/** What a bot knew when the host died: its seat, its last acknowledged input, and how many acknowledgements were wrong. */
export type Acknowledged = Pick<BotAccounts.Account, "acknowledged" | "disputed" | "seat">

/** Compares the survivors' statuses from before and after the crash with each other and with the bots' own records. */
export const audit = (
  bots: ReadonlyArray<Acknowledged>,
  survivors: ReadonlyArray<{ readonly before: Status; readonly after: Status }>
): Pick<CrashReport, "inputsChecked" | "inputsLost" | "problems"> => {
  const lostAt = ({ players }: Status): number =>
    bots.reduce((sum, { acknowledged, seat }) => {
      const applied = players.find((player) => player.seat === seat)?.lastInput ?? 0
      return sum + Math.max(0, acknowledged - applied)
    }, 0)
  const inputsLost = Math.max(...survivors.map(({ after }) => lostAt(after)))
  const problems = [
    ...(inputsLost > 0 ? [`Acknowledged inputs missing: ${inputsLost}.`] : []),
    ...(bots.some(({ disputed }) => disputed > 0) ? ["A bot's inputs were not applied as it sent them."] : []),
    ...survivors.flatMap(({ after, before }) => {
      const wentBack = Lineage.regressions(before, after).length > 0 ||
        (["inputsDisputed", "lossesTold", "regressions"] as const)
          .some((counter) => after.counters[counter] > before.counters[counter])
      return wentBack ? [`Play was undone on ${after.name}.`] : []
    })
  ]
  return { inputsChecked: bots.reduce((sum, { acknowledged }) => sum + acknowledged, 0), inputsLost, problems }
}

/** `settled` is an observation in which every node answered and follows one host. */
export const crash = Effect.fnUntraced(function*(
  settled: ReadonlyArray<Observed>
): Effect.fn.Return<CrashReport, DemoError> {
  const host = settled.find(({ status }) => status?.role === "host")!
  const others = settled.filter((one) => one !== host)
  const { process } = host.member
  if (process === null) return yield* new DemoError({ detail: `${host.member.name} has already stopped.` })
  process.kill()
  yield* process.exited
  yield* Effect.sleep(quietMs)
  // Read before the statuses, so that every acknowledgement in the logs must already be in them.
  const bots = settled.flatMap(({ member }) => BotAccounts.read(member.botLog) ?? [])
  const after = yield* Effect.forEach(others, ({ member }) => statusOf(member), { concurrency: "unbounded" }).pipe(
    Effect.flatMap((all) => Effect.fromNullable(Lineage.takenOver(all, host.status!.epoch ?? 0))),
    Effect.filterOrFail((all) => all.filter(({ role }) => role === "host").length === 1),
    Effect.retry(Schedule.spaced(100)),
    Effect.timeout(takeoverTimeoutMs),
    Effect.mapError(() => new DemoError({ detail: `No node took over within ${takeoverTimeoutMs / 1_000} s.` }))
  )
  const follower = after.find(({ role }) => role !== "host")!
  const failoverMs = follower.reigns.find(({ epoch, interregnumMs }) =>
    epoch > (host.status!.epoch ?? 0) && interregnumMs !== null
  )?.interregnumMs
  if (failoverMs == null) return yield* new DemoError({ detail: `${follower.name} did not measure the failover.` })
  return {
    from: host.member.name,
    to: after.find(({ role }) => role === "host")!.name,
    failoverMs,
    ...audit(bots, after.map((status, index) => ({ before: others[index]!.status!, after: status })))
  }
})
