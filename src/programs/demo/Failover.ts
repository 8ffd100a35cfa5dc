/** `hostless demo failover`: three real nodes on this machine, and a page with a button that kills the host. */
import { Console, Effect, Fiber, Schedule } from "effect"
import type { CrashReport, DemoNode, DemoState } from "../../protocol/FailoverDemo.ts"
import * as NodeProgram from "../NodeProgram.ts"
import { crash } from "./Crash.ts"
import * as DemoCluster from "./DemoCluster.ts"
import { DemoError } from "./DemoProcess.ts"
import * as DemoServer from "./DemoServer.ts"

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
    return yield* crash(all)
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
