/** The results of `npm run bench -- election` for one algorithm and scenario, and their report. */
import type { ElectionBy } from "../../src/layers/peer/engine/Engine.ts"
import * as Figures from "../../src/programs/cli/Figures.ts"

export interface Outcome {
  readonly scenario: string
  readonly election: ElectionBy
  /** Where it ran: real processes on loopback, or a whole LAN in virtual time. */
  readonly ground: "processes" | "virtual"
  readonly rounds: number
  /** The duration of each period in which a node had no host, in milliseconds. */
  readonly withoutHostMs: Figures.Distribution
  /** The total time without a host, per node and round. */
  readonly withoutHostPerRoundMs: number
  /** Unplanned host changes per round. */
  readonly takeovers: number
  /** Frames per second across the cluster. On a virtual LAN, only election frames are counted. */
  readonly framesPerSecond: number
  /** How often the faults made a node report undone play. */
  readonly undone: number
  readonly broken: ReadonlyArray<string>
}

interface Counted {
  readonly peerId: string
  readonly counters: { readonly lossesTold: number }
}

/**
 * The losses reported between two settled states of a cluster, by the nodes that are in both. Start-up does not count:
 * a node that hears no peer in time founds a cluster of its own, whose first moments are undone when it joins the rest.
 */
export const undoneBetween = (before: ReadonlyArray<Counted>, after: ReadonlyArray<Counted>): number =>
  before.reduce((sum, { counters, peerId }) => {
    const later = after.find((node) => node.peerId === peerId)?.counters ?? counters
    return sum + later.lossesTold - counters.lossesTold
  }, 0)

/** The broken promises of an outcome. Raft promises that a fault undoes nothing. */
export const brokenIn = ({ broken, election, undone }: Pick<Outcome, "broken" | "election" | "undone">) =>
  election === "raft" && undone > 0 ? [...broken, `play was undone ${undone} times`] : broken

const tenth = (value: number): string => `${Math.round(value * 10) / 10}`
const cell = (value: number | null): string => value === null ? "–" : `${value}`

export const describe = (nodes: number, outcomes: ReadonlyArray<Outcome>): string =>
  [
    `${nodes} nodes: time without a host in ms, per outage and per round; takeovers per round; cluster frames`,
    "per second (* on the virtual LAN, counting only election frames)",
    "",
    Figures.table([
      ["scenario", "by", "rounds", "p50", "p99", "max", "per round", "takeovers", "frames/s", "undone"],
      ...outcomes.map((one) => [
        one.ground === "virtual" ? `${one.scenario} *` : one.scenario,
        one.election,
        `${one.rounds}`,
        cell(one.withoutHostMs.p50),
        cell(one.withoutHostMs.p99),
        cell(one.withoutHostMs.max),
        tenth(one.withoutHostPerRoundMs),
        tenth(one.takeovers),
        `${Math.round(one.framesPerSecond)}`,
        `${one.undone}`
      ])
    ]),
    ...outcomes.flatMap((one) =>
      brokenIn(one).map((what) => `promise not kept, ${one.scenario} by ${one.election}: ${what}`)
    )
  ].join("\n")
