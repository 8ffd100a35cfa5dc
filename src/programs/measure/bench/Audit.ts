/** Checks that the inputs acknowledged to bots are the inputs in the room's state. */
import { Effect } from "effect"
import type { Status } from "../../../protocol/Status.ts"
import type { BenchCluster } from "./BenchCluster.ts"
import * as BotAccounts from "./BotAccounts.ts"
import { BenchError } from "./NodeProcess.ts"

/** The totals of a scenario. */
export interface Tally {
  readonly inputs: {
    checked: number
    lost: number
    doubled: number
    /** Acknowledged inputs that were undone on the losing side of a healed partition. That side was notified. */
    undone: number
    /** The same on nodes without an injected fault, which had gone unheard for too long. They were notified too. */
    missed: number
  }
  /** A description of each violated guarantee. */
  readonly broken: Array<string>
}

export const tally = (): Tally => ({ inputs: { checked: 0, lost: 0, doubled: 0, undone: 0, missed: 0 }, broken: [] })

/** Compares one bot's account with one node's state. */
const settle = (tally: Tally, who: string, account: BotAccounts.Account, player: Status["players"][number]): void => {
  const { checked, doubled, lost } = BotAccounts.compare(account, player)
  tally.inputs.checked += checked
  tally.inputs.lost += lost
  tally.inputs.doubled += doubled
  if (lost > 0) tally.broken.push(`${who}: ${lost} acknowledged inputs were lost`)
  if (doubled > 0) {
    tally.broken.push(`${who}: inputs were not applied as they were sent, up to number ${player.lastInput}`)
  }
}

/** Checks the account of a node that has exited against a state of the lineage it played in. */
export const gone = (tally: Tally, who: string, botLog: string, status: Status): void => {
  const account = BotAccounts.read(botLog)
  const player = account === null ? undefined : status.players.find((one) => one.seat === account.seat)
  if (account !== null && player !== undefined) settle(tally, who, account, player)
}

/** Checks the accounts of all live nodes. The cluster must have settled. */
export const living = Effect.fnUntraced(function*(tally: Tally, cluster: BenchCluster) {
  const nodes = cluster.nodes()
  const before = nodes.map((node) => BotAccounts.read(node.botLog))
  const statuses = yield* cluster.look
  for (const [i, node] of nodes.entries()) {
    const status = statuses[i] ?? null
    const account = BotAccounts.around(before[i] ?? null, BotAccounts.read(node.botLog))
    if (status === null) return yield* new BenchError({ detail: `Node ${node.index + 1} did not report its status.` })
    if (account === null) continue
    const player = status.players.find((one) => one.seat === account.seat)
    if (player !== undefined) settle(tally, status.name, account, player)
    const { inputsDisputed, regressions } = status.counters
    if (inputsDisputed > 0) tally.broken.push(`${status.name}: ${inputsDisputed} inputs disputed`)
    if (regressions > 0) tally.broken.push(`${status.name}: ${regressions} states shown after newer ones`)
  }
})
