/** The oracle of the registry. It checks every version that any runner learns. */
import { Equal, Utils } from "effect"
import type { Registry } from "../../protocol/Registry.ts"

/** Overlapping failovers and rejoins stay well below this rate. Runners that fight each other exceed it. */
const changesMax = 100
const windowMs = 5_000

export class Registries {
  /** The newest version, and when it was first learned. */
  version = 0
  changedAtMs = 0
  private readonly all = new Map<number, { readonly registry: Registry; readonly atMs: number }>()

  constructor(private readonly fail: (what: string) => void) {}

  /** Returns whether this is the newest version so far. */
  learned(registry: Registry, nowMs: number): boolean {
    const { version } = registry
    const before = this.all.get(version)?.registry
    if (before === undefined) this.all.set(version, { registry, atMs: nowMs })
    else if (before !== registry && !Utils.structuralRegion(() => Equal.equals(before, registry))) {
      this.fail(`one registry: there are two different registries of version ${version}`)
    }
    if (version <= this.version) return false
    this.version = version
    this.changedAtMs = nowMs
    if (nowMs - (this.all.get(version - changesMax)?.atMs ?? -Infinity) < windowMs) {
      this.fail(`registry settles: it changed ${changesMax} times within ${windowMs / 1_000} s`)
    }
    return true
  }
}
