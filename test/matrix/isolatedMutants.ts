/** Mutants of the handover between instances that share only the database. */
import { type Edit, edit, type Mutant } from "../mutation/Mutant.ts"
import type { Scenario } from "./isolated.ts"

const membership = "core/cluster/Membership.ts"
const killed = "one instance is killed"

const mutant = (lacks: string, title: Scenario["title"], caughtBy: RegExp, change: Edit): Mutant<Scenario> => ({
  lacks,
  edits: [change],
  scenario: { way: "runners", title },
  caughtBy
})

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  mutant(
    "storing actions while a successor waits",
    "one instance whose moves may run ahead of the journal is killed",
    /^lost/,
    edit(
      "core/cluster/Membership.ts",
      "this.isAwaited(nowMs) || (this.others.length",
      "(this.others.length"
    )
  ),
  mutant(
    "keeping seats while a successor waits",
    killed,
    /^seats/,
    edit("layers/server/rooms/HostedRoom.ts", "this.context.membership?.isAwaited(nowMs)", "false")
  ),
  mutant(
    "giving up the outage allowance for a successor",
    killed,
    /^slow/,
    edit(membership, "{ waives: me.challenged }", "{}")
  ),
  mutant(
    "telling a partition from a deploy",
    "an instance that a partition has removed is not ready",
    /^readiness/,
    edit(membership, "this.old = new Set()\n    this.sinceMs = Infinity", "this.old = null")
  ),
  mutant(
    "waiting only for earlier runners",
    "of two new instances that cannot reach each other, only one stays ready",
    /^readiness/,
    edit(membership, "nowMs - this.overtakenAtMs < linkWithinMs", "true")
  )
]
