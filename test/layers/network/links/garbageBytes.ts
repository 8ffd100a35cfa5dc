/** Seeded random bytes, and a measure of retained memory. */
import { setFlagsFromString } from "node:v8"
import { runInNewContext } from "node:vm"
import { source } from "../../../../src/core/data/Random.ts"

setFlagsFromString("--expose-gc")
const collect = runInNewContext("gc") as () => void

/** The memory in use after a full garbage collection. */
export const heapBytes = (): number => {
  collect()
  const { arrayBuffers, heapUsed } = process.memoryUsage()
  return heapUsed + arrayBuffers
}

const chance = source(0x1234567)

/** A random integer below the bound. */
export const random = (below: number): number => Math.floor(chance() * below)
export const randomBytes = (length: number): Uint8Array => Uint8Array.from({ length }, () => random(256))
