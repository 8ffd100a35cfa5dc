/** Verifies each part of a replay with its own version of the game, and each migration between two parts. */
import { Schema } from "effect"
import { hashOf, type RecordedGame } from "../../core/journal/Recorded.ts"
import { read } from "../../core/journal/Records.ts"
import type { Part } from "../../core/replay/Parts.ts"
import * as Replay from "../../core/replay/Replay.ts"
import * as Verify from "../../core/replay/Verify.ts"
import type { RoomState } from "../../core/Room.ts"
import type { AnyGame } from "../../games/Game.ts"
import { migrate, migratesFrom } from "../../games/Migrate.ts"

export interface Verdict {
  readonly version: number
  /** The part's first and last tick, or null if it has none that can be read. */
  readonly ticks: readonly [from: number, to: number] | null
  /** What the first state has been checked against: the opening of the room, the part before, or nothing. */
  readonly start: "opening" | "migration" | "unverified"
  /** The version that the first state was migrated from, if any. */
  readonly migratedFrom: number | null
  readonly flaw: Verify.Flaw | null
}

interface End {
  readonly version: number
  readonly state: RoomState
}

/** A part's first and last tick, or null if it has none. Reading segments needs only a schema for their states. */
const ticksIn = (bytes: Uint8Array): readonly [from: number, to: number] | null => {
  const { records } = read({ State: Schema.Unknown as RecordedGame["State"] } as RecordedGame, bytes, "segments")
  const first = records.find((record) => record._tag === "snapshot")
  const last = records.findLast((record) => record._tag === "segment")
  return first === undefined || last === undefined ? null : [first.state.clock, last.segment.clock]
}

const endOf = (game: AnyGame, { segments }: Replay.Replay): RoomState =>
  [...Replay.folded(game, segments.slice(segments.findLastIndex(({ from }) => from !== null)))].at(-1)!.state

const migrationFlaw = (game: AnyGame, { state, version }: End, first: RoomState): Verify.Flaw | null => {
  const next = migratesFrom(game, version)
    ? migrate(game, version, state)
    : `Version ${game.version} has no migration from version ${version}.`
  if (typeof next !== "string" && hashOf(next) === hashOf(first)) return null
  const detail = typeof next === "string"
    ? next
    : `At tick ${first.clock} the migration from version ${version} produces a different state from the recorded one.`
  return { kind: "rules", tick: first.clock, detail }
}

const gapBefore = ({ state, version }: End, { clock }: RoomState): Verify.Flaw => ({
  kind: "gap",
  tick: state.clock + 1,
  detail: `Tick ${clock} does not follow from tick ${state.clock} of version ${version}: the node missed events.`
})

export const verifyAll = (
  games: ReadonlyArray<AnyGame>,
  parts: ReadonlyArray<Part>,
  options: Verify.Options
): ReadonlyArray<Verdict> => {
  let before: End | null = null
  return parts.map(({ bytes, header: { game: name, version } }): Verdict => {
    const end = before
    before = null
    const game = games.find((one) => one.name === name && one.version === version)
    const replay = game === undefined ? null : Replay.decode(game, bytes)
    if (game === undefined || replay === null || replay instanceof Replay.NoReplay) {
      const ticks = ticksIn(bytes)
      const detail = replay instanceof Replay.NoReplay
        ? `The part ${replay.detail}.`
        : `Not verified. Add --game with the file of version ${version}.`
      const flaw: Verify.Flaw = { kind: "unreadable", tick: ticks?.[0] ?? 0, detail }
      return { version, ticks, start: "unverified", migratedFrom: null, flaw }
    }
    const first = replay.segments[0]!.from!
    const migratedFrom = first.migrated?.seq === first.seq ? first.migrated.from : null
    const follows = end !== null && migratedFrom === end.version && first.seq === end.state.seq
    const seam = follows
      ? migrationFlaw(game, end, first)
      : end && options.allowGaps !== true
      ? gapBefore(end, first)
      : null
    const own = Verify.verify(game, replay, options)
    if (own === null && parts.length > 1) before = { version, state: endOf(game, replay) }
    const start = follows ? "migration" : Verify.isOpening(first) ? "opening" : "unverified"
    return { version, ticks: [first.clock, replay.segments.at(-1)!.clock], start, migratedFrom, flaw: seam ?? own }
  })
}
