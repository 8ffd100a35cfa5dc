/** Bounds the memory that strangers' request bodies take while they arrive and are handled. */
import type { Source } from "./Source.ts"

export const uploadBytesMax = { each: 16 * 2 ** 20, all: 64 * 2 ** 20 } as const
/** A smaller body costs less than its connection, so large uploads never keep it out. */
const freeBytes = 16 * 1_024

export class UploadQuota {
  private readonly byAddress = new Map<string, number>()
  private total = 0

  /** Returns a function that gives the bytes back, or the limit that they would exceed. */
  take({ isHere, name }: Source, bytes: number): (() => void) | keyof typeof uploadBytesMax {
    if (bytes <= freeBytes) return () => {}
    if (!isHere && (this.byAddress.get(name) ?? 0) + bytes > uploadBytesMax.each) return "each"
    if (this.total + bytes > uploadBytesMax.all) return "all"
    this.add(name, bytes)
    return () => this.add(name, -bytes)
  }

  private add(name: string, bytes: number): void {
    const held = (this.byAddress.get(name) ?? 0) + bytes
    if (held === 0) this.byAddress.delete(name)
    else this.byAddress.set(name, held)
    this.total += bytes
  }
}
