/**
 * Twins are two running processes with one node id, from copies of one data directory. A restart looks the same at
 * first: a new process introduces itself while the link to the old one is still open. Only overlap proves twins, so a
 * node pings the linked process, and declares twins if that answers and the newcomer then completes a handshake.
 * Addresses play no part. Synchronous; times are monotonic milliseconds.
 */
import type { Introduction } from "../../protocol/Handshake.ts"
import { setBounded } from "../data/BoundedMap.ts"

type Process = Pick<Introduction, "incarnation" | "process">

/** How long a newcomer waits for the linked process to answer, before it counts as that one's restart. */
export const answerWithinMs = 300
/** An answer older than this says too little about who runs now. */
const answerValidMs = 5_000
const newcomersMax = 64

/** A process's nonce starts with its start time, so that every node picks the same twin to stop. */
export const processOf = (startedAtMs: number, nonce: string): string =>
  Math.max(0, Math.floor(startedAtMs)).toString(16).padStart(12, "0").slice(-12) + nonce.slice(12)

/** Whether two introductions with one id may be twins. Only a stored identity can be copied. */
export const mayBeTwins = (a: Process, b: Process): boolean =>
  a.process !== b.process && a.incarnation > 0 && b.incarnation > 0

/** Whether `a` is the twin that stops: the one that started later. */
export const stops = (a: Process, b: Process): boolean => a.process > b.process

interface Newcomer {
  readonly ping: number
  readonly sinceMs: number
  /** When the answer arrived, in the caller's order of connections. */
  answeredAt: number | null
}

export type Finding =
  /** Send this ping to the linked process, and turn the newcomer away for now. */
  | { readonly _tag: "ping"; readonly number: number }
  | { readonly _tag: "pending" }
  /** The linked process is silent, so the newcomer may be its restart. */
  | { readonly _tag: "silent" }
  /** Both run, provided that the newcomer completes this handshake. */
  | { readonly _tag: "overlap" }

/** The other processes that have claimed the id of one link. */
export class Newcomers {
  private readonly all = new Map<string, Newcomer>()
  private pings = 0

  /**
   * A process has introduced itself, on a connection that began at `beganAt` in the caller's order. `allowanceMs` is that
   * of the path to the linked process.
   */
  meet(process: string, beganAt: number, nowMs: number, allowanceMs = 0): Finding {
    const known = this.all.get(process)
    if (known === undefined || nowMs - known.sinceMs > answerValidMs) {
      setBounded(this.all, process, { ping: ++this.pings, sinceMs: nowMs, answeredAt: null }, newcomersMax)
      return { _tag: "ping", number: this.pings }
    }
    if (known.answeredAt !== null) return { _tag: beganAt > known.answeredAt ? "overlap" : "pending" }
    return { _tag: nowMs - known.sinceMs < answerWithinMs + allowanceMs ? "pending" : "silent" }
  }

  /** The linked process has answered a ping, so it was running after each newcomer that was met before that ping. */
  answered(ping: number, at: number): void {
    for (const newcomer of this.all.values()) if (newcomer.ping <= ping) newcomer.answeredAt ??= at
  }
}
