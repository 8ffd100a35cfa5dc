/** Faults that change the Raft voters. Only one runs at a time, because a majority must keep their disks. */
import { Context, Effect, Option } from "effect"
import { type Known, KnownVoters } from "../../../layers/cluster/voters/KnownVoters.ts"
import type { Disk } from "../../../layers/consensus/raft/RaftStorageMemory.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { Chance } from "../time/Chance.ts"
import type { Machine } from "./Machine.ts"

/** The first runners found the cluster. */
export const founderCount = 3

/** The part of the simulated world that these faults need. */
export interface World {
  readonly chance: Chance
  readonly runners: ReadonlyArray<Machine>
  /** The machines that should vote, and whether one of these faults is running. */
  readonly voters: { readonly machines: Array<Machine>; areChanging: boolean }
  readonly newId: () => PeerId
  readonly newDisk: () => Disk
  readonly log: (what: string) => void
}

const knownOf = ({ process: { services } }: Machine): Known | undefined =>
  services === null ? undefined : Option.getOrUndefined(Context.getOption(services, KnownVoters))

const voterIdOf = (machine: Machine): PeerId | undefined => knownOf(machine)?.own?.self.id

const until = (holds: () => boolean, meanwhile: Effect.Effect<unknown> = Effect.void) =>
  Effect.repeat(Effect.zipRight(Effect.sleep(500), meanwhile), { until: holds })

/** Whether each of these machines reports that exactly their present disks vote. */
const allVote = (voters: ReadonlyArray<Machine>): boolean =>
  voters.every((machine) => {
    const status = knownOf(machine)?.status()
    return machine.hasEntries && status?.isChanging === false && status.members.length === voters.length
      && status.members.every(({ id }) => voters.some((one) => voterIdOf(one) === id))
  })

/** Acts as the operator. A failed request is repeated, so its error is only logged. */
const askToReplace = ({ chance, log, runners }: World, voter: PeerId, by: Machine) =>
  Effect.suspend(() => {
    const machine = chance.pick(runners)
    const known = machine.hasFault ? undefined : knownOf(machine)
    return known === undefined ? Effect.void : Effect.catchAll(
      known.change({ _tag: "replace", voter, by: by.peerId }),
      ({ detail }) => Effect.sync(() => log(`the replacement failed: ${detail}`))
    )
  })

/** Begins `change` once the previous one is complete, and repeats the effect that it returns until this one is too. */
const changing = Effect.fnUntraced(
  function*({ log, voters }: World, old: Machine, change: (id: PeerId) => Effect.Effect<Effect.Effect<unknown>>) {
    voters.areChanging = true
    // A voter that has just moved must be known at its new address before it loses its disk there.
    const isKnown = () => knownOf(old)?.status()?.members.some(({ peerId }) => peerId === old.peerId) === true
    yield* until(() => allVote(voters.machines) && !old.hasFault && isKnown())
    const operator = yield* change(voterIdOf(old)!)
    yield* until(() => allVote(voters.machines), operator)
    log("the voters have changed")
    voters.areChanging = false
  }
)

/**
 * Kills a voter, and starts it with an empty disk after `forMs`. With `wipe` it keeps its address, and the cluster must
 * restore it without an operator. With `replace` it gets a new address.
 */
export const loseDisk = (world: World, kind: "wipe" | "replace", machine: Machine, forMs: number) =>
  changing(
    world,
    machine,
    Effect.fnUntraced(function*(id) {
      world.log(`${kind} ${machine.options.name} for ${forMs} ms`)
      machine.hasFault = true
      machine.kill()
      yield* Effect.sleep(forMs)
      machine.disk = world.newDisk()
      if (kind === "replace") machine.peerId = world.newId()
      machine.start()
      machine.hasFault = false
      return kind === "replace" ? askToReplace(world, id, machine) : Effect.void
    })
  )

/** Gives a running voter's place to a runner that does not vote. */
export const passVote = (world: World, machine: Machine) =>
  changing(world, machine, (id) =>
    Effect.sync(() => {
      const { machines } = world.voters
      const successor = world.runners.find((one) => !machines.includes(one))!
      world.log(`pass-vote from ${machine.options.name} to ${successor.options.name}`)
      machines[machines.indexOf(machine)] = successor
      return askToReplace(world, id, successor)
    }))
