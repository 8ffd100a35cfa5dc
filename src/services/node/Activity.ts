/** Lets periodic tasks slow down while their cluster is idle. Only runners, gateways and tabs ever are. */
import { Context, Duration, Effect } from "effect"
import type { IdleStep } from "../../core/cluster/Idleness.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import { repeatedly } from "./Supervisor.ts"

/** See `core/cluster/Idleness`. */
export interface ActivityService {
  /** A tab is idle while its rooms do not change, whereas other processes are idle only without rooms. */
  readonly isTab: boolean
  /** Reports work, which returns the whole cluster to full speed at once. */
  readonly stir: () => void
  /** Adds a condition that counts as work. It is only checked four times a second, so `stir` if that is too late. */
  readonly busyWhile: (isBusy: () => boolean) => void
  /** Whether peers may be slow. Their silence then means nothing. */
  readonly isPatient: () => boolean
  /** The interval between heartbeats while this process is slow, and otherwise 0. */
  readonly slowMs: () => number
  /**
   * While this process is slow, waits for the shared wake-up that comes every `restMs`. If that is longer than the
   * task's usual `pauseMs`, it also returns when the process speeds up. At full speed it waits for the wake-up that
   * tasks with this `pauseMs` share, or returns null if they share none.
   */
  readonly rest: (pauseMs: number, restMs: number) => Effect.Effect<void> | null
  /** For the failure detector: the step to put into the next heartbeats, and what it learns about peers. */
  readonly announce: () => IdleStep | undefined
  readonly heard: (peer: PeerId, step: IdleStep | undefined) => void
  readonly linked: (peer: PeerId, isUp: boolean) => void
}

export class Activity extends Context.Reference<Activity>()("hostless/Activity", {
  defaultValue: (): ActivityService | null => null
}) {}

/** The interval of a task that has nothing to do while the cluster is idle. */
export const idleMs = 2_000

/** The interval between an idle tab's heartbeats. */
export const tabIdleMs = 500

/** Like `every`, but runs the effect only every `restMs` while the cluster is idle. */
export const paced = <E, R>(
  pauseMs: number,
  restMs: number,
  effect: Effect.Effect<unknown, E, R>
): Effect.Effect<never, E, R> =>
  Effect.flatMap(Effect.zip(Activity, Effect.clock), ([activity, clock]) => {
    const sleep = clock.sleep(Duration.millis(pauseMs))
    const pause = activity === null ? sleep : Effect.suspend(() => activity.rest(pauseMs, restMs) ?? sleep)
    return repeatedly(Effect.zipRight(pause, effect))
  })

/** For a loop that sleeps by itself: waits up to `restMs` more while the cluster is idle. */
export const whileIdle = (restMs: number): Effect.Effect<void> =>
  Effect.flatMap(Activity, (activity) => activity?.rest(0, restMs) ?? Effect.void)
