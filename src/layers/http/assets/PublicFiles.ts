/**
 * Decides which files of a directory may be published: regular files that are not hidden. A symbolic link counts only if
 * its target is such a file of the same directory.
 */
import * as Fs from "node:fs"
import { realpath, stat } from "node:fs/promises"
import { isAbsolute, join, normalize, relative, sep } from "node:path"
import * as LockedFiles from "../../sqlite/LockedFiles.ts"
import * as PrivateFiles from "./PrivateFiles.ts"

export interface File {
  /** The real path. */
  readonly path: string
  readonly size: number
  /** Changes whenever the file does. */
  readonly version: string
}

/** This includes `..`, but not the `.well-known` at the top of a site (RFC 8615). */
const isHidden = (path: string): boolean =>
  path.split(sep).filter(Boolean).some((part, at) => part.startsWith(".") && (at > 0 || part !== ".well-known"))

/** Both paths must be real. */
const isInside = (root: string, path: string): boolean => {
  const inner = relative(root, path)
  return !isAbsolute(inner) && !isHidden(inner)
}

/** Returns null unless the untrusted `path` names a public file. */
export const find = async (directory: string, path: string): Promise<File | null> => {
  if (isHidden(normalize(path))) return null
  try {
    // The directory may itself be a link, which a deployment moves.
    const root = await realpath(directory)
    const real = await realpath(join(root, path))
    if (!isInside(root, real)) return null
    const info = await stat(real)
    if (!info.isFile() || LockedFiles.has(info)) return null
    return { path: real, size: info.size, version: `${info.ino} ${info.size} ${info.ctimeMs}` }
  } catch {
    return null
  }
}

const targetOf = (path: string): string | null => {
  try {
    return Fs.realpathSync(path)
  } catch {
    return null
  }
}

const holdsSecret = (path: string): boolean => {
  const start = PrivateFiles.startOf(path)
  return start !== null && PrivateFiles.isSecret(path, start)
}

/** Copies the public files, with links replaced by their targets. Returns the relative paths that were left out. */
export const copy = (directory: string, to: string): Record<"hidden" | "links" | "secrets", ReadonlyArray<string>> => {
  const root = Fs.realpathSync(directory)
  const skipped = { hidden: [] as Array<string>, links: [] as Array<string>, secrets: [] as Array<string> }
  const walk = (folder: string, ancestors: ReadonlyArray<string>): void => {
    Fs.mkdirSync(join(to, folder), { recursive: true })
    for (const path of Fs.readdirSync(join(root, folder)).sort().map((name) => join(folder, name))) {
      const real = targetOf(join(root, path))
      if (isHidden(path)) skipped.hidden.push(path)
      else if (real === null || !isInside(root, real) || ancestors.includes(real)) skipped.links.push(path)
      else if (Fs.statSync(real).isDirectory()) walk(path, [...ancestors, real])
      else if (holdsSecret(real)) skipped.secrets.push(path)
      else if (Fs.statSync(real).isFile()) Fs.copyFileSync(real, join(to, path))
    }
  }
  walk("", [root])
  return skipped
}
