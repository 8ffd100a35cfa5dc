/** Verifies each part of a replay with its own version of the game, and each migration between two parts. */
import { hashOf } from "../../core/journal/Recorded.ts"
import { read } from "../../core/journal/Records.ts"
import { entryAfter } from "../../core/journal/Segment.ts"
import { gameFor } from "../../core/replay/Changes.ts"
import type { Part } from "../../core/replay/Parts.ts"
import * as Replay from "../../core/replay/Replay.ts"
import * as Verify from "../../core/replay/Verify.ts"
import type { RoomState } from "../../core/Room.ts"
import { isSame, rulesOf } from "../../core/updates/RulesId.ts"
import type { AnyGame } from "../../games/Game.ts"
import { migrate, migratesFrom } from "../../games/Migrate.ts"

export interface Verdict {
  readonly version: number
  /** The part's first and last tick, or null if it has none that can be read. */
  readonly ticks: readonly [from: number, to: number] | null
  /** What the first state has been checked against: the opening of the room, the part before it, or nothing. */
  readonly start: "opening" | "migration" | "edit" | "unverified"
  /** The version that the first state was migrated from, if any. */
  readonly migratedFrom: number | null
  readonly flaw: Verify.Flaw | null
}

interface End {
  readonly version: number
  readonly state: RoomState
}

/** A part's first and last tick, or null if it has none. */
const ticksIn = (bytes: Uint8Array): readonly [from: number, to: number] | null => {
  const { records } = read(null, bytes)
  const first = records.find((record) => record._tag === "snapshot")
  const last = records.findLast((record) => record._tag === "segment")
  return first === undefined || last === undefined ? null : [first.state.clock, last.segment.clock]
}

const endOf = (game: AnyGame, { segments }: Replay.Replay): RoomState =>
  [...Replay.folded(game, segments.slice(segments.findLastIndex(({ from }) => from !== null)))].at(-1)!.state

const migrationFlaw = (game: AnyGame, { state, version }: End, first: RoomState): Verify.Flaw | null => {
  const next = version === game.version ? state : migratesFrom(game, version)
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

/** A room that was suspended for its migration has further entries between two parts, so only `isAdjacent` rules out a gap. */
const seamFlaw = (game: AnyGame, end: End, first: RoomState, isAdjacent: boolean): Verify.Flaw | null => {
  const flaw = migrationFlaw(game, end, first)
  return flaw === null || isAdjacent ? flaw : gapBefore(end, first)
}

const withAdvice = (game: AnyGame, { segments }: Replay.Replay, flaw: Verify.Flaw | null): Verify.Flaw | null => {
  if (flaw?.kind !== "rules") return flaw
  const { rules } = (segments.findLast(({ from }) => from !== null && from.clock < flaw.tick) ?? segments[0]!).from!
  const advice = "Other code of this version played there. Give that file too with --game, for export and for verify."
  return rules === undefined || isSame(rules, rulesOf(game)) ? flaw : { ...flaw, detail: `${flaw.detail} ${advice}` }
}

export const verifyAll = (
  games: ReadonlyArray<AnyGame>,
  parts: ReadonlyArray<Part>,
  options: Verify.Options
): ReadonlyArray<Verdict> => {
  let before: End | null = null
  return parts.map(({ bytes, header: { game: name, version }, rules }): Verdict => {
    const end = before
    before = null
    const game = gameFor(games.filter((one) => one.name === name), rules)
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
    const { migrated, seq } = first
    const isMigrated = migrated !== undefined && [seq, entryAfter(first)].includes(migrated.seq)
    const seam = end && seamFlaw(game, end, first, isMigrated && migrated.seq === end.state.seq)
    const follows = end !== null && seam?.kind !== "gap"
    const own = withAdvice(game, replay, Verify.verify(game, replay, options))
    if (own === null && parts.length > 1) before = { version, state: endOf(game, replay) }
    const start = !follows
      ? Verify.isOpening(first) ? "opening" : "unverified"
      : end.version === version
      ? "edit"
      : "migration"
    const migratedFrom = start === "migration" ? end!.version : isMigrated ? migrated.from : null
    const flaw = (follows || options.allowGaps !== true ? seam : null) ?? own
    return { version, ticks: [first.clock, replay.segments.at(-1)!.clock], start, migratedFrom, flaw }
  })
}
