/** What an operator sees of durable servers, and can tell them. */
import { Effect } from "effect"
import type { Status } from "../../../src/protocol/Status.ts"
import type { VoterChange } from "../../../src/protocol/Voters.ts"
import { Election } from "../../../src/services/Election.ts"
import { NodeStatus } from "../../../src/services/node/NodeStatus.ts"
import { promise } from "../../layers/tab/evenings/World.ts"
import type { Stage } from "../ways.ts"

export const serverWays = ["quorum", "Raft", "committed"] as const

export const operatorOf = ({ running, world }: Stage) => {
  const status = (node: string): Promise<Status> => promise(world, running.service(node, NodeStatus).status)
  const servers = (node: string) => running.service(node, Election).servers!
  /** Resolves to null, or to the reason for a refusal. */
  const command = (effect: Effect.Effect<void, { detail: string }>) =>
    promise(world, Effect.match(effect, { onSuccess: () => null, onFailure: ({ detail }) => detail }))

  const until = async (what: string, holds: () => unknown, everyMs = 100): Promise<void> => {
    for (const endMs = world.nowMs + 40_000; !await holds(); await world.sleep(everyMs)) {
      if (world.nowMs > endMs) throw new Error(`stuck: timed out waiting until ${what}`)
    }
  }

  /** The names of the voters, as this node knows them. */
  const voters = async (node: string): Promise<string> =>
    (await status(node)).voters?.members.filter(({ role }) => role === "voter").map(({ name }) => name).join("") ?? ""

  return {
    status,
    until,
    voters,
    votes: (node: string) => status(node).then(({ election, peerId }) => election.voters.includes(peerId)),
    found: (node: string) => command(servers(node).found),
    recover: (node: string) => promise(world, running.service(node, Election).recover),
    change: async (node: string, change: VoterChange) => {
      const refusal = await command(servers(node).change(change))
      await until("the change is complete", async () => refusal !== null || !(await status(node)).voters!.isChanging)
      return refusal
    },
    /** Servers that start from now on get these as `--peer`. */
    list: (...peers: ReadonlyArray<string>): void => void (running.release = { ...running.release, peers })
  }
}

/** Keeps the effects of visitors, who play outside the ledger, out of it. Call it before their servers start. */
export const expectVisitors = ({ running }: Stage): void => {
  const { onEffect } = running.release.hooks!
  const hooks = {
    onEffect: ((effect, more) => effect.startsWith("visitor") || onEffect!(effect, more)) as typeof onEffect
  }
  running.release = { ...running.release, hooks: hooks as never }
}
