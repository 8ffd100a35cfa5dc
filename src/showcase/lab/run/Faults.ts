/** Applies a scenario's actions to a simulated cluster. */
import type { Entry } from "../../../protocol/Trace.ts"
import type { SimulatedCluster } from "../../../tools/simulation/SimulatedCluster.ts"
import type { Chance } from "../../../tools/simulation/time/Chance.ts"
import type { VirtualClock } from "../../../tools/simulation/time/VirtualClock.ts"
import { type Action, lanes } from "../Scenario.ts"

export type FaultNote = Pick<Entry, "cuts" | "detail" | "label" | "role">

/** Keys for the network conditions. They are negative because cuts are numbered from 0. */
const keys = { loss: -1, delay: -2, jitter: -3 }

/** More cuts than this do not fit above the diagram. */
const marksMax = 12

export class Faults {
  /** The cuts in force, in short. Their positions are their keys. */
  private readonly cuts: Array<string> = []
  private readonly stopped = new Set<number>()

  constructor(
    private readonly cluster: SimulatedCluster,
    private readonly time: VirtualClock,
    private readonly attack: (lane: number) => void
  ) {}

  /** Calls `note` before applying the action, and not at all if the action has no effect. */
  act({ amount, verb }: Action, targets: ReadonlyArray<number>, note: (note: FaultNote) => void): unknown {
    const { cables } = this.cluster
    const [a, b] = targets
    const [first, second] = targets.map((lane) => lanes[lane])
    const cut = (mark: string, label: string, detail: string, isCut: (from: number, to: number) => boolean): void => {
      const key = this.cuts.push(mark) - 1
      note({ label, detail, cuts: [...new Set(this.cuts)].slice(-marksMax).join(", ") })
      cables.cut(key, isCut)
    }
    switch (verb) {
      case "split": {
        const side = targets.map((lane) => lanes[lane]).join(" ")
        return cut(
          `${side} ↔ others`,
          `split ${side}`,
          `The network splits: ${side} on one side, all others on the other.`,
          (from, to) => targets.includes(from) !== targets.includes(to)
        )
      }
      case "cut":
        return cut(
          `${first} ↔ ${second}`,
          `cut from ${second}`,
          `All traffic between ${first} and ${second} is blocked.`,
          (from, to) => targets.includes(from) && targets.includes(to)
        )
      case "mute":
        return cut(
          `${first} → ${second}`,
          `muted to ${second}`,
          `Traffic from ${first} to ${second} is blocked.`,
          (from, to) => from === a && to === b
        )
      case "heal":
        note({ label: "heal", detail: "All cuts are healed.", cuts: "" })
        while (this.cuts.pop() !== undefined) cables.mend(this.cuts.length)
        return
      case "loss":
        note({ label: `loss ${amount}%`, detail: `The network drops ${amount}% of packets.` })
        return cables.disturb(keys.loss, { loss: amount / 100 })
      case "delay":
      case "jitter":
        note({ label: `${verb} ${amount} ms`, detail: `The network ${verb} is now ${amount} ms.` })
        return cables.disturb(keys[verb], verb === "delay" ? { latencyMs: amount } : { jitterMs: amount })
      default:
        return this.actOnNode(
          a!,
          verb,
          amount,
          (label, does, role) => note({ label, detail: `${first}${does}.`, ...(role && { role }) })
        )
    }
  }

  private actOnNode(
    lane: number,
    verb: Action["verb"],
    amount: number,
    note: (label: string, does: string, role?: Entry["role"]) => void
  ): unknown {
    const { cluster, stopped, time } = this
    const process = cluster.at(lane)
    const later = (end: () => void) => time.at(time.elapsedNanos + amount * 1e6, end)
    if (process === null) return verb === "start" && cluster.bringBack(lane)
    switch (verb) {
      case "kill":
        return [note("killed", " is killed", "dead"), stopped.delete(lane), cluster.crash(lane, false)]
      case "quit":
        return [
          note("quits", " is asked to shut down"),
          stopped.delete(lane) && cluster.resume(lane),
          cluster.leave(lane)
        ]
      case "stop":
        return !stopped.has(lane) &&
          [note("stopped", " is frozen", "stopped"), stopped.add(lane), cluster.pause(lane)]
      case "resume":
        return stopped.delete(lane) && [note("resumes", " resumes"), cluster.resume(lane)]
      case "drift":
        return [note(`clock +${amount}%`, `'s clock runs ${amount}% fast`), process.clock.drift(amount * 10_000)]
      case "disk":
        return [
          note("slow disk", `'s disk hangs for ${amount} ms`),
          cluster.hangDisk(lane),
          later(() => cluster.releaseDisk(lane))
        ]
      case "attack":
        return [note("attacks", "'s player attacks"), this.attack(lane)]
      case "lie":
        return [note("lies", ` sends impossible numbers for ${amount} ms`), later(cluster.liars.add(process.peerId))]
    }
  }
}

const undoing = { kill: "start", stop: "resume", split: "heal", mute: "heal" } as const

/** Expands `chaos` into seeded random faults, each of which is undone before the period ends. */
export const chaos = ({ amount, atMs: fromMs }: Action, nodes: number, chance: Chance): ReadonlyArray<Action> => {
  const actions: Array<Action> = []
  for (let atMs = fromMs; atMs < fromMs + amount; atMs += 100 + chance.below(1_200)) {
    const verb = chance.pick(Object.keys(undoing) as Array<keyof typeof undoing>)
    const targets = [chance.below(nodes), ...(verb === "mute" ? [chance.below(nodes)] : [])]
    const undoneMs = Math.min(fromMs + amount, atMs + 50 + chance.below(1_200))
    if (targets[0] !== targets[1]) {
      actions.push({ atMs, verb, targets, amount }, { atMs: undoneMs, verb: undoing[verb], targets, amount })
    }
  }
  return actions
}
