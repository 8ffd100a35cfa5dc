/**
 * A `.hostless-replay` file: one room's history, with everything needed to verify it against the game's rules.
 * `docs/journal.md` describes the layout.
 */
import type { About, Desync, Trailer } from "../../../protocol/Journal.ts"
import { formerRulesAdvice, writerOf } from "../../../upgrade/FormerRules.ts"
import { isSame, rulesOf } from "../../host/RulesId.ts"
import type { AppliedEntry } from "../../replication/replica/CheckedStates.ts"
import { after, hashOf, printOf, type RecordedGame, withoutSecret, withoutSecrets } from "../../room/Recorded.ts"
import type { RoomState } from "../../room/Room.ts"
import { EventBatch } from "../../storage/journal/EventBatch.ts"
import { FrameWriter } from "../../storage/journal/Frames.ts"
import * as Records from "../../storage/journal/Records.ts"
import * as Segment from "../../storage/journal/Segment.ts"
import { partsIn, versionsOf } from "./Parts.ts"

export const extension = ".hostless-replay"

export interface Replay {
  /** One or more segments, in order. The first starts with a snapshot. */
  readonly segments: ReadonlyArray<Segment.Segment>
  /** Null if the file is damaged or truncated, in which case `segments` holds the part before the damage. */
  readonly trailer: Trailer | null
  readonly desync: Desync | null
}

/** The file is unusable. `detail` completes a sentence that begins with the file's name. */
export class NoReplay {
  readonly _tag = "NoReplay"
  constructor(readonly detail: string) {}
}

/** The rules that have played the replay: the game, or one of its `formerRules`. */
export const rulesFor = (game: RecordedGame, { segments }: Pick<Replay, "segments">): RecordedGame =>
  writerOf(game, segments[0]!.from!, game.version) ?? game

/** Applies and yields every event in order, restarting from each snapshot. */
export function* applied(given: RecordedGame, segments: ReadonlyArray<Segment.Segment>): Generator<AppliedEntry> {
  const game = rulesFor(given, { segments })
  let state = segments[0]!.from!
  for (const segment of segments) {
    state = segment.from ?? state
    for (const event of Segment.eventsOf(game, segment)) {
      const before = state
      state = after(game, before, event)
      yield { before, event, state }
    }
  }
}

/** The trailer of a replay that ends in this state. If the rules throw, there is no winner. */
export const trailerOf = (game: RecordedGame, state: RoomState): Trailer => {
  const end = { _tag: "trailer", seq: state.seq, hash: hashOf(state) } as const
  try {
    const { over, standings, ...named } = game.outcome(state.game)
    const { winner } = state.result ?? named
    return {
      ...end,
      outcome: { over, winner, standings: standings.map(({ gamesWon, score, seat }) => ({ seat, score, gamesWon })) }
    }
  } catch {
    return { ...end, outcome: { over: true, winner: null, standings: [] } }
  }
}

/**
 * Builds a replay from one or more journal segments. It applies all events to compute the outcome and a fingerprint of
 * each state, which takes a few seconds per hour of play.
 */
export const seal = (game: RecordedGame, segments: ReadonlyArray<Segment.Segment>): Replay => {
  let state = segments[0]!.from!
  const printed = segments.map((segment) => {
    const prints: Array<number> = []
    for (const step of applied(game, [{ ...segment, from: segment.from ?? state }])) {
      state = step.state
      if (segment.from !== null) prints.push(printOf(state))
    }
    return { ...segment, prints: Uint8Array.from(prints) }
  })
  return { segments: printed, trailer: trailerOf(game, state), desync: null }
}

/** Builds a replay from one or more consecutive events and the states that they produced. */
export const of = (game: RecordedGame, history: Iterable<AppliedEntry>): Replay => {
  const segments: Array<Segment.Segment> = []
  let stretch: EventBatch | undefined
  const prints: Array<number> = []
  const close = () => segments.push({ ...Segment.of(game, stretch!, true), prints: Uint8Array.from(prints.splice(0)) })
  for (const { before, event, state } of history) {
    if (stretch?.takes(1) === false) close()
    if (prints.length === 0) stretch = new EventBatch(before, false)
    stretch!.push(event, state)
    prints.push(printOf(state))
  }
  close()
  return { segments, trailer: trailerOf(game, stretch!.to), desync: null }
}

/** Builds a desync report from a node's history, up to the event at which its host's state was `theirs`. */
export const ofDesync = (game: RecordedGame, history: ReadonlyArray<AppliedEntry>, theirs: RoomState): Replay => {
  const { before, event, state } = history.at(-1)!
  const states = { before: withoutSecrets(before), ours: withoutSecrets(state), theirs: withoutSecrets(theirs) }
  return { ...of(game, history), desync: { _tag: "desync", event: withoutSecret(event), ...states } }
}

/** Collects a replay's metadata from its snapshots. */
export const aboutOf = ({ Input, State, tickRate }: RecordedGame, { segments }: Pick<Replay, "segments">): About => {
  const states = segments.flatMap(({ from }) => from ?? [])
  const { options, room, seed } = states[0]!
  const players = new Map(states.flatMap(({ seats }) => seats.map(({ profile }) => [profile.name, profile])))
  const reigns = new Map(states.flatMap(({ lineage }) => lineage.map((entry) => [entry.seq, entry])))
  const schemas = { State: String(State), Input: String(Input) }
  return {
    _tag: "about",
    room,
    seed,
    options,
    tickRate,
    schemas,
    players: [...players.values()],
    reigns: [...reigns.values()]
  }
}

/** Encodes a replay as a file. */
export const encode = (game: RecordedGame, replay: Replay): Uint8Array => {
  const { desync, segments, trailer } = replay
  const records = [
    Records.headerOf(game),
    aboutOf(game, replay),
    ...segments.flatMap(Records.ofSegment),
    desync,
    trailer
  ]
  return new FrameWriter().write(
    records.flatMap((record) => record ? Records.deflated(Records.frameOf(game, record)) : [])
  )
}

/** The name of the game in a replay file, or null if the bytes are not a replay. */
export const gameIn = (bytes: Uint8Array): string | null => Records.headerIn(bytes)?.game ?? null

/** Decodes as much of a file as is intact. Of a migrated match, it decodes the part of this version. Never throws. */
export const decode = (given: RecordedGame, file: Uint8Array): Replay | NoReplay => {
  const parts = partsIn(file)
  const own = parts.filter(({ header }) => header.version === given.version)
  const { bytes = file, first, header = null } = own.find(({ rules }) => isSame(rules, rulesOf(given))) ?? own[0] ??
    parts[0] ?? {}
  const writer = first === undefined ? given : writerOf(given, first, given.version)
  const game = writer ?? given
  if (parts.length > 1 && header!.game === game.name && header!.version !== game.version) {
    const versions = versionsOf(parts.map((part) => part.header.version))
    return new NoReplay(`was saved by ${versions} of ${game.name}, but this is version ${game.version}`)
  }
  const misfit = header === null ? "is not a peer's replay, or its header is damaged" : Records.misfitOf(game, header)
  if (misfit !== null) return new NoReplay(misfit)
  if (writer === null) return new NoReplay(`was saved by rules from define(). ${formerRulesAdvice(game.version)}`)
  const { ending, records } = Records.read(game, bytes)
  const segments = Segment.joined(Records.segmentsIn(records))
  if (segments.length === 0) return new NoReplay("is damaged or cut short before its first tick")
  const last = records.at(-1)!
  return {
    segments,
    trailer: ending === "whole" && last._tag === "trailer" ? last : null,
    desync: records.find((record) => record._tag === "desync") ?? null
  }
}
