/** Chooses where a node keeps its sleeping rooms: in `sleeping/<game>/` of its data directory, or else in memory. */
import { Effect, Layer } from "effect"
import { existsSync } from "node:fs"
import * as Fs from "node:fs/promises"
import { join } from "node:path"
import { keysOf } from "../../../protocol/Invitation.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { JournalError } from "../../../services/storage/Journal.ts"
import { expandHome } from "../../network/identity/UserPath.ts"
import * as WholeFile from "../../network/identity/WholeFile.ts"
import { diskAt } from "../journal/JournalFiles.ts"
import { MemoryDisk } from "../journal/JournalMemory.ts"
import * as Owner from "../journal/Owner.ts"
import { foreignTo } from "../journal/Recovery.ts"
import * as SleepDisk from "./SleepDisk.ts"

const withoutDisk = "This game has a lifetime, but without --data-dir its matches do not survive a restart, "
  + "and every room stays in memory."
const withTabs = "Rooms do not sleep in a cluster that browser tabs can join, because a tab cannot store them. "
  + "Seats and deadlines last as usual."

/** As with a journal, the rooms of another node or cluster are set aside until that one returns. */
const claim = Effect.fnUntraced(function*(place: string) {
  const { cluster, guest = false, invitation } = yield* ClusterConfig
  const own = { cluster, peerId: (yield* NodeIdentity).peerId, topic: invitation && keysOf(invitation).topic }
  const disk = yield* diskAt(place)
  const attempt = (run: () => Promise<unknown>) =>
    Effect.tryPromise({
      try: run,
      catch: (cause) =>
        new JournalError({ reason: "disk", detail: `${place} cannot be used (${(cause as Error).message})` })
    })
  const asideFor = (owner: Owner.Owner): string => `${place}.${Owner.tagOf(owner)}.aside`
  const stored = yield* Owner.read(disk)
  if (stored !== null && Owner.tagOf(stored) === Owner.tagOf(own)) return disk
  const foreign = stored && foreignTo(own, stored, guest)
  if (foreign !== null) {
    yield* attempt(() => Fs.rename(place, asideFor(stored!)))
    yield* Effect.logWarning(`${place} ${foreign.why}. It is kept as ${asideFor(stored!)}. ${foreign.remedy}`)
  }
  yield* attempt(async () => {
    if (!existsSync(place) && existsSync(asideFor(own))) await Fs.rename(asideFor(own), place)
    await Fs.mkdir(place, { recursive: true, mode: 0o700 })
    await WholeFile.replace(place, Owner.fileName, new TextDecoder().decode(Owner.encode(own)))
    for (const above of ["..", "../.."]) await WholeFile.syncDirectory(join(place, above))
  })
  return disk
})

export interface Options extends Pick<SleepDisk.Options, "keep"> {
  readonly dataDir: string | undefined
  /** Whether the node is a dedicated server, whose operator is warned if nothing is stored. */
  readonly isServer: boolean
}

export const layer = ({ dataDir, isServer, keep }: Options) =>
  Layer.scoped(
    SleepDisk.SleepDisk,
    Effect.gen(function*() {
      const [{ lifetime, name, ordering }, { isInternet = false }] = yield* Effect.all([CurrentGame, ClusterConfig])
      const place = dataDir === undefined ? null : join(expandHome(dataDir), "sleeping", name)
      // A version without a lifetime still wakes the rooms of an earlier one.
      if (lifetime === undefined && (ordering === "committed" || place === null || !existsSync(place))) return null
      if (isServer && (place === null || isInternet)) yield* Effect.logWarning(place === null ? withoutDisk : withTabs)
      const disk = place === null ? new MemoryDisk() : yield* claim(place)
      return yield* SleepDisk.open({ disk, keep, isStored: place !== null, staysAwake: isInternet })
    })
  )
