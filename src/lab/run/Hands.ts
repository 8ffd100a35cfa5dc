/** What the actions of a scenario do to a simulated cluster. */
import type { Entry } from "../../protocol/Trace.ts"
import type { SimulatedCluster } from "../../simulation/SimulatedCluster.ts"
import type { Chance } from "../../simulation/time/Chance.ts"
import type { VirtualClock } from "../../simulation/time/VirtualClock.ts"
import { type Action, lanes, type Verb } from "../Scenario.ts"

export type Deed = Pick<Entry, "detail" | "label" | "role">

/** Keys of the cables' conditions; cuts count from 0. */
const keys = { loss: -1, delay: -2, jitter: -3 }

export class Hands {
  private cuts = 0
  private readonly stopped = new Set<number>()

  constructor(private readonly cluster: SimulatedCluster, private readonly time: VirtualClock) {}

  /** `tell` comes first, and only where there is somebody to do it to. */
  act({ amount, verb }: Action, whom: ReadonlyArray<number>, tell: (deed: Deed) => void): unknown {
    const { cables } = this.cluster
    const [a, b] = whom
    const [first, second] = whom.map((lane) => lanes[lane])
    const cut = (
      label: string,
      detail: string,
      isCut: (from: number, to: number) => boolean
    ) => [tell({ label, detail }), cables.cut(this.cuts++, isCut)]
    switch (verb) {
      case "split": {
        const side = whom.map((lane) => lanes[lane]).join(" ")
        return cut(
          `split ${side}`,
          `The network splits: ${side} on one side, all others on the other.`,
          (from, to) => whom.includes(from) !== whom.includes(to)
        )
      }
      case "cut":
        return cut(
          `cut from ${second}`,
          `Nothing passes between ${first} and ${second}.`,
          (from, to) => whom.includes(from) && whom.includes(to)
        )
      case "mute":
        return cut(
          `mute to ${second}`,
          `Nothing passes from ${first} to ${second}.`,
          (from, to) => from === a && to === b
        )
      case "heal":
        tell({ label: "heal", detail: "All cuts are healed." })
        while (this.cuts > 0) cables.mend(--this.cuts)
        return
      case "loss":
        tell({ label: `loss ${amount} %`, detail: `The network loses ${amount} % of all packets.` })
        return cables.disturb(keys.loss, { loss: amount / 100 })
      case "delay":
      case "jitter":
        tell({ label: `${verb} ${amount} ms`, detail: `The network's ${verb} is ${amount} ms.` })
        return cables.disturb(keys[verb], verb === "delay" ? { latencyMs: amount } : { jitterMs: amount })
      default:
        return this.upon(
          a!,
          verb,
          amount,
          (label, does, role) => tell({ label, detail: `${first}${does}.`, ...(role && { role }) })
        )
    }
  }

  private upon(
    lane: number,
    verb: Verb,
    amount: number,
    tell: (label: string, does: string, role?: Entry["role"]) => void
  ): unknown {
    const { cluster, stopped, time } = this
    const process = cluster.at(lane)
    const later = (end: () => void) => time.at(time.elapsedNanos + amount * 1e6, end)
    if (process === null) return verb === "start" && cluster.bringBack(lane)
    switch (verb) {
      case "kill":
        return [tell("killed", " is killed", "dead"), stopped.delete(lane), cluster.crash(lane, false)]
      case "quit":
        return [tell("quits", " is asked to end"), stopped.delete(lane) && cluster.resume(lane), cluster.leave(lane)]
      case "stop":
        return !stopped.has(lane) &&
          [tell("stopped", " stands still", "stopped"), stopped.add(lane), cluster.pause(lane)]
      case "resume":
        return stopped.delete(lane) && [tell("goes on", " runs again"), cluster.resume(lane)]
      case "drift":
        return [tell(`clock +${amount} %`, `'s clock runs ${amount} % fast`), process.clock.drift(amount * 10_000)]
      case "disk":
        return [
          tell("slow disk", `'s disk takes nothing for ${amount} ms`),
          cluster.hangDisk(lane),
          later(() => cluster.releaseDisk(lane))
        ]
      case "lie":
        return [tell("lies", ` says numbers that cannot be for ${amount} ms`), later(cluster.tellsLies(process.peerId))]
    }
  }
}

const undoing = { kill: "start", stop: "resume", split: "heal", mute: "heal" } as const

/** What `chaos` stands for: faults by the seed, each undone within its time. */
export const chaos = ({ amount, atMs: fromMs }: Action, nodes: number, chance: Chance): ReadonlyArray<Action> => {
  const actions: Array<Action> = []
  for (let atMs = fromMs; atMs < fromMs + amount; atMs += 100 + chance.below(1_200)) {
    const verb = chance.pick(Object.keys(undoing) as Array<keyof typeof undoing>)
    const whom = [chance.below(nodes), ...(verb === "mute" ? [chance.below(nodes)] : [])]
    const undoneMs = Math.min(fromMs + amount, atMs + 50 + chance.below(1_200))
    if (whom[0] !== whom[1]) {
      actions.push({ atMs, verb, whom, amount }, { atMs: undoneMs, verb: undoing[verb], whom, amount })
    }
  }
  return actions
}
