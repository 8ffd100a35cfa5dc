/** Small files that are replaced atomically, even across a power cut. */
import { Either } from "effect"
import { randomBytes } from "node:crypto"
import * as Fs from "node:fs/promises"
import { join } from "node:path"
import { decodeText } from "../../../core/data/text/TextFile.ts"

/** Replaces the file atomically and durably. If it throws, no temporary file is left behind. */
export const replace = async (directory: string, name: string, contents: string | Uint8Array): Promise<void> => {
  const path = join(directory, name)
  const temporary = `${path}.${randomBytes(4).toString("hex")}.tmp`
  try {
    const file = await Fs.open(temporary, "wx", 0o600)
    try {
      await file.writeFile(contents)
      await file.sync()
    } finally {
      await file.close()
    }
    await Fs.rename(temporary, path)
  } catch (error) {
    // This fails too if the disk is read-only or gone.
    await Fs.rm(temporary, { force: true }).catch(() => {})
    throw error
  }
  await syncDirectory(directory)
}

const spareOf = (directory: string, name: string): string => join(directory, `${name}.spare`)

/** Reserves a block of the disk for `replaceEvenIfFull`. */
export const keepSpare = (directory: string, name: string): Promise<void> =>
  Fs.writeFile(spareOf(directory, name), " ".repeat(4_096), { flag: "wx", mode: 0o600 }).catch(() => {})

/**
 * Like `replace`, for JSON. On a full disk it overwrites the spare file, which needs no new space, and swaps the two files.
 * The spare is then the previous version.
 */
export const replaceEvenIfFull = (directory: string, name: string, json: string): Promise<void> =>
  replace(directory, name, json).catch(async (error: NodeJS.ErrnoException) => {
    if (error.code !== "ENOSPC" && error.code !== "EDQUOT") throw error
    const path = join(directory, name)
    const spare = spareOf(directory, name)
    const previous = `${path}.${randomBytes(4).toString("hex")}.tmp`
    const file = await Fs.open(spare, "r+").catch(() => Promise.reject(error))
    try {
      await file.writeFile(json.padEnd((await file.stat()).size))
      await file.sync()
    } finally {
      await file.close()
    }
    await Fs.link(path, previous)
    await Fs.rename(spare, path)
    await Fs.rename(previous, spare)
    await syncDirectory(directory)
  })

/** Makes the directory's entries survive a power cut. */
export const syncDirectory = async (directory: string): Promise<void> => {
  // Windows cannot sync a directory.
  if (process.platform === "win32") return
  const handle = await Fs.open(directory, "r")
  try {
    await handle.sync()
  } finally {
    await handle.close()
  }
}

/** Removes temporary files left by a process that was killed during `replace`. */
export const sweep = async (directory: string, name: string): Promise<void> => {
  for (const entry of await Fs.readdir(directory, { withFileTypes: true })) {
    const isTemporary = entry.name.startsWith(name) && /^\.[\da-f]+\.tmp$/.test(entry.name.slice(name.length))
    if (isTemporary && entry.isFile()) await Fs.rm(join(directory, entry.name), { force: true })
  }
}

/** Returns null if the file does not exist, and an empty string if it is not text or is larger than `bytesMax`. */
export const read = async (directory: string, name: string, bytesMax: number): Promise<string | null> => {
  const path = join(directory, name)
  try {
    const { size } = await Fs.stat(path)
    if (size > bytesMax) return ""
    const bytes = await Fs.readFile(path)
    return Either.getOrElse(Either.try(() => decodeText(bytes)), () => "")
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return null
    throw error
  }
}
