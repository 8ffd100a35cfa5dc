/**
 * Directories for what is this user's alone: ids, promises, seats. Whoever else could write there could swap all of that, and
 * whoever could make the directory first, in one that all users share, could read along.
 *
 * Windows has other rights than these: there a directory has those of the one that it is in.
 */
import * as Fs from "node:fs/promises"

/** It is another user's, or others may write there. `message` says which, and what to do. */
export class NotOwnError extends Error {}

/** The rights of others: to do anything, and to write. */
const [anything, writing] = [0o077, 0o022]

/** What this program keeps. Where there is anything else, a person may have meant others to see it. */
const ours =
  /^(?:(?:identity|group|seat-[\da-f]+-\d+)\.json(?:\.[\da-f]+\.tmp)?|(?:lock|new|log)-[\da-f-]+|raft(?:\.(?:sqlite|mark)[\w.-]*)?|moderator|nodes|journal|election|desyncs)$/

const isOurs = (uid: number): boolean => uid === process.getuid?.()

/**
 * Makes the directory, with those that it is in, for this user only. One that was there before and others may look into is
 * closed to them, if it is this user's and has nothing in it but what this program keeps. Otherwise: what to tell people, or
 * null. NotOwnError where it is not to be used.
 */
export const make = async (directory: string): Promise<string | null> => {
  await Fs.mkdir(directory, { recursive: true, mode: 0o700 })
  if (process.getuid === undefined) return null
  // The directory itself, and the link that leads to it, if it is one.
  const { mode, uid } = await Fs.stat(directory)
  for (const owner of [uid, (await Fs.lstat(directory)).uid]) {
    if (!isOurs(owner) && owner !== 0) {
      throw new NotOwnError(`it belongs to another user (${owner}), who could change what is kept there`)
    }
  }
  if ((mode & anything) === 0) return null
  const isAlone = isOurs(uid) && (await Fs.readdir(directory)).every((name) => ours.test(name))
  if (isAlone) {
    await Fs.chmod(directory, 0o700)
    return null
  }
  if ((mode & 0o002) !== 0) throw new NotOwnError("all users of this machine may write there")
  const what = (mode & writing) !== 0 ? "write to" : "look into"
  return `Other users of this machine may ${what} ${directory}. "chmod 700" ends that; or name a directory for this node alone.`
}

/**
 * Makes a directory in one that all users share, such as that for temporary files: it, and no link, has to be this user's, and
 * closed to others. NotOwnError otherwise.
 */
export const makeInShared = async (directory: string): Promise<void> => {
  await Fs.mkdir(directory, { recursive: true, mode: 0o700 })
  const found = await Fs.lstat(directory)
  if (process.getuid === undefined) return
  if (!found.isDirectory() || !isOurs(found.uid) || (found.mode & anything) !== 0) {
    throw new NotOwnError(`${directory} was put there by somebody else, or others may look into it: have it removed`)
  }
}
