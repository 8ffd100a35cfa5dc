/** Runners with Raft storage in virtual time, each with its own list and disk. Checks fail with a finding. */
import { Context, Effect, Layer, Option } from "effect"
import * as ClusterStorageRaft from "../../../../src/layers/cluster/ClusterStorageRaft.ts"
import { KnownVoters } from "../../../../src/layers/cluster/voters/KnownVoters.ts"
import type { Options } from "../../../../src/layers/cluster/voters/VoterLife.ts"
import * as RaftStorageMemory from "../../../../src/layers/consensus/raft/RaftStorageMemory.ts"
import { peerIdOf } from "../../../../src/layers/node/virtual/VirtualNode.ts"
import type { VoterChange } from "../../../../src/protocol/Voters.ts"
import { Supervisor } from "../../../../src/services/node/Supervisor.ts"
import { fleet, game } from "../fleet.ts"

interface Setup extends Options {
  readonly list?: ReadonlyArray<number>
  readonly disk?: RaftStorageMemory.Disk
  /** How long the runner reads its disk, during which its links are up already. */
  readonly loadMs?: number
}

/** Returns a function that starts the runner of a rank. By default its disk is empty, and it lists ranks 0 to 2. */
export const machines = Effect.gen(function*() {
  let next: Setup & { readonly disk: RaftStorageMemory.Disk }
  const { lan, runner } = yield* fleet(() => {
    const { disk, list = [0, 1, 2], loadMs, ...options } = next
    const storage = RaftStorageMemory.layerOf(disk)
    return Layer.provide(
      ClusterStorageRaft.voterLayer(list.map(peerIdOf), { tickMs: 60, ...options }),
      loadMs === undefined ? storage : Layer.unwrapEffect(Effect.as(Effect.sleep(loadMs), storage))
    )
  })
  return Effect.fnUntraced(function*(rank: number, setup: Setup = {}) {
    const { disk } = next = { disk: new RaftStorageMemory.Disk(), ...setup }
    const started = yield* runner(game, rank)
    const voters = Context.unsafeGet(started.services, KnownVoters)
    /** Why the runner stops within `ms`, or "". */
    const stopsWithin = (ms: number) =>
      Effect.map(
        Effect.timeoutOption(Effect.flip(Context.get(started.services, Supervisor).failure), ms),
        (error) => Option.getOrNull(error)?.detail ?? ""
      )
    const refusalOf = (change: VoterChange) =>
      Effect.match(voters.change(change), { onSuccess: () => "", onFailure: ({ detail }) => detail })
    const isReady = Effect.map(started.status, ({ sharding }) => sharding!.isReady)
    return { ...started, lan, disk, voters, stopsWithin, refusalOf, isReady }
  })
})
export type Machine = Effect.Effect.Success<ReturnType<Effect.Effect.Success<typeof machines>>>

export const check = (holds: boolean, finding: string) => holds ? Effect.void : Effect.fail(finding)

export const eventually = (holds: Effect.Effect<boolean>, what: string) =>
  Effect.flatMap(
    Effect.repeat(Effect.delay(holds, 100), { until: (found) => found, times: 150 }),
    (found) => check(found, `settles: ${what}`)
  )

/** Waits until exactly these ranks vote and are up, and returns the status. */
export const voting = Effect.fnUntraced(function*({ voters }: Machine, ranks: ReadonlyArray<number>) {
  const holds = Effect.sync(() => {
    const now = voters.status()
    return now?.isChanging === false && now.leader !== null && now.members.every(({ isUp }) => isUp)
      && now.members.map(({ peerId }) => peerId).sort().join() === ranks.map(peerIdOf).sort().join()
  })
  yield* eventually(holds, `the voters are not ${ranks.join(", ")}`)
  const status = voters.status()!
  return { ...status, ids: status.members.map(({ id }) => id).sort() }
})
