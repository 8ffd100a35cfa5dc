/** The faults that can be injected into a simulated cluster. */

/** Times are in milliseconds. `slot` is the index of a machine, starting at 0. */
export type Fault =
  /** The process is killed just before its Nth task, which can be between any two awaits, and later restarted. */
  | {
    readonly kind: "crash"
    readonly slot: number
    readonly tasks: number
    readonly torn: boolean
    readonly downMs: number
  }
  /** The process shuts down gracefully, handing over if it is the host, and is later restarted. */
  | { readonly kind: "quit"; readonly slot: number; readonly downMs: number }
  /** Several processes stop at almost the same time, and restart together. */
  | {
    readonly kind: "storm"
    readonly slots: ReadonlyArray<number>
    readonly crash: boolean
    readonly withinMs: number
    readonly downMs: number
  }
  /** The process is paused, as by SIGSTOP, a stalled machine or a closed laptop lid. */
  | { readonly kind: "pause"; readonly slot: number; readonly forMs: number }
  /** The process repeatedly runs for `runMs` and pauses for `stopMs`. */
  | {
    readonly kind: "slow"
    readonly slot: number
    readonly runMs: number
    readonly stopMs: number
    readonly forMs: number
  }
  /** No traffic passes between `side` and the other machines. */
  | { readonly kind: "partition"; readonly side: ReadonlyArray<number>; readonly forMs: number }
  /** Traffic from `side` to the other machines is dropped. The opposite direction works. */
  | { readonly kind: "one-way"; readonly side: ReadonlyArray<number>; readonly forMs: number }
  /** A partition in which only `bridge` reaches both sides. */
  | {
    readonly kind: "bridge"
    readonly side: ReadonlyArray<number>
    readonly bridge: number
    readonly forMs: number
  }
  /** Each machine reaches only its two neighbours. */
  | { readonly kind: "ring"; readonly order: ReadonlyArray<number>; readonly forMs: number }
  /** A machine's connection repeatedly goes down and up. */
  | { readonly kind: "flapping"; readonly slot: number; readonly periodMs: number; readonly forMs: number }
  | { readonly kind: "latency"; readonly latencyMs: number; readonly jitterMs: number; readonly forMs: number }
  | { readonly kind: "loss"; readonly share: number; readonly forMs: number }
  | { readonly kind: "duplication"; readonly share: number; readonly forMs: number }
  | { readonly kind: "corruption"; readonly share: number; readonly forMs: number }
  | { readonly kind: "bandwidth"; readonly bytesPerSecond: number; readonly forMs: number }
  /** All traffic in one direction is held back and then delivered at once. */
  | { readonly kind: "clog"; readonly from: number; readonly to: number; readonly forMs: number }
  /** Streams in one direction stall, as during TCP's retransmission backoff. Datagrams still pass. */
  | { readonly kind: "stuck"; readonly from: number; readonly to: number; readonly forMs: number }
  /** Heartbeat datagrams are dropped in one or both directions. Streams still pass. */
  | {
    readonly kind: "blocked"
    readonly from: number
    readonly to: number
    readonly both: boolean
    readonly forMs: number
  }
  /** A `clog` from a host to its follower that starts just as the next node begins to follow a host. */
  | { readonly kind: "clog-reign"; readonly forMs: number }
  /** The disk hangs. Code that waits for a write blocks, and the rest of the process keeps running. */
  | { readonly kind: "disk"; readonly slot: number; readonly forMs: number }
  /** The disk rejects writes. A node that must store something stops, and is restarted afterwards. */
  | { readonly kind: "full-disk"; readonly slot: number; readonly forMs: number }
  /** A supervised fiber dies, which stops the node; it is later restarted. 0 ≤ `which` < 1 selects the fiber. */
  | { readonly kind: "failed-task"; readonly slot: number; readonly which: number; readonly downMs: number }
  /** A node sends impossible numbers in its messages about itself and others. */
  | { readonly kind: "lies"; readonly slot: number; readonly forMs: number }
  /** A player's next input makes the game's rules throw. */
  | { readonly kind: "rules" }
  /** The wall clock jumps, as when a user or NTP sets it. */
  | { readonly kind: "clock-step"; readonly slot: number; readonly stepMs: number }
  /** Clocks run slightly fast or slow for the whole run. `ppm` is in parts per million, by slot. */
  | { readonly kind: "clock-drift"; readonly ppm: ReadonlyArray<number> }
  /** Overloaded machines: each process runs for `runMs`, then pauses for the next value of `waitsMs`, in a cycle. */
  | {
    readonly kind: "starved"
    readonly slots: ReadonlyArray<number>
    readonly runMs: number
    readonly waitsMs: ReadonlyArray<number>
    readonly forMs: number
  }
  /** An MTU black hole: packets larger than `passingBytes` are dropped in one or both directions. */
  | {
    readonly kind: "narrow"
    readonly from: number
    readonly to: number
    readonly both: boolean
    readonly passingBytes: number
    readonly forMs: number
  }
  /** Only these pairs of machines are connected. Every machine can still reach every other through relays. */
  | { readonly kind: "sparse"; readonly pairs: ReadonlyArray<readonly [number, number]>; readonly forMs: number }
  /** A machine's address changes without notice, as through DHCP or a move to another network. */
  | { readonly kind: "readdress"; readonly slot: number }
  /** These machines also join a second network. With `isOnly`, they can reach each other only through that one. */
  | {
    readonly kind: "second-network"
    readonly slots: ReadonlyArray<number>
    readonly isOnly: boolean
    readonly forMs: number
  }
  /** All nodes crash at once and restart in `order`, `apartMs` apart. With `power`, unsynced writes are torn. */
  | {
    readonly kind: "blackout"
    readonly order: ReadonlyArray<number>
    readonly power: boolean
    readonly downMs: number
    readonly apartMs: number
  }
  /** A node crashes and its journal is corrupted: a bit is `flipped`, or a write in the middle is `lost`. */
  | { readonly kind: "lying-disk"; readonly slot: number; readonly how: "flipped" | "lost"; readonly downMs: number }
  /**
   * A node dies and loses its data directory. With `othersLateMs`, all nodes die, and the others restart that long after
   * it.
   */
  | {
    readonly kind: "wiped-dir"
    readonly slot: number
    readonly downMs: number
    readonly othersLateMs: number | null
  }
  /**
   * A node's data directory is copied, and `afterMs` later an extra machine starts from the copy. With `isApart` the two
   * cannot reach each other, so that only other nodes meet both.
   */
  | { readonly kind: "copied-dir"; readonly slot: number; readonly afterMs: number; readonly isApart: boolean }
  /** All nodes stop one by one in one order, and start in another. Each plays on alone as long as it can. */
  | {
    readonly kind: "restart"
    readonly stops: ReadonlyArray<number>
    readonly starts: ReadonlyArray<number>
    readonly crash: boolean
    readonly stopApartMs: number
    readonly downMs: number
    readonly startApartMs: number
  }
  /**
   * All nodes die, and one's data directory is copied. They start again during a partition, the copy with the machines
   * in `side` and the original with the others, so that both may host the same epoch.
   */
  | { readonly kind: "cloned-dir"; readonly slot: number; readonly side: ReadonlyArray<number>; readonly forMs: number }
  /** A long partition. Each of the `movers` changes sides, as long after the start as `movesMs` gives for it. */
  | {
    readonly kind: "split"
    readonly side: ReadonlyArray<number>
    readonly movers: ReadonlyArray<number>
    readonly movesMs: ReadonlyArray<number>
    readonly forMs: number
  }
  /** A new node starts on an empty machine. The machine is empty from the start of the run, or since a `leave`. */
  | { readonly kind: "join"; readonly slot: number }
  /** A node shuts down gracefully. It returns only when faults stop, and never if a `join` has taken its machine. */
  | { readonly kind: "leave"; readonly slot: number }
  /** A host offers its role to a follower and keeps running. 0 ≤ `which` < 1 selects the follower. */
  | { readonly kind: "handover"; readonly which: number }
  /**
   * Single messages are up to `lateMs` late: this share of those whose type is rare, such as votes and offers. On a
   * stream, later messages wait behind them. Datagrams overtake them.
   */
  | { readonly kind: "late"; readonly share: number; readonly lateMs: number; readonly forMs: number }
  /** Snapshots take up to `lateMs` longer to arrive, as if the state were large. */
  | { readonly kind: "slow-snapshot"; readonly lateMs: number; readonly forMs: number }

