/** A seeded network model that gives the input latency of each architecture. */
import { source } from "../../src/core/data/Random.ts"
import * as Figures from "../../src/programs/cli/Figures.ts"

export interface Network {
  /** One-way latency in milliseconds. Jitter is the mean of an exponential distribution. */
  readonly lagMs: number
  readonly jitterMs: number
  /** The loss rate. A lost packet arrives one and a half round trips later. */
  readonly loss: number
}

export interface Seen {
  readonly latencyMs: Figures.Distribution
  /** The percentage of ticks that arrived at least half a period late. */
  readonly latePercent: number
}

const seed = 11

const delaysOf = ({ jitterMs, lagMs, loss }: Network) => {
  const chance = source(seed)
  return (): number => {
    let ms = lagMs - jitterMs * Math.log(1 - chance())
    while (chance() < loss) ms += 3 * lagMs
    return ms
  }
}

const seen = (latencies: ReadonlyArray<number>, shownAt: ReadonlyArray<number>, periodMs: number): Seen => {
  const late = shownAt.filter((at, i) => i > 0 && at - shownAt[i - 1]! > 1.5 * periodMs).length
  return {
    latencyMs: Figures.distribution(latencies),
    latePercent: Math.round(1_000 * late / shownAt.length) / 10
  }
}

/**
 * A host sends each tick's result to a player. With `inOrder` every tick is delivered in order; otherwise only the
 * newest matters.
 */
export const hosted = (network: Network, ticks: number, periodMs: number, inOrder: boolean): Seen => {
  const delay = delaysOf(network)
  const arrives: Array<number> = []
  for (let tick = 0; tick < ticks; tick++) {
    const at = tick * periodMs + delay()
    arrives.push(inOrder ? Math.max(at, arrives[tick - 1] ?? 0) : at)
  }
  // A newer view supersedes all earlier ones.
  const shown = [...arrives]
  for (let tick = ticks - 2; tick >= 0; tick--) shown[tick] = Math.min(shown[tick]!, shown[tick + 1]!)
  const latencies: Array<number> = []
  for (let tick = 0; tick < ticks; tick++) {
    const appliedIn = Math.ceil((tick * periodMs + delay()) / periodMs)
    if (appliedIn < ticks) latencies.push(shown[appliedIn]! - tick * periodMs)
  }
  return seen(latencies, [...shown].sort((a, b) => a - b), periodMs)
}

/**
 * Each peer sends its inputs to all others a few ticks ahead. A tick is computed only once all its inputs have arrived.
 */
export const lockstep = (network: Network, ticks: number, periodMs: number, players: number): Seen => {
  const delay = delaysOf(network)
  const ahead = Math.ceil((network.lagMs + 2 * network.jitterMs) / periodMs) + 1
  const ran: Array<Array<number>> = Array.from({ length: players }, () => [])
  /** The time at which a player has everyone's inputs for a tick. */
  const complete: Array<Array<number>> = Array.from({ length: players }, () => Array<number>(ticks + ahead).fill(0))
  for (let tick = 0; tick < ticks; tick++) {
    for (let player = 0; player < players; player++) {
      ran[player]!.push(Math.max((ran[player]![tick - 1] ?? -periodMs) + periodMs, complete[player]![tick]!))
    }
    for (let from = 0; from < players; from++) {
      for (let to = 0; to < players; to++) {
        if (from === to) continue
        complete[to]![tick + ahead] = Math.max(complete[to]![tick + ahead]!, ran[from]![tick]! + delay())
      }
    }
  }
  const mine = ran[0]!
  return seen(mine.slice(ahead).map((at, tick) => at - mine[tick]!), mine, periodMs)
}
