/** The messages between the experiment's processes. */

/** The configuration of one of the three nodes. */
export interface Setup {
  /** Starts at 1. */
  readonly n: number
  /** The addresses of all nodes, in order. */
  readonly places: ReadonlyArray<string>
  /** Frames per second, or null for no game loop. */
  readonly fps: number | null
  /** How long each frame blocks the thread, in milliseconds. */
  readonly frameMs: number
  /** Where the Raft node runs: in the game loop's thread, in its own thread, or not at all. */
  readonly raft: Placement | null
}

export type Placement = "same thread" | "own thread"

/** From the benchmark to a node: propose commands and time frames for this long. */
export interface Measure {
  readonly _tag: "measure"
  readonly seconds: number
}

/** From a node to the benchmark. Times are fractional Unix milliseconds, from the one machine's clock. */
export type Heard =
  | { readonly _tag: "leader"; readonly leader: number | null; readonly term: number; readonly atMs: number }
  | {
    readonly _tag: "measured"
    /** From a proposal to its result, in milliseconds. */
    readonly commitsMs: ReadonlyArray<number>
    readonly failed: number
    /** The deviations of the frame interval. */
    readonly framesOffMs: ReadonlyArray<number>
  }

/** Between a node's game loop and its Raft thread, if it has one. */
export type Asked = { readonly number: number; readonly command: Uint8Array }
export type Answered =
  | Extract<Heard, { readonly _tag: "leader" }>
  | { readonly _tag: "answer"; readonly number: number; readonly committed: boolean }
