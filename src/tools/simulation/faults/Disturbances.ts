/** Records when faults began and ended, so that oracles can ask how long the cluster has been undisturbed. */
import type { Scope } from "./Fault.ts"

interface Change {
  readonly scope: Scope
  readonly atMs: number
  readonly ends: boolean
}

/** Changes older than this no longer matter, in milliseconds. */
const rememberedMs = 30_000

export class Disturbances {
  private changes: Array<Change> = []
  /** The number of active faults in each scope. */
  private readonly lasting = new Map<Scope, number>()

  constructor(private readonly nowMs: () => number) {}

  /** Records the start of a fault that lasts until `end` is called. */
  begin(scope: Scope): void {
    this.lasting.set(scope, (this.lasting.get(scope) ?? 0) + 1)
    this.happen(scope)
  }

  end(scope: Scope): void {
    const many = this.lasting.get(scope) ?? 0
    if (many > 1) this.lasting.set(scope, many - 1)
    else this.lasting.delete(scope)
    this.happen(scope, true)
  }

  /** Ends all active faults. */
  endAll(): void {
    this.lasting.clear()
    this.happen("rest", true)
  }

  lasts(scope: Scope): boolean {
    return this.lasting.has(scope)
  }

  /** How long this scope has been the only active one, not counting faults of single machines. */
  onlyMs(scope: Scope): number {
    const others = [...this.lasting.keys()].some((one) => one !== scope && typeof one !== "number")
    return others || !this.lasting.has(scope) ? 0 : this.nowMs() - this.changes.at(-1)!.atMs
  }

  /** Milliseconds since a fault in a matching scope was last active. */
  calmMs(matters: (scope: Scope) => boolean = () => true): number {
    for (const scope of this.lasting.keys()) if (matters(scope)) return 0
    const last = this.changes.findLast(({ scope }) => matters(scope))
    return last === undefined ? Infinity : this.nowMs() - last.atMs
  }

  /** Milliseconds since the last change, or 0 if any fault other than a cut or an MTU black hole is active. */
  steadyMs(): number {
    for (const scope of this.lasting.keys()) if (scope !== "cuts" && scope !== "holes") return 0
    const last = this.changes.at(-1)
    return last === undefined ? Infinity : this.nowMs() - last.atMs
  }

  /** Whether no fault is active and the only change within `withinMs` was the end of a cut. */
  hasJustHealed(withinMs: number): boolean {
    if (this.lasting.size > 0) return false
    const since = this.nowMs() - withinMs
    const recent = this.changes.filter(({ atMs }) => atMs >= since)
    return recent.length === 1 && recent[0]!.scope === "cuts" && recent[0]!.ends
  }

  /** Records an instantaneous change. */
  happen(scope: Scope, ends = false): void {
    const atMs = this.nowMs()
    if (this.changes.length > 0 && this.changes[0]!.atMs < atMs - 2 * rememberedMs) {
      this.changes = this.changes.filter((change) => change.atMs >= atMs - rememberedMs)
    }
    this.changes.push({ scope, atMs, ends })
  }
}
