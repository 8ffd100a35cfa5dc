/** The first part of a run of the user's own game: searches for a failing rule, and saves the moves as a recording. */
import { Effect } from "effect"
import { Console } from "node:console"
import { mkdirSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { Writable } from "node:stream"
import { install, RuleTimeout } from "../../../core/host/faults/TimeLimit.ts"
import { recordedFailure } from "../../../core/host/recording/Failures.ts"
import * as TwinChecks from "../../../games/twin/TwinChecks.ts"
import * as RuleTimeouts from "../../../layers/hosting/process/RuleTimeouts.ts"
import { mainRoom } from "../../../protocol/Ids.ts"
import type { RecordedFailure } from "../../../protocol/Recording.ts"
import { recordingExtension, writeRecording } from "../../../protocol/RecordingFile.ts"
import { withGameFrame } from "../../../tools/simulation/GameFrame.ts"
import { findDeadEnd } from "../../../tools/simulation/moves/DeadEnds.ts"
import { isIdle, type Move } from "../../../tools/simulation/moves/Move.ts"
import { type Finding, Referee } from "../../../tools/simulation/moves/Referee.ts"
import { search } from "../../../tools/simulation/moves/Search.ts"
import { shrink } from "../../../tools/simulation/moves/Shrinking.ts"
import type { Settings } from "../../../tools/simulation/Settings.ts"
import { counted } from "../../cli/Figures.ts"
import type { Ran, SearchOptions } from "./Protocol.ts"

const usualMovesMax = 200_000
const shrinkMsMax = 15_000
const deadEndMsMax = 3_000
const loopLimitMs = 40

/** Counts CPU time, so that a busy machine finds as much as an idle one. */
const within = (ms: number): () => boolean => {
  const start = process.cpuUsage()
  return () => process.cpuUsage(start).user < 1_000 * ms
}

const sentenceOf = (move: Move): string => {
  switch (move._tag) {
    case "open":
      return `a room opens with ${counted(move.players, "player")}`
    case "action":
      return `${move.seat === null ? "a spectator" : `seat ${move.seat}`} sends ${JSON.stringify(move.action)}`
    case "tick":
      return move.inputs.map(({ input, seat }) => `seat ${seat} inputs ${JSON.stringify(input)}`).join(", and ")
    case "left":
    case "away":
    case "back":
    case "ready":
      return `seat ${move.seat} ${
        { left: "leaves", away: "disconnects", back: "returns", ready: "gets ready" }[move._tag]
      }`
    case "sleep":
      return `the room sleeps for ${move.ms / 1_000} s`
    case "answer":
      return `an effect ends with ${JSON.stringify(move.answer)}`
    default:
      return { join: "a player joins", start: "play starts", deadline: "the deadline passes" }[move._tag]
  }
}

const sentencesOf = (moves: ReadonlyArray<Move>): ReadonlyArray<string> =>
  moves.flatMap((move, at) => {
    if (!isIdle(move)) return [sentenceOf(move)]
    if (isIdle(moves[at + 1])) return []
    const ticks = at - moves.slice(0, at).findLastIndex((one) => !isIdle(one))
    return [ticks === 1 ? "1 tick passes" : `${ticks} ticks pass`]
  })

/** What a host would do about the failure. */
const resultOf = ({ event, thrown }: Finding): RecordedFailure["result"] => {
  if (thrown instanceof RuleTimeout) return "suspended"
  return event === null ? "ignored" : ["opened", "seated", "actions"].includes(event._tag) ? "refused" : "suspended"
}

/** Runs the rules under a node's time limit, and drops their logs, which would run to thousands of lines. */
const contained = <A>(run: () => A): A => {
  const original = globalThis.console
  globalThis.console = new Console(new Writable({ write: (_chunk, _encoding, done) => done() }))
  try {
    return Effect.runSync(Effect.provide(Effect.sync(run), RuleTimeouts.layer))
  } finally {
    globalThis.console = original
  }
}

/** Every try that loops uses up its time limit, so only the result gets the usual one. */
const shrunk = (referee: Referee, first: Finding): Finding | null => {
  const run = () => shrink(referee, first, within(shrinkMsMax))
  if (!(first.thrown instanceof RuleTimeout)) return contained(run)
  const uninstall = install(RuleTimeouts.make(loopLimitMs))
  const { moves } = contained(run) ?? first
  uninstall()
  return contained(() => referee.replay(moves)) ?? first
}

/** Shrinks a failure, and saves its recording. */
const reported = (
  referee: Referee,
  first: Finding,
  { directory, note, seed, tried }: { directory: string; note: (text: string) => void; seed: bigint; tried: number }
): Ran["finding"] => {
  const { game } = referee
  const finding = shrunk(referee, first)
  const failure = recordedFailure({ ...finding ?? first, result: resultOf(finding ?? first) })
  const detail = failure.rule === "invariant" ?
    `invariant failed: ${failure.message.replace(/^Error: /, "")}`
    : withGameFrame(`${failure.rule} threw ${failure.message}`, failure.stack)
  if (finding === null) {
    // The simulation of the cluster names the rule that is not pure.
    note(`seed ${seed}: a rule is not pure, because the same moves do not fail again: ${detail}`)
    return null
  }
  const { events, state } = finding
  const atMs = state?.time?.elapsedMs ?? 1_000 * (state?.clock ?? 0) / game.tickRate
  const about = { game: game.name, version: game.version, room: mainRoom, atMs: referee.openedAtMs + Math.round(atMs) }
  const [opening, ...moves] = sentencesOf(finding.moves)
  const found = {
    promise: "rules",
    detail,
    atMs,
    shrunk: { opening: opening!, moves, tried, recording: null }
  } as const
  const recording = join(directory, `${game.name}-${seed}${recordingExtension}`)
  try {
    mkdirSync(directory, { recursive: true })
    writeFileSync(recording, writeRecording({ ...about, from: null, events, failure }))
    return { ...found, shrunk: { ...found.shrunk, recording } }
  } catch (error) {
    return { ...found, detail: `${detail}\n  Cannot save the recording: ${(error as Error).message}` }
  }
}

export const run = (
  { durationMs, game, room, seed }: Settings,
  { directory, movesMax }: SearchOptions,
  note: (text: string) => void
): Pick<Ran, "finding" | "survey"> => {
  const warnings: Array<string> = []
  const referee = new Referee(TwinChecks.checking(game, (warning) => warnings.push(warning)), Date.now())
  const hasTime = within(movesMax === null ? Math.max(2_000, durationMs / 10) : Infinity)
  const options = {
    seed: Number(BigInt.asUintN(32, seed)),
    movesMax: movesMax ?? usualMovesMax,
    room,
    hasTime
  }
  const { finding, survey, tried } = contained(() => search(referee, options))
  if (finding !== null) return { finding: reported(referee, finding, { directory, note, seed, tried }) }
  note(`seed ${seed}: no rule failed in ${counted(tried, "generated move")}`)
  const deadEnd = contained(() => findDeadEnd(referee, survey, within(deadEndMsMax)))
  contained(() => survey.retryRefused(referee))
  return { finding: null, survey: { moves: survey.counts, deadEnd: deadEnd && sentencesOf(deadEnd), warnings } }
}
