/** Keeps the leaderboards by today's rules, in the background. `core/host/players/Ranking` decides which server may. */
import { Clock, Effect } from "effect"
import { playStopped } from "../../../core/host/backend/PlayStop.ts"
import { attempt, Failed } from "../../../core/host/faults/TimeLimit.ts"
import { lookEveryMs, scoringOf, stepOf } from "../../../core/host/players/Ranking.ts"
import { boardsOf, scoresOf } from "../../../core/host/players/Settling.ts"
import type { PlayerRules } from "../../../core/room/Rules.ts"
import { type Ranking, rankingIn, textOf } from "../../../protocol/Ranking.ts"
import type { ClusterStorageError } from "../../../services/cluster/ClusterStorage.ts"
import { progressOf, randomId } from "./PlayerRows.ts"
import type { PlayerTables } from "./PlayerTables.ts"
import { type Page, type Ranked, RankingTables, type Rescored } from "./RankingTables.ts"

type Stored<A> = Effect.Effect<A, ClusterStorageError>

/** The embedded storage has one thread, so a room's move may have to wait for one page. */
const playersPerPage = 100
const pauseMs = 2

const isSame = ({ scores: stored }: Ranked, { scores }: Rescored): boolean =>
  scores !== null && scores.length === stored.length &&
  scores.every(([board, score]) => stored.some((one) => one[0] === board && one[1] === score))

class Ranker {
  private readonly tables: RankingTables
  /** The stored state as this server has last seen it, and since when. */
  private text: string | null = null
  private sinceMs = 0
  private isStarting = true

  constructor(tables: PlayerTables, private readonly rules: PlayerRules, private readonly version: number) {
    this.tables = new RankingTables(tables)
  }

  readonly look: Stored<void> = Effect.gen(this, function*() {
    const text = yield* this.tables.state()
    const nowMs = yield* Clock.currentTimeMillis
    if (text !== this.text) this.sinceMs = nowMs
    this.text = text
    const { isStarting, version } = this
    const scoring = scoringOf(this.rules)
    const stored = rankingIn(text)
    const step = stepOf(stored, { scoring, version, isStarting, unchangedMs: nowMs - this.sinceMs })
    const isOutdated = step === "rank" && isStarting && (yield* this.hasWrongEntries(stored!))
    const begins = step === "begin" || isOutdated
    const fresh = { scoring, version, after: "", isChallenged: false, revision: "" }
    if (begins && !(yield* this.store(fresh))) return
    this.isStarting = false
    if (step === "challenge") yield* this.store({ ...stored!, isChallenged: true })
    if (step === "challenge" || step === "wait") return
    const own = begins ? fresh : { ...stored!, version: Math.max(version, stored!.version), isChallenged: false }
    const isNews = !begins && (stored!.isChallenged || own.version !== stored!.version)
    if (isNews && !(yield* this.store(own))) return
    if (own.after !== null && !(yield* this.rankAll(own, own.after))) return
    const ended = { ...own, after: null }
    // A deploy may have changed `Saved`, which the id of the rules does not cover.
    if (isStarting && !begins) yield* this.rankNoted(ended, "skipped")
    yield* this.rankNoted(ended, "stale")
  })

  /** Notices a changed function that the id of the rules has missed, if it affects the leaders or a sample of those ranked. */
  private hasWrongEntries({ after }: Ranking): Stored<boolean> {
    const samples = [
      this.tables.after("", playersPerPage),
      ...boardsOf(this.rules).map((board) => this.tables.top(board, playersPerPage))
    ]
    return Effect.exists(samples, (sample) =>
      sample.pipe(
        Effect.flatMap(({ players }) =>
          this.changedAmong(players.filter(({ row }) => after === null || row.player <= after))
        ),
        Effect.map((changed) => changed.some(({ scores }) => scores !== null))
      ))
  }

  /** Returns false if another server has come in between, which then carries on. */
  private rankAll(ranking: Ranking, from: string): Stored<boolean> {
    return Effect.gen(this, function*() {
      let isAny = false
      for (let after: string | null = from; after !== null;) {
        const { last, players }: Page = yield* this.tables.after(after, playersPerPage)
        if (!(yield* this.store({ ...ranking, after: last }, yield* this.changedAmong(players)))) return false
        isAny ||= players.length > 0
        after = last
        if (after !== null) yield* Effect.sleep(pauseMs)
      }
      if (!isAny) return true
      const skipped = yield* this.tables.skipped()
      const log = skipped === 0 ? Effect.logInfo : Effect.logWarning
      yield* Effect.annotateLogs(log("leaderboards rebuilt"), { skipped })
      return true
    })
  }

  private rankNoted(ranking: Ranking, kind: "skipped" | "stale", after = ""): Stored<void> {
    return Effect.gen(this, function*() {
      const { last, players } = yield* this.tables.noted(kind, after, playersPerPage)
      if (last === null) return
      if (!(yield* this.store(ranking, yield* Effect.forEach(players, (one) => this.rescored(one))))) return
      yield* Effect.delay(this.rankNoted(ranking, kind, last), pauseMs)
    })
  }

  private changedAmong(players: ReadonlyArray<Ranked>): Effect.Effect<ReadonlyArray<Rescored>> {
    return Effect.map(
      Effect.forEach(players, (one) => this.rescored(one)),
      (all) => all.filter((one, at) => !isSame(players[at]!, one))
    )
  }

  /** A failure may have used up the rules' time limit, so the rooms get their turn after each. */
  private rescored({ row }: Ranked): Effect.Effect<Rescored> {
    const scores = row.successor === null ? attempt(() => [...scoresOf(this.rules, progressOf(row))]) : []
    return scores instanceof Failed
      ? Effect.as(Effect.sleep(1), { row, scores: null })
      : Effect.succeed({ row, scores })
  }

  private store(ranking: Ranking, players?: ReadonlyArray<Rescored>): Stored<boolean> {
    const to = textOf({ ...ranking, revision: randomId() })
    return Effect.tap(
      this.tables.write({ from: this.text, to }, players),
      (isStored) =>
        Effect.map(Clock.currentTimeMillis, (nowMs) => {
          this.sinceMs = nowMs
          if (isStored) this.text = to
        })
    )
  }
}

/** Never ends. */
export const run = (tables: PlayerTables, rules: PlayerRules, version: number): Effect.Effect<never> => {
  let hasFailed = false
  const report = ({ detail }: ClusterStorageError): Effect.Effect<void> => {
    if (hasFailed || detail.includes(playStopped)) return Effect.void
    hasFailed = true
    return Effect.annotateLogs(Effect.logWarning("ranking failed, retrying"), { reason: detail })
  }
  return new Ranker(tables, rules, version).look.pipe(
    Effect.matchEffect({ onFailure: report, onSuccess: () => Effect.sync(() => hasFailed = false) }),
    Effect.zipRight(Effect.sleep(lookEveryMs)),
    Effect.forever
  )
}

/** Whether some entries may not be by these rules yet. */
export const isRebuilding = (tables: PlayerTables, rules: PlayerRules): Stored<boolean> =>
  Effect.map(new RankingTables(tables).state(), (text) => {
    const ranking = rankingIn(text)
    return ranking?.scoring !== scoringOf(rules) || ranking.after !== null
  })
