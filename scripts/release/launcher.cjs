/**
 * The entry point of the single-file script and executable. It contains the program's package, unpacks it once into the
 * user's cache and runs it from there, so the page, worker threads and SQLite find their files as in any other
 * installation.
 */
// oxlint-disable typescript/no-require-imports -- the entry point of a single executable must be CommonJS
const fs = require("node:fs")
const modules = require("node:module")
const os = require("node:os")
const { dirname, join } = require("node:path")
const { pathToFileURL } = require("node:url")

/**
 * `id` is the version plus a hash of all files. `bytes` returns the files, concatenated and compressed with Brotli.
 * @typedef {{ id: string, files: ReadonlyArray<[path: string, size: number]>, bytes: () => Buffer }} Archive
 */

const cacheHome = () =>
  process.env["XDG_CACHE_HOME"] || process.env["LOCALAPPDATA"]
  || join(os.homedir(), process.platform === "darwin" ? "Library/Caches" : ".cache")

/**
 * Writes the files that are missing or truncated. Each write is atomic, because several nodes may start at once.
 * @param {Archive} archive @param {string} directory
 */
const unpack = ({ bytes, files }, directory) => {
  fs.mkdirSync(directory, { recursive: true, mode: 0o700 })
  const { mode, uid } = fs.lstatSync(directory)
  if (process.getuid && (uid !== process.getuid() || mode & 0o022)) {
    throw new Error(`${directory} is writable by other users`)
  }
  let all
  let end = 0
  for (const [name, size] of files) {
    const path = join(directory, name)
    end += size
    if (fs.statSync(path, { throwIfNoEntry: false })?.size === size) continue
    all ??= require("node:zlib").brotliDecompressSync(bytes())
    fs.mkdirSync(dirname(path), { recursive: true })
    fs.writeFileSync(`${path}.${process.pid}`, all.subarray(end - size, end))
    fs.renameSync(`${path}.${process.pid}`, path)
  }
  return directory
}

/** Returns the program's directory. Without a usable cache, it is unpacked for this run only. @param {Archive} archive */
const installed = (archive) => {
  try {
    const directory = unpack(archive, join(cacheHome(), "hostless", archive.id))
    Reflect.get(modules, "enableCompileCache")?.(join(directory, "compiled"))
    return directory
  } catch {
    const directory = fs.mkdtempSync(join(os.tmpdir(), "hostless-"))
    process.once("exit", () => fs.rmSync(directory, { recursive: true, force: true }))
    return unpack(archive, directory)
  }
}

/** @param {Archive} archive */
exports.launch = (archive) => {
  let directory
  try {
    directory = installed(archive)
  } catch (error) {
    console.error(`hostless cannot unpack itself (${error}). Set XDG_CACHE_HOME to a writable directory.`)
    process.exit(1)
  }
  const load = modules.createRequire(join(directory, "hostless.js"))
  const args = process.argv.slice(2)
  if (process.argv[2] === "--as-node") {
    // See src/programs/cli/ChildNode.ts: V8 flags, then either a script's path or -e and its source.
    args.shift()
    while (args[0]?.startsWith("--")) require("node:v8").setFlagsFromString(String(args.shift()))
    if (args[0] === "-e") return require("node:vm").compileFunction(String(args[1]), ["require"])(load)
  } else {
    // A double click passes no arguments.
    args.unshift(join(directory, "hostless.js"), ...(args.length === 0 ? ["play", "gather"] : []))
  }
  process.argv = [process.execPath, ...args]
  // The main script of a single executable cannot import files itself.
  load("./import.cjs")(pathToFileURL(String(args[0])).href)
}
