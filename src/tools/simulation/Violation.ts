/** A broken guarantee ("promise") found by a simulation. */

/** The guarantees that the oracles check: the six numbered promises of the design, and further named ones. */
export const promises = {
  "1": "a node accepts at most one host per epoch, and its epoch never decreases",
  "2": "a client's clock, score or acknowledgement never goes back without a notice",
  "3": "an acknowledged input is applied exactly once, and any other input at most once",
  "4": "a message from an older epoch changes nothing",
  "5": "after faults stop there is one host and one state, and nothing leaks",
  "6": "all input is validated, and all resources are bounded",
  "seen": "clients see only states that survive a crash of the host",
  "exact": "a client's confirmed view equals the server's state at that event, and heartbeats confirm the clock",
  "private": "a client receives its own seat's private view, and no other hidden information",
  "kept": "a node recovers from its journal everything that its clients saw, or knows that it has not",
  "reported": "undone play that a surviving node had shown is reported to its log and its clients",
  "stored": "a stored match wins over one that has only just begun",
  "twins": "of two nodes with one id, exactly one stops once any node meets both",
  "majority": "with a quorum, an epoch starts with a majority of its members, who leave it only by consent",
  "offers": "a host orders nothing more in an epoch that it has offered to another node",
  "asks": "a host that was paused orders nothing until its peers confirm that it is still the host",
  "elects": "without a quorum, every node soon has a host, even if peers do not answer",
  "healing": "when a partition heals, the side with more members wins",
  "takeover": "a healthy, reachable host is not replaced",
  "settles": "overloaded machines eventually stop changing hosts",
  "reaches": "a node that can reach the host, directly or through others, keeps playing",
  "order": "committed rooms are linearizable: inputs have one order, which respects real time",
  "actions": "a player's actions are never applied twice or out of order",
  "turns": "a move is applied only in a turn, and in a match, whose beginning its player had seen",
  "events": "a client receives each announced event exactly once and in order, or learns of a gap or a rollback",
  "effects": "an effect is delivered only once its event is safe, none is lost, and no key has two meanings",
  "upgrade": "a match continues in a new version with its seats, from its newest state, which is migrated once",
  "alive": "no part of a node stops unexpectedly",
  "invariant": "the invariants of each core state machine hold after every step",
  "rules": "the game's rules are pure and deterministic, and their states match the State schema",
  "coverage": "every requested kind of fault occurs"
} as const

export type PromiseName = keyof typeof promises

export class Violation extends Error {
  override readonly name = "Violation"

  constructor(
    readonly promise: PromiseName,
    /** What the oracle observed. */
    readonly detail: string,
    /** Virtual milliseconds since the start of the run. */
    readonly atMs: number
  ) {
    super(`promise ${promise} (${promises[promise]}) is broken after ${atMs.toFixed(1)} ms: ${detail}`)
  }
}
