/**
 * Finds the directories that voting runners up to 0.6.0 have left in a data directory, which several games, clusters and
 * runners may share. Each has its Raft log in `runners/`. This module reads no log, so it is cheap to load.
 */
import { Schema } from "effect"
import { createHash } from "node:crypto"
import * as Fs from "node:fs"
import { isIP } from "node:net"
import { basename, join } from "node:path"
import * as WholeFile from "../../layers/network/identity/WholeFile.ts"
import { IpAddress, Port } from "../../protocol/Discovery.ts"
import { Count } from "../../protocol/Ids.ts"
import { jsonReader } from "../../protocol/Reading.ts"
import type { Place } from "../../services/Discovery.ts"

export interface ClusterName {
  readonly game: string
  readonly cluster: string
}

export interface VoterDirectory {
  readonly path: string
  /** Where its runner listened last, if that is known. */
  readonly place: Place | null
  /** Null unless its conversion has been noted. */
  readonly convertedAtMs: number | null
}

const noteName = "converted.json"
const noteBytesMax = 4_096
const readNote = jsonReader(Schema.Struct({ atMs: Count }), noteBytesMax)
const readPlace = jsonReader(Schema.Struct({ address: IpAddress, port: Port }), noteBytesMax)

export const logIn = (path: string): string => join(path, "runners")

const isThere = (path: string): boolean => Fs.statSync(path, { throwIfNoEntry: false }) !== undefined

/** Both files are only hints, so a damaged one counts as missing. The log itself says whether it is converted. */
const hintIn = <A>(file: string, read: (bytes: Uint8Array) => A | null): A | null =>
  Fs.existsSync(file) ? read(Fs.readFileSync(file)) : null

/** The usual name has the game, the cluster, the runner's first address and a hash of its first list of voters. */
const placeInName = (name: string, { cluster, game }: ClusterName): Place | null => {
  const prefix = encodeURIComponent(`${game}-${cluster}-`)
  const [, text = "", port] = /^([^-]+)-(\d+)-\d+$/.exec(name.slice(prefix.length)) ?? []
  const address = text.replaceAll("%3A", ":")
  return name.startsWith(prefix) && isIP(address) !== 0 ? { address, port: Number(port) } : null
}

/** If that name was too long or taken, it is this prefix and a random suffix. */
const hashedPrefixOf = ({ cluster, game }: ClusterName): string =>
  `runner-${createHash("sha256").update(JSON.stringify([game, cluster])).digest("hex").slice(0, 16)}-`

/** The two names above, for any game and cluster. */
const generatedName = /(?:\.\d+|%3A[\da-f]*)-\d+-\d+$|^runner-[\da-f]{16}-/

/** Null if the directory has neither a log nor a note. */
const described = (path: string, first: Place | null): VoterDirectory | null => {
  const convertedAtMs = hintIn(join(path, noteName), readNote)?.atMs ?? null
  // Unlike `existsSync`, this throws if the directory may not be read.
  const hasLog = ["raft.mark", "raft.sqlite"].some((file) => isThere(join(logIn(path), file)))
  const place = hintIn(join(path, "runner.json"), readPlace) ?? first
  return hasLog || convertedAtMs !== null ? { path, place, convertedAtMs } : null
}

const named = (path: string, name: ClusterName): VoterDirectory | null => {
  const first = placeInName(basename(path), name)
  const isOurs = first !== null || basename(path).startsWith(hashedPrefixOf(name))
  return isOurs && Fs.statSync(path).isDirectory() ? described(path, first) : null
}

/**
 * The voters' directories of this game and cluster. That may be `dataDir` itself, because `ClusterNode.runnerLayer` took a
 * directory for one game alone. Throws the file system's errors.
 */
export const within = (dataDir: string, name: ClusterName): ReadonlyArray<VoterDirectory> => {
  if (!isThere(dataDir)) return []
  const itself = named(dataDir, name) ?? (generatedName.test(basename(dataDir)) ? null : described(dataDir, null))
  const inside = Fs.readdirSync(dataDir).sort().map((entry) => named(join(dataDir, entry), name))
  return [itself, ...inside].filter((one) => one !== null)
}

/** Call only once the log is marked, because the note allows the directory's deletion. */
export const noteConversion = (path: string, atMs: number): Promise<void> =>
  WholeFile.replace(path, noteName, JSON.stringify({ atMs }))

/** Deletes a converted directory. The note goes last, so that the next start completes a deletion that was cut short. */
export const remove = async (path: string): Promise<void> => {
  if (!Fs.existsSync(path)) return
  // A full disk cannot take the new note, and needs the deletion all the more.
  await noteConversion(path, 0).catch(() => {})
  await Fs.promises.rm(logIn(path), { recursive: true, force: true })
  await WholeFile.syncDirectory(path)
  for (const name of ["runner.json", noteName]) await Fs.promises.rm(join(path, name), { force: true })
  // It may be the data directory itself.
  if (Fs.readdirSync(path).length === 0) await Fs.promises.rmdir(path)
}
