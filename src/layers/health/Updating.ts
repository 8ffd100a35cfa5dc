/** Connects `core/sync/Update` to a node's game, journal and election. */
import { Effect, Option } from "effect"
import type { Wait } from "../../core/sync/Update.ts"
import { migratesFrom } from "../../games/Migrate.ts"
import { ClusterConfig } from "../../services/ClusterConfig.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import type { ElectionService } from "../../services/Election.ts"
import { Journal } from "../../services/Journal.ts"
import { NodeIdentity } from "../../services/NodeIdentity.ts"
import { errand } from "../../services/Organs.ts"
import { TabPresence } from "../../services/TabPresence.ts"
import * as OtherProtocols from "../sockets/OtherProtocols.ts"

const restartMs = 60_000
/** Dials repeat at least every two seconds on a LAN, and less often through a meeting server. */
const silentMs = { lan: 5_000, internet: 15_000 }
const reportEveryMs = 500

const never = (): null => null

/** Returns a function that names the nodes whose update this one waits for (see `Update.awaited`). */
export const awaited: Effect.Effect<() => ReadonlyArray<string> | null, never, NodeIdentity> = Effect.gen(function*() {
  const game = Option.getOrNull(yield* Effect.serviceOption(CurrentGame))
  const { before, rooms } = (yield* Journal).found
  const isUnplayed = rooms.every(({ migrated, seq }) => migrated?.seq === seq)
  if (game?.migrations === undefined || game.ordering !== "tick" || !(before || isUnplayed)) return never
  const { acceptedBefore, peerId } = yield* NodeIdentity
  const { nowMs, update } = yield* OtherProtocols.ofNode
  const config = Option.getOrNull(yield* Effect.serviceOption(ClusterConfig))
  const old = before ?? rooms
  // The last state before a crash may not show everybody who was there.
  const members = old.length > rooms.length ? acceptedBefore?.members ?? [] : []
  const company = new Map(members.map((id) => [id, id.slice(0, 8)]))
  for (const { awaySince, node, profile } of old.flatMap(({ seats }) => seats)) {
    if (awaySince === null) company.set(node, profile.name)
  }
  company.delete(peerId)
  const wait: Wait = {
    migratesFrom: (version) => migratesFrom(game, version),
    company: old.length === 0 ? null : company,
    silentMs: config?.isInternet === true ? silentMs.internet : silentMs.lan,
    // A tab waits for closed tabs until its player decides otherwise (see `core/tab/LastSeenPeers`).
    restartMs: (yield* TabPresence)() === null ? restartMs : 0
  }
  return () => update.awaited(wait, nowMs())
})

export const describe = (names: ReadonlyArray<string>): string => `${names.join(", ")} to restart with this version`

/** Logs the wait, and ends it when the node has a host. */
export const watch = Effect.fnUntraced(function*({ watch }: Pick<ElectionService, "watch">) {
  const [names, { update }] = [yield* awaited, yield* OtherProtocols.ofNode]
  yield* watch(({ role }) => Effect.sync(() => update.isOver ||= role !== "electing"))
  if (names === never) return
  const report = Effect.gen(function*() {
    for (let told: ReadonlyArray<string> = []; !update.isOver; yield* Effect.sleep(reportEveryMs)) {
      const now = names() ?? []
      const isNews = now.some((name) => !told.includes(name))
      told = now
      if (!isNews) continue
      yield* Effect.logWarning(
        `Waiting for ${describe(now)}, because the match may have gone on there. `
          + "A node that has stopped is awaited for a minute at most."
      )
    }
  })
  yield* errand("update report", report)
})
