/** Takes a light client's checkpoint into the journal from which its engine starts. */
import { Effect } from "effect"
import { mayRun, rulesOf } from "../../core/host/RulesId.ts"
import { headOf } from "../../core/replication/RoomStore.ts"
import { wear, wornMax } from "../../core/room/Wear.ts"
import { type Contents, decodeContents } from "../../core/tab/checkpoints/Contents.ts"
import { inherit } from "../../core/tab/checkpoints/Inheritance.ts"
import { load } from "../../games/Load.ts"
import type { Checkpoint } from "../../protocol/Checkpoint.ts"
import { mainRoom } from "../../protocol/Ids.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { IdentityError, NodeIdentity } from "../../services/network/NodeIdentity.ts"
import type { JournalService } from "../../services/storage/Journal.ts"
import { upgradeRoom } from "../../upgrade/Room.ts"
import { undoneMessage } from "../hosting/UndonePlay.ts"
import { Company } from "./Company.ts"
import { Directory } from "./Directory.ts"
import { checkFormat, damagedMessage, StoredCheckpoint } from "./StoredCheckpoint.ts"

/** A checkpoint is at most this much play behind the replicas, unless the state has megabytes. */
const checkpointLagMs = 60_000

/** Null if the checkpoint is unreadable. A room that these rules cannot load is blocked. */
const open = Effect.fnUntraced(function*(checkpoint: Checkpoint) {
  yield* checkFormat(checkpoint)
  const game = yield* CurrentGame
  const contents = decodeContents(checkpoint.body)
  if (contents === null || contents.rooms.some((state) => wear(state) > wornMax)) return null
  const rules = rulesOf(game)
  const rooms = new Set(contents.rooms.map((state) => upgradeRoom(state, game, null)))
  const blocked = [...contents.blocked]
  for (const state of rooms) {
    const loaded = mayRun(rules, state) ? load(game, state) : null
    if (loaded?._tag !== "blocked") continue
    yield* Effect.logWarning(`Room "${state.room}" cannot be continued from this tab's copy: ${loaded.reason}`)
    rooms.delete(state)
    blocked.push(headOf(state))
  }
  // A new room would stand in for a blocked main room.
  return blocked.some(({ room }) => room === mainRoom) ? null : { ends: contents.ends, rooms: [...rooms], blocked }
})

const takeIn = Effect.fnUntraced(function*(journal: JournalService, contents: Contents) {
  const own: Contents = { blocked: [], ...journal.found }
  const { blocked, ends, rooms, undone } = inherit(own, contents)
  for (const state of own.rooms) {
    const { room } = state
    const next = rooms.find((one) => one.room === state.room)
    if (next === undefined) journal.release(room)
    else if (undone.includes(state)) {
      const replay = journal.keepUndone(room, next.seed)
      yield* Effect.annotateLogs(Effect.logWarning(undoneMessage), { room, replay })
    }
  }
  for (const end of ends) if (!own.ends.includes(end)) journal.conclude(end)
  for (const state of rooms) if (!own.rooms.includes(state)) journal.append(state, null)
  for (const head of contents.blocked) yield* journal.keepBlocked(head.room, () => head)
  return { rooms, ends, blocked }
})

/**
 * Accepts the checkpoint's reign, so run it before the engine reads the tab's identity. Returns the function that
 * completes the journal. A tab whose checkpoint is damaged can start only under a host.
 */
export const prepare = Effect.gen(function*() {
  const [stored, company, directory] = yield* Effect.all([StoredCheckpoint, Company, Directory])
  const held = stored.get()
  const checkpoint = held === "damaged" ? null : held
  const contents = checkpoint && (yield* open(checkpoint))
  if (checkpoint !== null && contents === null) stored.reject()
  if (stored.get() === "damaged" && directory.host() === null) {
    return yield* new IdentityError({ reason: "corrupt", detail: damagedMessage })
  }
  if (checkpoint !== null) yield* (yield* NodeIdentity).accept(checkpoint.reign)

  return Effect.fnUntraced(function*(journal: JournalService): Effect.fn.Return<JournalService> {
    const found = {
      ...journal.found,
      isCurrent: company.lastSeen.away === null,
      abandonedMs: company.hadLightClients() ? checkpointLagMs : 0
    }
    if (checkpoint === null || contents === null) return { ...journal, found }
    const inherited = yield* takeIn(journal, contents)
    yield* journal.onceKept(Effect.sync(() => stored.supersede(checkpoint.position)))
    return { ...journal, found: { ...found, ...inherited } }
  })
})
