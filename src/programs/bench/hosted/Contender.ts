/** A server that is measured, hostless or another one, and the load that each of them gets. */
import type { Effect } from "effect"
import type { BenchError } from "../NodeProcess.ts"

export interface Load {
  readonly game: "gather" | "pong"
  readonly rooms: number
  /** In each room. */
  readonly players: number
  /** Ticks a second. */
  readonly hz: number
  readonly inputsPerSecond: number
  readonly seconds: number
}

/** What a player's connection tells. */
export interface Ears {
  /** A message of so many bytes has come. */
  readonly took: (bytes: number) => void
  /** It shows that the input with this number was applied. */
  readonly applied: (number: number) => void
}

export interface Player {
  /** Inputs are numbered from 1. */
  readonly send: (number: number, input: unknown) => void
  readonly close: () => void
}

export interface Health {
  /** By how much the time between two ticks was off their period. */
  readonly lateMs: { readonly p50: number | null; readonly p99: number | null }
  readonly rssMb: number
}

export interface Contender {
  readonly pid: number
  /** Settles when the player has a seat. Rooms and players count from 0. */
  readonly connect: (room: number, player: number, ears: Ears) => Promise<Player>
  /** Since it was asked last. */
  readonly health: Effect.Effect<Health, BenchError>
}
