/** Wakes the rooms of an archive whose time has come, on servers and on runners. Rooms that sleep on cost nothing here. */
import { Effect } from "effect"
import type { Retries } from "../../core/host/faults/Retries.ts"
import { mainRoom, type RoomId } from "../../protocol/Ids.ts"
import { duePerPage, type DueRoom } from "../../protocol/Registry.ts"
import type { RoomArchive } from "../../services/storage/RoomArchive.ts"

const pagesPerLook = 8
const lookWithinMs = 1_000
/** Rooms that fell due within this time do not wait behind a backlog, such as thousands of suspended rooms. */
const recentMs = 10_000

export interface Host {
  readonly nowMs: () => number
  readonly wallMs: () => number
  readonly ruleRunner: { readonly retries: Pick<Retries, "asleepUntilMs"> }
}

export interface Options {
  /** How early rooms wake. It must be less than `Sleep.restMs`. */
  readonly aheadMs: number
  /** Wakes those of the rooms that it can, in order. Returns false to get the same page again at the next look. */
  readonly wake: (rooms: ReadonlyArray<RoomId>) => Effect.Effect<boolean>
}

/** Returns one look at the archive. Run it periodically, one at a time. */
export const make = (
  archive: Pick<RoomArchive, "due">,
  { nowMs, ruleRunner, wallMs }: Host,
  { aheadMs, wake }: Options
): Effect.Effect<void> => {
  /** Where the last look stopped, so that rooms which cannot wake do not hide those behind them. */
  let cursor: DueRoom | null = null

  const pageAfter = (after: DueRoom | null) => archive.due({ untilMs: Math.floor(wallMs()) + aheadMs, after })

  const wakePage = (page: ReadonlyArray<DueRoom>, sinceMs: number): Effect.Effect<boolean> =>
    wake(
      page.filter(({ room, wakeAtMs }) => ruleRunner.retries.asleepUntilMs(room, wakeAtMs) <= wallMs())
        .sort((a, b) => Number(a.wakeAtMs < sinceMs) - Number(b.wakeAtMs < sinceMs)).map(({ room }) => room)
    )

  return Effect.gen(function*() {
    const sinceMs = Math.round(wallMs()) - recentMs
    const beganMs = nowMs()
    for (let pages = 0; pages < pagesPerLook && nowMs() - beganMs < lookWithinMs; pages++) {
      const page = yield* pageAfter(cursor)
      const next = page[duePerPage - 1] ?? null
      const isBacklog = pages === 0 && next !== null && next.wakeAtMs < sinceMs
      if (isBacklog) yield* wakePage(yield* pageAfter({ wakeAtMs: sinceMs, room: mainRoom }), sinceMs)
      if (!(yield* wakePage(page, sinceMs))) return
      cursor = next
      if (next === null) return
    }
  }).pipe(Effect.ignore)
}