export type FaultKind = Fault["kind"]

export interface PlannedFault {
  /** The position in the full plan. It does not change when other faults are left out. */
  readonly index: number
  readonly atMs: number
  readonly fault: Fault
}

/**
 * What a fault affects: one machine (its slot number), connectivity (`cuts`), large packets (`holes`), link quality
 * (`cables`), the CPU time of several machines (`starved`), a copied directory (`twin`), or anything else (`rest`).
 */
export type Scope = number | "cuts" | "holes" | "cables" | "rest" | "starved" | "twin"

/** For each kind: its relative frequency, its scope, and whether it can make a live node unresponsive. */
const kinds: Readonly<
  Record<FaultKind, readonly [weight: number, Exclude<Scope, number> | "slot", silences: boolean]>
> = {
  "crash": [6, "rest", false],
  "quit": [3, "rest", false],
  "storm": [1, "rest", false],
  "pause": [4, "slot", true],
  "slow": [2, "slot", true],
  "partition": [4, "cuts", true],
  "one-way": [3, "cuts", true],
  "bridge": [2, "cuts", true],
  "ring": [1, "cuts", true],
  "flapping": [2, "cuts", true],
  "latency": [2, "cables", true],
  "loss": [2, "cables", true],
  "duplication": [1, "cables", false],
  "corruption": [1, "cables", true],
  "bandwidth": [1, "cables", true],
  "clog": [2, "cables", true],
  "stuck": [2, "cables", true],
  "clog-reign": [2, "cables", true],
  "blocked": [2, "rest", false],
  "disk": [2, "slot", true],
  "full-disk": [2, "slot", true],
  "failed-task": [2, "rest", true],
  "lies": [2, "rest", true],
  "rules": [1, "rest", true],
  "clock-step": [2, "rest", true],
  "clock-drift": [1, "rest", false],
  "starved": [2, "starved", true],
  "narrow": [2, "holes", true],
  "sparse": [2, "cuts", true],
  "readdress": [2, "rest", true],
  "second-network": [2, "cuts", true],
  "blackout": [2, "rest", true],
  "lying-disk": [2, "rest", false],
  "wiped-dir": [1, "rest", true],
  "copied-dir": [1, "twin", false],
  "restart": [1, "rest", true],
  "cloned-dir": [1, "cuts", true],
  "split": [1, "cuts", true],
  "join": [1, "rest", false],
  "leave": [1, "rest", false],
  "handover": [1, "rest", false],
  "late": [1, "cables", true],
  "slow-snapshot": [1, "cables", true]
}

