/** Finds a runner's own directory in `--data-dir`, which several games, clusters and runners may share. */
import { Effect, Hash } from "effect"
import { createHash, randomBytes } from "node:crypto"
import { existsSync } from "node:fs"
import * as Fs from "node:fs/promises"
import { isIP } from "node:net"
import { join } from "node:path"
import type { Place } from "../../services/Discovery.ts"
import { lastPlace, logOf } from "../cluster/voters/RunnerDirectory.ts"
import * as DirectoryLock from "../network/identity/DirectoryLock.ts"
import { expandHome } from "../network/identity/UserPath.ts"
import * as Networks from "../network/sockets/Networks.ts"
import { StartError } from "./StartChecks.ts"

export interface Wanted {
  readonly game: string
  readonly cluster: string
  readonly place: Place
  /** Another address of this machine at which the same runner may have run last. */
  readonly otherPlace?: Place | undefined
  readonly voters: ReadonlyArray<Place>
  /** Whether the user named the parent directory. The default one is shared by all of this user's runners. */
  readonly isChosen: boolean
  /** Whether `--recover` is given, which needs existing data. */
  readonly recovers: boolean
}

type Named = Pick<Wanted, "cluster" | "game" | "voters">

const digestOf = (texts: ReadonlyArray<string>): string =>
  createHash("sha256").update(JSON.stringify(texts)).digest("hex").slice(0, 16)

const prefixOf = ({ cluster, game }: Named): string => `runner-${digestOf([game, cluster])}-`

/** Where runners with this `--storage` list remember the voters that they saw last. */
export const seenFileOf = (parent: string, wanted: Wanted, list: ReadonlyArray<string>): string =>
  join(expandHome(parent), `${prefixOf(wanted)}seen-${digestOf(list.toSorted())}.json`)

const hashOf = (voters: ReadonlyArray<Place>): number =>
  Hash.string(voters.map(({ address, port }) => `${address} ${port}`).sort().join()) >>> 0

/** The limit of eCryptfs. Most file systems allow 255. */
const nameBytesMax = 143

/**
 * A new directory is named after the game, the cluster, the runner's first address and its first list of voters. If that
 * name is too long or taken, it is a hash of the game and the cluster with a random suffix.
 */
const newDirectory = (parent: string, wanted: Wanted): string => {
  const { cluster, game, place: { address, port }, voters } = wanted
  const name = encodeURIComponent([game, cluster, address, port, hashOf(voters)].join("-"))
  const isUsable = name.length <= nameBytesMax && !existsSync(join(parent, name))
  return join(parent, isUsable ? name : prefixOf(wanted) + randomBytes(4).toString("hex"))
}

const parseName = (name: string, { cluster, game, voters }: Named) => {
  const prefix = encodeURIComponent(`${game}-${cluster}-`)
  const [, text = "", port, hash] = /^([^-]+)-(\d+)-(\d+)$/.exec(name.slice(prefix.length)) ?? []
  const address = text.replaceAll("%3A", ":")
  if (!name.startsWith(prefix) || isIP(address) === 0) return null
  return { place: { address, port: Number(port) }, hasSameVoters: Number(hash) === hashOf(voters) }
}

interface Candidate {
  readonly dataDir: string
  readonly first: ReturnType<typeof parseName>
  readonly place: Place | null
  readonly writtenMs: number
}

/** The directories of this game and cluster, best first: by their list of voters, then by their last write. */
const candidatesIn = Effect.fnUntraced(function*(parent: string, wanted: Named) {
  const found: Array<Candidate> = []
  for (const name of yield* Effect.promise(() => Fs.readdir(parent).catch(() => []))) {
    const dataDir = join(parent, name)
    const first = parseName(name, wanted)
    if (first === null && !name.startsWith(prefixOf(wanted))) continue
    const mark = yield* Effect.promise(() => Fs.stat(join(logOf(dataDir), "raft.mark")).catch(() => null))
    const place = (yield* lastPlace(dataDir)) ?? first?.place ?? null
    if (mark !== null || place !== null) found.push({ dataDir, first, place, writtenMs: mark?.mtimeMs ?? 0 })
  }
  const rank = (one: Candidate) => Number(one.first?.hasSameVoters === true)
  return found.sort((a, b) => rank(b) - rank(a) || b.writtenMs - a.writtenMs)
})

