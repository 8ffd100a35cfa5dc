/** Browser replacements for the few Node APIs that virtual nodes use. scripts/build-lab.js substitutes this module. */
import { hmac } from "@noble/hashes/hmac.js"
import { sha256 } from "@noble/hashes/sha2.js"
import { Buffer } from "buffer/index.js"

export { Buffer }

const bytesOf = (data: Uint8Array | string): Uint8Array =>
  typeof data === "string" ? new TextEncoder().encode(data) : data

const digesting = (hash: (data: Uint8Array) => Uint8Array) => ({
  update: (data: Uint8Array | string) => ({
    digest: (as?: "hex") => as ? Buffer.from(hash(bytesOf(data))).toString(as) : hash(bytesOf(data))
  })
})

export const createHash = (_: "sha256") => digesting(sha256)
export const createHmac = (_: "sha256", key: string) => digesting((data) => hmac(sha256, bytesOf(key), data))

/** The virtual network supports only IPv4. */
export const isIP = (text: string): number => /^\d+(?:\.\d+){3}$/.test(text) ? 4 : 0
export const isIPv6 = (): boolean => false

/** A stub for functions that the lab's modules import but never call. */
const absent = (): never => {
  throw new Error("The lab has no real network.")
}
export { absent as networkInterfaces, absent as randomBytes }