export const faultKinds = Object.keys(kinds) as ReadonlyArray<FaultKind>

/** The mistakes of operators. They are planned separately, and need journals. */
export const mistakeKinds: ReadonlyArray<FaultKind> = ["wiped-dir", "copied-dir", "restart", "cloned-dir"]

export const weightOf = (kind: FaultKind): number => kinds[kind][0]

export const scopeOf = (fault: Fault): Scope => {
  const [, scope] = kinds[fault.kind]
  return scope !== "slot" ? scope : "slot" in fault ? fault.slot : "rest"
}

/**
 * Whether this kind can make a live node unresponsive. Without a quorum, one side may then lose events that only it
 * saw, and is notified.
 */
export const silences = (kind: FaultKind): boolean => kinds[kind][2]

/** Describes a fault in one line, such as `#3 at 1200 ms: pause (slot 2; forMs 340)`. */
export const describe = ({ atMs, fault, index }: PlannedFault): string => {
  const { kind, ...details } = fault
  const words = Object.entries(details).map(([name, value]) =>
    `${name} ${Array.isArray(value) ? value.join(",") : typeof value === "number" ? round(value) : String(value)}`
  )
  return `#${index} at ${round(atMs)} ms: ${kind}${words.length > 0 ? ` (${words.join("; ")})` : ""}`
}

const round = (value: number): number => Math.round(value * 1000) / 1000
