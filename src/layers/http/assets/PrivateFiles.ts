/** Recognises files that hold secrets or hidden information, wherever they have been put. */
import { closeSync, openSync, readSync, realpathSync, statSync } from "node:fs"
import { basename } from "node:path"
import { constants, gunzipSync } from "node:zlib"
import { decoderFor } from "../../../core/data/text/TextFile.ts"
import { serverMark } from "../../../protocol/ServerMark.ts"
import * as LockedFiles from "../../sqlite/LockedFiles.ts"

/** How much of a file the tests need. */
const startBytes = 4_096

/** The start of a file, or null unless it is a file that can be read. */
export const startOf = (path: string): Buffer | null => {
  try {
    const info = statSync(path)
    if (!info.isFile()) return null
    if (LockedFiles.has(info)) return Buffer.from("SQLite format 3\0")
    const descriptor = openSync(path, "r")
    try {
      const start = Buffer.alloc(startBytes)
      return start.subarray(0, readSync(descriptor, start))
    } finally {
      closeSync(descriptor)
    }
  } catch {
    return null
  }
}

const textOf = (start: Buffer): string => decoderFor(start).decode(start.subarray(0, startBytes))

/** A compressed file, and the copy that an editor leaves behind, are as secret as the original. */
const copyEndings = /(?:\.(?:gz|br|bak|backup|old|orig|save|swp|tmp)|~)+$/i
const secretNames = /\.(?:hostless-(?:recording|replay|trace)|pem|key|env|local)$/i
export const tokenNames = /(?:^|[._-])(?:tokens?|invitation)(?:\.txt)?$/i
const sourceMapNames = /\.(?:[cm]?[jt]sx?|css|wasm)\.map(?:\.gz|\.br)?$/i

/** Babylon.js gives its environment textures the extension `.env`, and begins them with these bytes. */
const isTexture = (start: Buffer): boolean => start.toString("hex", 0, 8) === "86168796f6d69636"

/** The real paths of the files from which this process has read a secret, or the code of a server file. */
const secretFiles = new Set<string>()

/** Keeps a file from being served, whatever its name. */
export const markSecret = (path: string): void => {
  // A pipe has no real path, and is never served.
  if (statSync(path, { throwIfNoEntry: false })?.isFile()) secretFiles.add(realpathSync.native(path))
}

/** A board game may have a list of tokens too, so the file must hold one long word. */
const isToken = (path: string, start: Buffer): boolean =>
  tokenNames.test(basename(path)) && /^[!-~]{16,}$/.test(textOf(start).trim())

/** Each JSON file that hostless writes names its kind in its first field, such as `hostlessBackup`. */
const ownJson = /^[^\w{]*\{\s*"hostless(?:[A-Z]\w*"\s*:|"\s*:\s*(?:\d|"views"))/
/** A replay or a journal begins with a frame that holds its header in MessagePack. */
const ownFrames = /^.{0,32}\xa4_tag\xa6header\xa6format/s

/** Users choose the names of the files that hostless writes, so these are known by how they begin. */
const isMarked = (start: Buffer): boolean => {
  const text = textOf(start)
  return ownJson.test(text) || ownFrames.test(start.toString("latin1", 0, 64)) ||
    text.split(/\r?\n/, 2).includes(serverMark)
}

/** The start of what a gzip file holds. Any other file stands for itself. */
const unpacked = (start: Buffer): Buffer => {
  if (start.toString("hex", 0, 2) !== "1f8b") return start
  try {
    return gunzipSync(start.subarray(0, 1_024), { finishFlush: constants.Z_SYNC_FLUSH })
  } catch {
    return start
  }
}

/** `path` is a real path. */
export const isSecret = (path: string, start: Buffer): boolean => {
  const original = path.replace(copyEndings, "")
  return secretFiles.has(path) || secretFiles.has(original) || (secretNames.test(original) && !isTexture(start)) ||
    isToken(path, start) || isMarked(unpacked(start))
}

/** A game's levels may end in `.map` too. */
export const isSourceMap = (path: string, start: Buffer): boolean =>
  sourceMapNames.test(path) ||
  (/\.map$/i.test(path) && /"(?:mappings|sources|sourcesContent|sections)"\s*:/.test(textOf(start)))
