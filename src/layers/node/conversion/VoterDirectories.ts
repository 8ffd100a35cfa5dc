/**
 * Finds the directories that voting runners up to 0.6.0 have left in a data directory, which several games, clusters and
 * runners may share. Each has its Raft log in `runners/`. This module reads no log, so it is cheap to load.
 */
import { Schema } from "effect"
import { createHash } from "node:crypto"
import * as Fs from "node:fs"
import { isIP } from "node:net"
import { basename, join } from "node:path"
import { IpAddress, Port } from "../../../protocol/Discovery.ts"
import { Count } from "../../../protocol/Ids.ts"
import { jsonReader } from "../../../protocol/Reading.ts"
import type { Place } from "../../../services/Discovery.ts"
import * as WholeFile from "../../network/identity/WholeFile.ts"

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

/** Null unless the path is a voter's directory of this game and cluster. Throws the file system's errors. */
export const at = (path: string, name: ClusterName): VoterDirectory | null => {
  const first = placeInName(basename(path), name)
  if (first === null && !basename(path).startsWith(hashedPrefixOf(name))) return null
  if (!Fs.statSync(path).isDirectory()) return null
  const convertedAtMs = hintIn(join(path, noteName), readNote)?.atMs ?? null
  // Unlike `existsSync`, this throws if the directory may not be read.
  const hasLog = Fs.statSync(logIn(path), { throwIfNoEntry: false }) !== undefined
  const place = hintIn(join(path, "runner.json"), readPlace) ?? first
  return hasLog || convertedAtMs !== null ? { path, place, convertedAtMs } : null
}

/** Throws the file system's errors. */
export const within = (dataDir: string, name: ClusterName): ReadonlyArray<VoterDirectory> =>
  Fs.statSync(dataDir, { throwIfNoEntry: false }) === undefined
    ? []
    : Fs.readdirSync(dataDir).sort().flatMap((entry) => at(join(dataDir, entry), name) ?? [])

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
  await Fs.promises.rm(path, { recursive: true, force: true })
}
