/** What `serve`, `attach` and `runner` do around the start of a runner. */
import { Effect } from "effect"
import { readdir } from "node:fs/promises"
import { join } from "node:path"
import { expandHome } from "../../network/identity/UserPath.ts"
import { StartError } from "../StartChecks.ts"
import type * as DirectoryGames from "./DirectoryGames.ts"
import { peerFolders } from "./PeerFolders.ts"

export interface DataDirectory {
  readonly dataDir: string
  readonly game: string
  readonly cluster: string
}

/** Whether a node of a peer cluster has stored rooms in this data directory. */
const holdsPeerRooms = (dataDir: string): Effect.Effect<boolean, StartError> =>
  Effect.exists(peerFolders, (name) => {
    const folder = join(expandHome(dataDir), name)
    const hasEntries = () =>
      readdir(folder).then(
        (names) => names.length > 0,
        (error: NodeJS.ErrnoException) =>
          error.code === "ENOENT" || error.code === "ENOTDIR" ? false : Promise.reject(error)
      )
    return Effect.tryPromise({
      try: hasEntries,
      catch: (error) => new StartError({ detail: `Cannot read ${folder} (${(error as Error).message}).` })
    })
  })

/** Imported lazily, because most peers do not need it. */
const holdsStorage = Effect.fnUntraced(function*({ cluster, dataDir, game }: DataDirectory) {
  const { existsIn } = yield* Effect.promise(() => import("./EmbeddedStorage.ts"))
  return yield* existsIn(dataDir, game, cluster)
}, Effect.mapError(({ detail }) => new StartError({ detail })))

/**
 * The embedded storage would start empty beside a peer's rooms, and their players would lose them. If the directory holds
 * both, only a user who has asked for the embedded storage gets it.
 */
export const refusePeerRooms = Effect.fnUntraced(function*(place: DataDirectory, isAskedFor: boolean) {
  if (!(yield* holdsPeerRooms(place.dataDir))) return
  const holdsBoth = yield* holdsStorage(place)
  if (holdsBoth && isAskedFor) return
  const advice = holdsBoth ? "To open the embedded storage that is also there, add \"--storage embedded\"." : (
    "To move them, start that server with a backend token, and run \"hostless backup FILE --stop\". "
    + "Then start this one on a new data directory, and run \"hostless restore FILE\". "
    + "To keep the players' links working, set GAME_KEY to their key, which is \"key\" in the data directory's page.json."
  )
  return yield* new StartError({
    detail: [
      `${place.dataDir} holds the rooms of a peer cluster, which this server cannot open. Nothing was changed.`,
      "To keep them, run \"hostless serve\" with \"--election bully\" or the --election or --quorum that it had, and with \"--private\".",
      "Start the cluster's other servers with \"--private --join INVITATION\", or each will play alone.",
      advice
    ].join("\n  ")
  })
})

/** Likewise, a peer would start empty beside the embedded storage. `selectedBy` is the option that makes this server a peer, if any. */
export const refuseStoredRooms = Effect.fnUntraced(function*(place: DataDirectory, selectedBy: string | null) {
  if ((yield* holdsPeerRooms(place.dataDir)) || !(yield* holdsStorage(place))) return
  const cause = selectedBy === null
    ? "this game runs among peers by default. To continue its rooms, add --storage embedded"
    : `${selectedBy} selects a peer cluster. To continue its rooms, remove that option`
  return yield* new StartError({
    detail: `${place.dataDir} holds the embedded storage of ${place.game}, which a peer cannot open, and ${cause}. `
      + "For a peer cluster, choose another --data-dir."
  })
})

/** A peer makes the same check as a server with a storage. See `OtherGames`. */
export const refuseOtherGames = Effect.fnUntraced(
  function*(place: DirectoryGames.Options, newGame: string | undefined) {
    const { check } = yield* Effect.promise(() => import("./DirectoryGames.ts"))
    yield* check(place, newGame)
  },
  Effect.mapError(({ detail }) => new StartError({ detail }))
)
