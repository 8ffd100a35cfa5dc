/** Recognises files that hold secrets or hidden information, wherever they have been put. */
import { decoderFor } from "../../../core/data/text/TextFile.ts"

/** How much of a file the tests need. */
export const startBytes = 4_096

const textOf = (start: Buffer): string => decoderFor(start).decode(start.subarray(0, startBytes))

const secretNames = /\.(?:hostless-(?:recording|replay|trace)|pem|key|env|local)(?:\.gz|\.br)?$/i
const sourceMapNames = /\.(?:[cm]?[jt]sx?|css|wasm)\.map(?:\.gz|\.br)?$/i

/** Babylon.js gives its environment textures the extension `.env`, and begins them with these bytes. */
const isTexture = (start: Buffer): boolean => start.toString("hex", 0, 8) === "86168796f6d69636"

/** Users choose the names of recordings, exported rooms and backups, so these are known by their first field. */
export const isSecret = (path: string, start: Buffer): boolean =>
  (secretNames.test(path) && !isTexture(start)) ||
  /^[^\w{]*\{\s*"hostless(?:Recording|Room|Backup|Trace)"\s*:/.test(textOf(start))

/** A game's levels may end in `.map` too. */
export const isSourceMap = (path: string, start: Buffer): boolean =>
  sourceMapNames.test(path) ||
  (/\.map$/i.test(path) && /"(?:mappings|sources|sourcesContent|sections)"\s*:/.test(textOf(start)))
