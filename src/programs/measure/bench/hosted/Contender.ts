/** The interface of a server under test, and the load that every server gets. */
import type { Effect } from "effect"
import type { BenchError } from "../NodeProcess.ts"

export interface Load {
  readonly game: "gather" | "pong"
  readonly rooms: number
  /** Players per room. */
  readonly players: number
  /** Ticks per second. */
  readonly hz: number
  readonly inputsPerSecond: number
  readonly seconds: number
  readonly warmUpSeconds: number
}

/** Callbacks for a player's connection. */
export interface Listener {
  /** A message of this size has arrived. */
  readonly took: (bytes: number) => void
  /** A message shows that the input with this number was applied. */
  readonly applied: (number: number) => void
}

export interface Player {
  /** Inputs are numbered from 1. */
  readonly send: (number: number, input: unknown) => void
  readonly close: () => void
}

export interface Health {
  /** How far the interval between ticks deviated from the tick period. */
  readonly lateMs: { readonly p50: number | null; readonly p99: number | null }
  readonly rssMb: number
}

export interface Contender {
  readonly pid: number
  /** Resolves when the player has a seat. Rooms and players are numbered from 0. */
  readonly connect: (room: number, player: number, listener: Listener) => Promise<Player>
  /** Covers the time since the previous call. */
  readonly health: Effect.Effect<Health, BenchError>
}
