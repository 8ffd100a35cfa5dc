/** Recognises files that hold secrets or hidden information, wherever they have been put. */
import { decoderFor } from "../../../core/data/text/TextFile.ts"

/** How much of a file the tests need. */
export const startBytes = 4_096

const textOf = (start: Buffer): string => decoderFor(start).decode(start.subarray(0, startBytes))

const secretNames = /\.(?:hostless-(?:recording|replay|trace)|pem|key|env|local)(?:\.gz|\.br)?$/i
const sourceMapNames = /\.(?:[cm]?[jt]sx?|css|wasm)\.map(?:\.gz|\.br)?$/i

/** Users choose the names of recordings, exported rooms and backups, so these are known by their first field. */
export const isSecret = (path: string, start: Buffer): boolean =>
  secretNames.test(path) || /^[^\w{]*\{\s*"hostless(?:Recording|Room|Backup|Trace)"\s*:/.test(textOf(start))

/** A game's levels may end in `.map` too. */
export const isSourceMap = (path: string, start: Buffer): boolean =>
  sourceMapNames.test(path) ||
  (/\.map$/i.test(path) && /"(?:mappings|sources|sourcesContent|sections)"\s*:/.test(textOf(start)))
