/**
 * The machine's network interfaces, shared by everything in the process. Listing them blocks the thread, is slow on
 * Windows and can fail while an adapter changes, so the system is normally asked once a second.
 */
import type { NetworkInterfaceInfo } from "node:os"

export type Interfaces = NodeJS.Dict<
  ReadonlyArray<Pick<NetworkInterfaceInfo, "address" | "family" | "internal" | "netmask">>
>

const usualAgeMs = 1_000

export class InterfaceCache {
  private last: Interfaces = {}
  private readAtMs = -Infinity
  private isFailing = false
  private unreported: string | null = null

  /** `nowMs` is a monotonic clock. */
  constructor(private readonly read: () => Interfaces, private readonly nowMs: () => number) {}

  /** After an error this is the last successful answer, or no interfaces if there has been none. */
  current(maxAgeMs: number = usualAgeMs): Interfaces {
    if (this.nowMs() - this.readAtMs < maxAgeMs) return this.last
    try {
      this.last = this.read()
      this.isFailing = false
    } catch (error) {
      if (!this.isFailing) this.unreported = String(error)
      this.isFailing = true
    }
    this.readAtMs = this.nowMs()
    return this.last
  }

  /** The first error of a series, once. */
  takeError(): string | null {
    const { unreported } = this
    this.unreported = null
    return unreported
  }
}

/** A browser has no interfaces to list. */
const ofSystem = (): Interfaces => globalThis.process?.getBuiltinModule?.("node:os").networkInterfaces() ?? {}

/** Uses the real clock, because the interfaces belong to the real machine. */
export const interfaceCache = new InterfaceCache(ofSystem, () => performance.now())
