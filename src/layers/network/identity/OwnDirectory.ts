/**
 * Directories for this user's private data: ids, votes and seat tokens. Another user with write access could replace
 * that data, and one who created the directory first, in a shared location, could read it.
 *
 * On Windows nothing is checked: a directory inherits the permissions of its parent.
 */
import * as Fs from "node:fs/promises"

/** The directory belongs to another user, or others can write to it. `message` says which. */
export class NotOwnError extends Error {}

/** The permission bits that give group and others any access. */
const anything = 0o077
/** Those that let them write. */
const writing = 0o022

/** The files that hostless stores. If a directory holds anything else, its owner may have shared it on purpose. */
const ours =
  /^(?:(?:identity|invitation|group|page|seat-[\da-f]+-\d+)\.json(?:\.[\da-f]+\.tmp)?|(?:lock|new|log)-[\da-f-]+|raft(?:\.(?:sqlite|mark)[\w.-]*)?|moderator|nodes|journal|election|desyncs)$/

/** What file managers and file systems create by themselves. */
const clutter = /^(?:\.DS_Store|\._.+|\.directory|Thumbs\.db|desktop\.ini|lost\+found)$/i

const isOurs = (uid: number): boolean => uid === process.getuid?.()

/**
 * Creates the directory and its parents for this user only. An existing directory that others can access is made
 * private if it belongs to this user and holds only files of hostless; otherwise a warning is returned. Returns null if
 * all is well, and throws `NotOwnError` if the directory is unsafe to use.
 */
export const make = async (directory: string): Promise<string | null> => {
  await Fs.mkdir(directory, { recursive: true, mode: 0o700 })
  if (process.getuid === undefined) return null
  // Check both the directory and, if the path is a symbolic link, the link.
  const { mode, uid } = await Fs.stat(directory)
  for (const owner of [uid, (await Fs.lstat(directory)).uid]) {
    if (!isOurs(owner) && owner !== 0) {
      throw new NotOwnError(`it belongs to another user (${owner}), who could change the stored data`)
    }
  }
  if ((mode & anything) === 0) return null
  const isAlone = isOurs(uid) && (await Fs.readdir(directory)).every((name) => ours.test(name) || clutter.test(name))
  if (isAlone) {
    await Fs.chmod(directory, 0o700)
    return null
  }
  if ((mode & 0o002) !== 0) throw new NotOwnError("all users of this machine can write to it")
  const what = (mode & writing) !== 0 ? "write to" : "read"
  return `Other users of this machine can ${what} ${directory}. Run "chmod 700" on it, or give this node a directory of its own.`
}

/**
 * Creates a directory in a shared location, such as the temporary directory. Throws `NotOwnError` unless the result is
 * a real directory, not a link, that belongs to this user and is closed to others.
 */
export const makeInShared = async (directory: string): Promise<void> => {
  await Fs.mkdir(directory, { recursive: true, mode: 0o700 })
  const found = await Fs.lstat(directory)
  if (process.getuid === undefined) return
  if (!found.isDirectory() || !isOurs(found.uid) || (found.mode & anything) !== 0) {
    throw new NotOwnError(`${directory} was created by another user, or others can access it: remove it`)
  }
}
