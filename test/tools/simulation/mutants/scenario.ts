/** A short notation for scripted scenarios of the cluster simulator. */
import type { Fault } from "../../../../src/tools/simulation/faults/Fault.ts"
import type { Script, ScriptedFault } from "../../../../src/tools/simulation/faults/Script.ts"
import type { Settings } from "../../../../src/tools/simulation/Simulation.ts"

type Options = Pick<Settings, "nodes" | "players" | "transport" | "mode" | "election" | "quorum" | "preempt" | "room">

/** By default three nodes play Gather in safety mode. They all start at once, and the last one hosts within 500 ms. */
export interface Scenario extends Script, Partial<Options> {
  readonly durationMs: number
  readonly game?: string
  /** Plays the tally with this ordering instead, and upgrades it at `restarts`. */
  readonly upgraded?: "tick" | "committed"
}

/** A new host with a quorum sends its log to each follower in turn. See `catchUp.ts`. */
export interface CatchUp {
  /** Each member's log, as the epoch of each event, starting with 1. The first log is the new host's. */
  readonly logs: ReadonlyArray<ReadonlyArray<number>>
}

/** One of the scenarios in `rules.ts`. */
export interface Rule {
  readonly rule:
    | "changes"
    | "sync"
    | "removal"
    | "handover"
    | "offer"
    | "invitation"
    | "restart"
    | "shown"
    | "blocked"
    | "replay"
    | "frozen"
    | "caught"
}

/** The slots of the nodes. Thin clients take the slots after the last node. */
export const [A, B, C, D, E] = [0, 1, 2, 3, 4] as const

/** Longer than any scenario. */
export const forever = 600_000

export const at = (atMs: number, fault: Fault, when?: ScriptedFault["when"]): ScriptedFault =>
  when === undefined ? { atMs, fault } : { atMs, fault, when }

export const crash = (slot: number, downMs = forever): Fault => ({ kind: "crash", slot, tasks: 1, torn: false, downMs })

export const pause = (slot: number, forMs: number): Fault => ({ kind: "pause", slot, forMs })

export const partition = (side: ReadonlyArray<number>, forMs: number): Fault => ({ kind: "partition", side, forMs })

export const clog = (from: number, to: number, forMs: number): Fault => ({ kind: "clog", from, to, forMs })

export const stuck = (from: number, to: number, forMs: number): Fault => ({ kind: "stuck", from, to, forMs })

export const hangDisk = (slot: number, forMs: number): Fault => ({ kind: "disk", slot, forMs })

export const loss = (share: number, forMs: number): Fault => ({ kind: "loss", share, forMs })
