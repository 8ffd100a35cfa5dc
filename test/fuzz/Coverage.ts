/**
 * V8's block coverage, which measures what fuzzing reached. It is too slow to read after each input; `Blocks.ts` does
 * that.
 */
import { type Profiler, Session } from "node:inspector"

/** For each script, the executed source characters and the block boundaries. */
export class Reached {
  private readonly scripts = new Map<string, { readonly executed: Uint8Array; readonly borders: Set<number> }>()

  add({ functions, url }: Profiler.ScriptCoverage): void {
    const length = Math.max(...functions.map(({ ranges }) => ranges[0]!.endOffset))
    const before = this.scripts.get(url)
    const script = before !== undefined && before.executed.length >= length
      ? before
      : { executed: new Uint8Array(length), borders: before?.borders ?? new Set<number>() }
    script.executed.set(before?.executed ?? [])
    this.scripts.set(url, script)
    for (const { ranges } of functions) this.paint(script, ranges)
  }

  /** The number of blocks, split at every boundary in any of these. */
  edges(all: ReadonlyArray<Reached> = [this]): number {
    let edges = 0
    for (const [url, { executed }] of this.scripts) {
      const borders = new Set(all.flatMap(({ scripts }) => [...scripts.get(url)?.borders ?? []]))
      for (const at of borders) if (executed[at] === 1) edges += 1
    }
    return edges
  }

  private paint(
    { borders, executed }: { readonly executed: Uint8Array; readonly borders: Set<number> },
    ranges: ReadonlyArray<Profiler.CoverageRange>
  ): void {
    const [whole] = ranges
    if (whole === undefined || whole.count === 0) return
    const now = new Uint8Array(whole.endOffset - whole.startOffset)
    // Inner blocks come after their enclosing blocks.
    for (const { count, endOffset, startOffset } of ranges) {
      now.fill(count > 0 ? 1 : 0, startOffset - whole.startOffset, endOffset - whole.startOffset)
      borders.add(startOffset).add(endOffset)
    }
    for (const [i, isExecuted] of now.entries()) if (isExecuted === 1) executed[whole.startOffset + i] = 1
  }
}

const isOurs = (url: string): boolean => url.includes("/src/") && !url.includes("/node_modules/")

/** Start this before loading the code, because V8 has no block counts for functions that are already compiled. */
export class Coverage {
  private readonly session = new Session()

  constructor() {
    this.session.connect()
    this.session.post("Profiler.enable")
    this.session.post("Profiler.startPreciseCoverage", { callCount: true, detailed: true })
  }

  /** The coverage since the last call. A same-thread inspector session answers synchronously. */
  take(): Reached {
    const reached = new Reached()
    this.session.post("Profiler.takePreciseCoverage", (error, { result }) => {
      if (error !== null) throw error
      for (const script of result) if (isOurs(script.url) && script.functions.length > 0) reached.add(script)
    })
    return reached
  }
}
