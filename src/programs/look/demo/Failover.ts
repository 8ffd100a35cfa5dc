/** `hostless demo failover`: three real nodes on this machine, and a page with a button that kills the host. */
import { Console, Effect, Fiber, Schedule } from "effect"
import type { CrashReport, DemoNode, DemoState } from "../../../protocol/FailoverDemo.ts"
import type { Status } from "../../../protocol/Status.ts"
import * as BotAccounts from "../../measure/bench/BotAccounts.ts"
import * as Lineage from "../../measure/bench/Lineage.ts"
import * as NodeProgram from "../../node/NodeProgram.ts"
import * as DemoCluster from "./DemoCluster.ts"
import { type Observed, statusOf } from "./DemoCluster.ts"
import { DemoError } from "./DemoProcess.ts"
import * as DemoServer from "./DemoServer.ts"

/** The survivors are left alone for this long, because answering requests would slow the failover down. */
const quietMs = 300
const takeoverTimeoutMs = 30_000

/** What a bot knew when the host died: its seat, its last acknowledged input, and how many acknowledgements were wrong. */
type Acknowledged = Pick<BotAccounts.Account, "acknowledged" | "disputed" | "seat">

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

/**
 * Kills the demo's host, measures the failover, and checks that nothing was lost. `settled` is an observation in which
 * every node answered and follows one host.
 */
const crashHost = Effect.fnUntraced(function*(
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

const startTimeoutMs = 120_000
const settleTimeoutMs = 30_000

export interface Options {
  /** A loopback address. */
  readonly address: string
  readonly httpPort: number
  readonly headless: boolean
}

const nodeOf = ({ member: { isStarting, name, process }, status }: DemoCluster.Observed): DemoNode => ({
  name,
  pid: process?.pid ?? null,
  state: process === null && !isStarting
    ? "down"
    : status?.role === "host"
    ? "host"
    : status?.role === "peer"
    ? "standby"
    : "starting"
})

const describe = ({ failoverMs, from, inputsChecked, problems, to }: CrashReport): string =>
  `Killed ${from}. ${to} took over in ${Math.round(failoverMs)} ms. `
  + (problems.length === 0 ? `All ${inputsChecked} acknowledged inputs survived.` : problems.join(" "))

const controlsOf = Effect.fnUntraced(function*({ members, observe }: DemoCluster.DemoCluster) {
  const scope = yield* Effect.scope
  let outcome: Pick<DemoState, "error" | "last"> = { last: null, error: null }
  /** The state to report during a crash, when the nodes must not be asked. */
  let during: DemoState | null = null

  const stateOf = (all: ReadonlyArray<DemoCluster.Observed>): DemoState => ({
    nodes: all.map(nodeOf),
    isReady: during === null && DemoCluster.isSettled(all),
    ...outcome
  })

  // A node may have stalled since the page enabled its button.
  const crashWhenSettled = Effect.gen(function*() {
    const all = yield* observe.pipe(
      Effect.filterOrFail(DemoCluster.isSettled),
      Effect.retry(Schedule.spaced(200)),
      Effect.orDie,
      Effect.timeoutFail({
        duration: settleTimeoutMs,
        onTimeout: () => new DemoError({ detail: "The host was not killed, because not all nodes are playing." })
      })
    )
    during = {
      nodes: all.map(nodeOf).map((node) => node.state === "host" ? { ...node, pid: null, state: "down" } : node),
      isReady: false,
      last: null,
      error: null
    }
    return yield* crashHost(all)
  })

  const unlessBusy = (yield* Effect.makeSemaphore(1)).withPermitsIfAvailable(1)
  const crashAndReport = Effect.gen(function*() {
    outcome = yield* Effect.match(crashWhenSettled, {
      onSuccess: (last) => ({ last, error: null }),
      onFailure: ({ detail }) => ({ last: null, error: detail })
    })
    during = null
    yield* Console.error(outcome.last === null ? outcome.error : describe(outcome.last))
  })

  return {
    // Lowest id first. That node is the last to be elected, so the button does not kill the node that serves the page.
    pages: Effect.map(
      observe,
      (all) =>
        all.flatMap(({ member: { process }, status }) =>
          process === null || status === null ? [] : [{ page: process.page, id: status.peerId }]
        ).sort((a, b) => a.id < b.id ? -1 : 1).map(({ page }) => page)
    ),
    isOwnOrigin: (origin) => members.some(({ process }) => process !== null && new URL(process.page).origin === origin),
    state: Effect.suspend(() => during === null ? Effect.map(observe, stateOf) : Effect.succeed(during)),
    // Forked, so that the measurement finishes even if the page that asked for it goes away.
    crash: Effect.flatMap(Effect.forkIn(unlessBusy(crashAndReport), scope), Fiber.join)
  } satisfies DemoServer.Controls
})

/** At the start the node with the highest id takes over, so the demo waits for that before it counts as ready. */
const isStarted = (all: ReadonlyArray<DemoCluster.Observed>): boolean =>
  DemoCluster.isSettled(all) && all.every(({ status }) => status!.peerId <= status!.host!)

/** Runs until it is interrupted. */
export const run = Effect.fnUntraced(function*({ address, headless, httpPort }: Options) {
  const cluster = yield* DemoCluster.make(address)
  const url = yield* DemoServer.serve(yield* controlsOf(cluster), address, httpPort)
  const show = Effect.gen(function*() {
    yield* Console.error(`Starting three nodes on ${address}, each with a bot…`)
    yield* cluster.observe.pipe(
      Effect.repeat({ until: isStarted, schedule: Schedule.spaced(200) }),
      Effect.timeoutFail({
        duration: startTimeoutMs,
        onTimeout: () =>
          new DemoError({
            detail: `The demo's nodes did not connect to each other within ${startTimeoutMs / 1_000} s. `
              + `Check that your firewall allows Node.js to use ${address}.`
          })
      })
    )
    yield* Console.log(url)
    yield* Console.error(
      "Open the address above and click \"Crash the host\". Only this machine can connect. Press Ctrl-C to stop."
    )
    if (!headless) yield* NodeProgram.openBrowser(url)
    return yield* Effect.never
  })
  return yield* Effect.raceFirst(show, cluster.failure)
}, Effect.scoped)
