/**
 * A storage remembers whether its servers have had `guests` and `onAuth`. A server that has lost one, as after a start without
 * its server file, would admit strangers and save no results. So it refuses to start until the operator confirms the change.
 */
import { Effect, Layer } from "effect"
import { sql } from "../../../core/storage/Sql.ts"
import type { Registry } from "../../../protocol/Registry.ts"
import { type SignIn, signIns } from "../../../protocol/Stores.ts"
import { ownSignIns } from "../../../services/clients/Players.ts"
import {
  ClusterStorage,
  type ClusterStorageError,
  type ClusterStorageService,
  type StorageSnapshot
} from "../../../services/cluster/ClusterStorage.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { background } from "../../../services/node/Supervisor.ts"
import { KnownRegistry } from "../placement/KnownRegistry.ts"
import { OwnLink } from "../placement/OwnLink.ts"
import { isReserved, lastRecord } from "../rooms/RoomJournal.ts"
import { refused } from "../storage/StoredForms.ts"

type Found = Effect.fn.Return<ReadonlyArray<SignIn>, ClusterStorageError>

const pagesSampled = 4
const guestId = /^guest:[0-9a-f]{32}$/

const inRooms = Effect.fnUntraced(function*(snapshot: StorageSnapshot): Found {
  const found = new Set<SignIn>()
  let after = ""
  for (let left = pagesSampled; left > 0; left--) {
    const journals = yield* snapshot.journals(after)
    if (journals.length === 0) break
    after = journals.at(-1)!.room
    for (const { room, rows } of journals) {
      const state = isReserved(room) || typeof rows === "string" ? "" : lastRecord(rows)
      const accounts = typeof state === "string" ? [] : state.seats.flatMap(({ account }) => account ?? [])
      for (const { id } of accounts) found.add(guestId.test(id) ? "guests" : "onAuth")
    }
  }
  return [...found]
})

/** A backend may have created a player who has never signed in, which only shows that there was a server file. */
const inPlayers = Effect.fnUntraced(function*({ players }: StorageSnapshot, cluster: string, hasNone: boolean): Found {
  if (players === null) return []
  const isGuest = sql`account LIKE 'guest:%' AND length(account) = 38`
  const conditions = {
    guests: isGuest,
    onAuth: hasNone
      ? sql`NOT (${isGuest})`
      : sql`NOT (${isGuest}) AND (name <> 'Player' OR mu IS NOT NULL OR guest IS NOT NULL)`
  }
  return yield* Effect.filter(signIns, (one) =>
    Effect.map(
      players.read(sql`SELECT 1 FROM hostless_players WHERE cluster = ${cluster} AND ${conditions[one]} LIMIT 1`),
      (rows) => rows.length > 0
    ))
})

const refusal = (game: string, lacking: ReadonlyArray<SignIn>, server: string): ClusterStorageError =>
  refused([
    `The storage of "${game}" has been served with ${lacking.join(" and ")}, which this ${server} lacks. ` +
    "Its players would lose their data and seats, and strangers might get in. Nothing was changed.",
    "Give it the server file again, with --server.",
    `If the change is intended, start ${server === "gateway" ? "a runner" : "it"} once with --without ${lacking}.`
  ].join("\n  "))

/** Nothing joins the cluster until the check has passed. A runner that starts also ends the stop of an earlier backup. */
export const guard = (without: ReadonlyArray<SignIn> = []) =>
  Layer.effect(
    ClusterStorage,
    Effect.gen(function*() {
      const storage = yield* ClusterStorage
      const game = (yield* CurrentGame).name
      const cluster = `${game}/${(yield* ClusterConfig).cluster}`
      const has = yield* ownSignIns

      /** Earlier releases have not recorded them, so their data has to tell. */
      const earlierIn = Effect.fnUntraced(function*({ signIns: recorded, version }: Registry) {
        if (recorded !== undefined || version === 0 || has.length === signIns.length) return recorded ?? []
        const snapshot = yield* storage.snapshot
        return [...yield* inPlayers(snapshot, cluster, has.length === 0), ...yield* inRooms(snapshot)]
      }, Effect.scoped)

      let isChecked = false
      const check = Effect.gen(function*() {
        const earlier = yield* earlierIn(yield* storage.registry)
        const lacking = signIns.filter((one) => earlier.includes(one) && !has.includes(one) && !without.includes(one))
        if (lacking.length > 0) return yield* refusal(game, lacking, "server")
        isChecked = true
      })
      yield* Effect.catchIf(check, ({ reason }) => reason === "away", () => Effect.void)

      let hasJoined = false
      return {
        ...storage,
        commit: (command) =>
          command._tag !== "join" ? storage.commit(command) : Effect.gen(function*() {
            if (!isChecked) yield* check
            if (!hasJoined) yield* storage.players?.fence(0) ?? Effect.void
            const registry = yield* storage.commit({ ...command, signIns: { has, drops: without } })
            hasJoined ||= registry.members.some(({ process }) => process === command.applicant.process)
            return registry
          })
      } satisfies ClusterStorageService
    })
  )

/** A gateway has no storage, so it checks the first registry that a runner sends it. One beside a runner shares its hooks. */
export const gatewayGuard = Layer.scopedDiscard(Effect.gen(function*() {
  if ((yield* OwnLink) !== null) return
  const known = yield* KnownRegistry
  const game = (yield* CurrentGame).name
  const has = yield* ownSignIns
  const isKnown = Effect.unsafeMakeLatch(known.now.version > 0)
  known.watch(() => isKnown.unsafeOpen())
  yield* background(
    "sign-in check",
    isKnown.whenOpen(Effect.suspend(() => {
      const lacking = (known.now.signIns ?? []).filter((one) => !has.includes(one))
      return lacking.length === 0 ? Effect.void : Effect.die(refusal(game, lacking, "gateway"))
    }))
  )
}))
