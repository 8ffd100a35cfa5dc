/**
 * What the one file begins with, be it an executable or a script. It holds the program's package, unpacks that once into the user's
 * cache, and runs it there: so page, threads and SQLite find their files as they do in any other installation.
 */
// oxlint-disable typescript/no-require-imports -- a single executable begins with CommonJS
const fs = require("node:fs")
const modules = require("node:module")
const os = require("node:os")
const { dirname, join } = require("node:path")
const { pathToFileURL } = require("node:url")

/**
 * `id`: the version and a hash of all files. `bytes`: the files one after the other, by Brotli.
 * @typedef {{ id: string, files: ReadonlyArray<[path: string, size: number]>, bytes: () => Buffer }} Archive
 */

const cacheHome = () =>
  process.env["XDG_CACHE_HOME"] || process.env["LOCALAPPDATA"]
  || join(os.homedir(), process.platform === "darwin" ? "Library/Caches" : ".cache")

/**
 * Writes the files that are missing or cut short, each whole or not at all: several nodes may start at once.
 * @param {Archive} archive @param {string} directory
 */
const unpack = ({ bytes, files }, directory) => {
  fs.mkdirSync(directory, { recursive: true, mode: 0o700 })
  const { mode, uid } = fs.lstatSync(directory)
  if (process.getuid && (uid !== process.getuid() || mode & 0o022)) throw new Error(`others may write ${directory}`)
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

/** Where the program is. Without a cache it is unpacked for this run alone. @param {Archive} archive */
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
    console.error(`hostless cannot unpack itself (${error}). Name a directory that it may write in XDG_CACHE_HOME.`)
    process.exit(1)
  }
  const load = modules.createRequire(join(directory, "hostless.js"))
  const args = process.argv.slice(2)
  if (process.argv[2] === "--as-node") {
    // src/programs/ChildNode.ts: flags of V8, then a script's file, or -e and its text.
    args.shift()
    while (args[0]?.startsWith("--")) require("node:v8").setFlagsFromString(String(args.shift()))
    if (args[0] === "-e") return require("node:vm").compileFunction(String(args[1]), ["require"])(load)
  } else {
    // A double click gives no arguments.
    args.unshift(join(directory, "hostless.js"), ...(args.length === 0 ? ["play", "gather"] : []))
  }
  process.argv = [process.execPath, ...args]
  // An executable's own script may import nothing from files.
  load("./import.cjs")(pathToFileURL(String(args[0])).href)
}