/** The directory of this game and cluster that was written last, if any. */
export const latestIn = (parent: string, game: string, cluster: string): Effect.Effect<string | null> =>
  Effect.map(candidatesIn(expandHome(parent), { game, cluster, voters: [] }), ([last]) => last?.dataDir ?? null)

const isUnlocked = ({ dataDir }: { readonly dataDir: string }) =>
  Effect.match(Effect.scoped(DirectoryLock.acquire(logOf(dataDir))), {
    onSuccess: () => true,
    onFailure: ({ reason }) => reason !== "locked"
  })

const toUseIt = "move that directory into a --data-dir of its own."

const nothingToRecover = (parent: string, { cluster, game }: Wanted, other: Candidate | undefined) =>
  new StartError({
    detail: other === undefined
      ? `--recover found no data of game "${game}" and cluster "${cluster}" in ${parent}. `
        + "Give it the --data-dir, --game and --cluster of a voter."
      : `--recover found no data for this runner's address. To recover ${other.dataDir}, ${toUseIt}`
  })

/** A backup that was copied beside a runner's own data would otherwise be ignored silently. */
const warnOfOthers = (chosen: Candidate, all: ReadonlyArray<Candidate>) =>
  Effect.annotateLogs(
    Effect.logWarning(`--data-dir holds the data of several runners. To recover an unused one, ${toUseIt}`),
    { directory: chosen.dataDir, unused: all.filter((one) => one !== chosen).map(({ dataDir }) => dataDir).join(",") }
  )

/**
 * Prefers the directory that was last used at this address. Otherwise the runner has moved, and takes the only directory
 * in `--data-dir`, or one whose address has left this machine. Any other may belong to a runner that is restarting.
 */
export const find = Effect.fnUntraced(function*(given: string, wanted: Wanted) {
  const parent = expandHome(given)
  const all = yield* candidatesIn(parent, wanted)
  const use = Effect.fnUntraced(function*(chosen: Candidate) {
    if (wanted.recovers && all.length > 1) yield* warnOfOthers(chosen, all)
    return { dataDir: chosen.dataDir, formerPlace: chosen.first?.place }
  })
  const usedAt = (at: Place) => all.find(({ place }) => place?.address === at.address && place.port === at.port)
  const same = usedAt(wanted.place) ?? (wanted.otherPlace && usedAt(wanted.otherPlace))
  if (same !== undefined) return yield* use(same)

  const unused = yield* Effect.filter(all, isUnlocked)
  const isHere = ({ address }: Place) => Networks.isLoopback(address) || Networks.ownAddresses().includes(address)
  const moved = unused.find(({ place }) => (wanted.isChosen && all.length === 1) || place === null || !isHere(place))
  const annotate = ({ dataDir, place }: Candidate) =>
    Effect.annotateLogs({ directory: dataDir, last_address: place && Networks.withPort(place.address, place.port) })
  if (moved !== undefined) {
    yield* annotate(moved)(Effect.logWarning("This runner has a new address, and continues with its stored data."))
    return yield* use(moved)
  }
  // A new directory would have this address, and so hide the backup from the next attempt.
  if (wanted.recovers) return yield* nothingToRecover(parent, wanted, unused[0])
  if (unused[0] !== undefined) {
    yield* annotate(unused[0])(Effect.logWarning(
      "This runner starts without data. The data of a runner at another address of this machine was left untouched. "
        + `To use it here, ${toUseIt}`
    ))
  }
  return { dataDir: newDirectory(parent, wanted), formerPlace: undefined }
})
