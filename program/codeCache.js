/**
 * Runs a CommonJS bundle with V8's code cache, which saves compiling it at every start. Node's own cache holds
 * only what is compiled while a module loads, and so lacks the functions that run later.
 */
/// <reference lib="es2024.arraybuffer" />
import {
  accessSync,
  closeSync,
  constants,
  fstatSync,
  mkdirSync,
  openSync,
  readSync,
  renameSync,
  writeFileSync
} from "node:fs"
import module from "node:module"
import { dirname } from "node:path"
import { Script } from "node:vm"

/**
 * The cache holds only the functions that have run. It is written once when a node has started, and once more when it
 * has played and warmed up its failover code.
 */
const stagesMs = [300, 5_000]
const hashBytes = 32
/** One byte would do, but V8 copies data that is not aligned. */
const stageBytes = 8

/**
 * Reads a file into a resizable buffer, which does not come from `malloc`. Once glibc has freed a block of some
 * megabytes, it keeps twice as much unused memory for each thread, and a larger process fails over more slowly.
 * @param {string} file
 * @param {string} [before] ASCII text to put before the file's
 * @param {string} [after]
 * @returns {Buffer}
 */
const read = (file, before = "", after = "") => {
  const descriptor = openSync(file, "r")
  try {
    const { size } = fstatSync(descriptor)
    const total = before.length + size + after.length
    const bytes = Buffer.from(new ArrayBuffer(total, { maxByteLength: total }), 0, total)
    bytes.write(before)
    for (let length = 0;;) {
      const at = before.length + length
      const count = readSync(descriptor, bytes, at, size - length, length)
      if (count === 0) return bytes.subarray(0, at + bytes.write(after, at))
      length += count
    }
  } finally {
    closeSync(descriptor)
  }
}

/** @param {string} file */
const readIfPossible = (file) => {
  try {
    return read(file)
  } catch {
    return Buffer.alloc(0)
  }
}

/**
 * Runs a bundle's top level without stack traces, because an error that is a module's constant would keep its 2 MB of code alive through one. To see
 * the trace of a bundle that fails to load, run Node with `--enable-source-maps`.
 * @param {Script} script
 * @param {ReadonlyArray<unknown>} args
 */
const runTopLevel = (script, args) => {
  const limit = Error.stackTraceLimit
  Error.stackTraceLimit = 0
  try {
    script.runInThisContext()(...args)
  } finally {
    Error.stackTraceLimit = limit
  }
}

/**
 * Writes the stages that the cache lacks. Nothing refers to the script afterwards, so that V8 can free the code of the bundle's top
 * level.
 * @param {Script} script
 * @param {object} cache
 * @param {string} cache.cacheFile
 * @param {number | null} cache.completed the stages that the file holds, or null if it is missing or unusable
 * @param {(data: Buffer) => Buffer} cache.hashOf
 * @param {number} cache.stages
 */
const storeWhenDue = (script, { cacheFile, completed, hashOf, stages }) => {
  const store = (/** @type {number} */ stage) => {
    process.off("exit", storeTopLevel)
    try {
      mkdirSync(dirname(cacheFile), { recursive: true })
      accessSync(dirname(cacheFile), constants.W_OK)
      const fresh = Buffer.concat([Buffer.alloc(stageBytes, stage), script.createCachedData()])
      // Several nodes may start at once, so the file is replaced atomically.
      writeFileSync(`${cacheFile}.${process.pid}`, Buffer.concat([hashOf(fresh), fresh]))
      renameSync(`${cacheFile}.${process.pid}`, cacheFile)
    } catch {
      // The next start only takes longer.
    }
  }
  const storeTopLevel = () => store(0)
  // Even the top level alone spares the parser's memory. An image is prepared in this way, with `--help`.
  if (completed === null) process.once("exit", storeTopLevel)
  for (let stage = completed ?? 0; stage < stages; stage++) setTimeout(store, stagesMs[stage], stage + 1).unref()
}

/**
 * @param {string} file the bundle
 * @param {string} cacheFile where its code is cached. If that is not writable, the bundle is compiled every time.
 * @param {boolean} [isServer] A server writes only the first stage, so that it does not pause once it has players.
 * @param {(path: string) => void} [beforeRequire] is called with each path that the bundle requires, and may run that file.
 */
export const runCached = (file, cacheFile, isServer = false, beforeRequire = () => {}) => {
  const require = module.createRequire(file)
  const requiring = (/** @type {string} */ path) => {
    beforeRequire(path)
    return require(path)
  }
  // Wrapping the text instead would copy it, and free a block of its size. `v8.js` refers to the function by its name.
  const source = read(file, "(function bundleBody(exports,require,module,__filename,__dirname){", "\n})")
  // V8 checks its own version and flags, but would run code that is damaged or belongs to another build.
  const ofSource = require("node:crypto").createHash("sha256").update(source)
  const hashOf = (/** @type {Buffer} */ data) => ofSource.copy().update(data).digest()
  // The file holds a hash, the number of completed stages, and V8's data.
  const stored = readIfPossible(cacheFile)
  const data = stored.subarray(hashBytes)
  const isIntact = data.length > 0 && hashOf(data).equals(stored.subarray(0, hashBytes))
  const script = new Script(source.toString(), {
    filename: file,
    cachedData: isIntact ? data.subarray(stageBytes) : undefined
  })
  const completed = isIntact && !script.cachedDataRejected ? data[0] ?? 0 : null
  // An idle node may never collect its garbage, and these are megabytes.
  for (const { buffer } of [source, stored]) if (buffer instanceof ArrayBuffer && buffer.resizable) buffer.resize(0)
  // Chunks that the bundle loads on demand require it in turn.
  const bundle = require.cache[file] = Object.assign(new module(file), { filename: file, loaded: true })
  runTopLevel(script, [bundle.exports, Object.assign(requiring, require), bundle, file, dirname(file)])
  storeWhenDue(script, { cacheFile, completed, hashOf, stages: isServer ? 1 : stagesMs.length })
}
