/**
 * Decides what becomes of the output of rules. They run many times for one move: on every node, in repeated trials and in
 * replays. Only the trial on the node that orders the event counts, and its lines are sent at once, since it may never end.
 */
import { hash } from "../../../core/data/StateHash.ts"
import type { Development } from "../../../core/host/faults/Development.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { type Rule, wrapRules } from "../../../games/Mutations.ts"
import type { ReportOf } from "../../../protocol/DevChannel.ts"

/** For one event or view. A rule may log inside an endless loop. */
const linesMax = 500
const lengthMax = 100_000

interface Call {
  readonly rule: string
  /** Whether it returns a state, which only a trial may report. */
  readonly givesState: boolean
  readonly given: ReadonlyArray<unknown>
  runs: number
  lines: number
}

interface Trial {
  readonly at: { readonly room: string; readonly tick: number }
  /** With `seq`, identifies the event in all its trials. */
  readonly origin: object
  readonly seq: number
  /** How often each line has occurred in this trial. */
  readonly counts: Map<string, number>
}

const wrapAll = (game: AnyGame, wrap: (name: string, rule: Rule, givesState: boolean) => Rule): AnyGame => ({
  ...wrapRules(game, wrap),
  initial: wrap("lobby.setup", game.initial as Rule, true),
  ...game.predict && { predict: wrap("predict", game.predict as Rule, false) },
  ...game.bot && { bot: wrap("bot", game.bot as Rule, false) as never }
})

export class RuleLogs {
  private call: Call | null = null
  private trial: Trial | null = null
  private shown: RoomState | null = null
  private isQuiet = false
  private willReset = false
  private sent = new WeakMap<object, Set<string>>()

  constructor(
    private readonly send: (log: ReportOf<"log">) => void,
    private readonly rooms: () => ReadonlyArray<RoomState>
  ) {}

  /** The game with `checks` around its rules. Those may run a rule again, to locate a mistake. */
  watching(game: AnyGame, checks: (game: AnyGame) => AnyGame): AnyGame {
    this.sent = new WeakMap()
    const counted = wrapAll(game, (_, run) => (...given) => {
      this.call!.runs++
      return run(...given)
    })
    return wrapAll(checks(counted), (rule, run, givesState) => (...given) => {
      this.call = { rule, givesState, given, runs: 0, lines: 0 }
      return this.during(() => run(...given), () => this.call = null)
    })
  }

  readonly trying: Development["trying"] = (proposal, before, { _tag, seq }, apply) => {
    const at = { room: proposal.room, tick: (before?.clock ?? 0) + (_tag === "tick" ? 1 : 0) }
    this.trial = { at, origin: proposal.state ?? proposal, seq, counts: new Map() }
    return this.during(apply, () => this.trial = this.call = null)
  }

  readonly showing = (state: RoomState): void => void (this.shown = state)

  readonly quietly = <A>(run: () => A): A => {
    const { isQuiet } = this
    this.isQuiet = true
    return this.during(run, () => this.isQuiet = isQuiet)
  }

  /** Takes what the process writes. Returns false if it does not come from the rules. */
  take(whole: string, isError: boolean): boolean {
    const { call, trial } = this
    if (this.isQuiet || (call !== null && (call.runs > 1 || call.lines > linesMax))) return true
    if (call === null && trial === null) return false
    const isCut = call !== null && ++call.lines > linesMax
    const text = isCut ? `Only the first ${linesMax} lines are shown.` : whole.slice(0, lengthMax)
    const log = { _tag: "log", text, isError, rule: call?.rule ?? "rules" } as const
    if (trial !== null) {
      if (this.isNew(trial, `${log.rule} ${text}`)) this.send({ ...log, at: trial.at })
    } else if (log.rule === "bot") this.send({ ...log, at: null })
    else if (!call!.givesState) this.sendOfView(log, call!)
    return true
  }

  private isNew({ counts, origin, seq }: Trial, line: string): boolean {
    const count = counts.set(line, (counts.get(line) ?? 0) + 1).get(line)!
    const sent = this.sent.getOrInsertComputed(origin, () => new Set())
    return sent.size < sent.add(`${seq} ${count} ${line}`).size
  }

  private sendOfView(log: Omit<ReportOf<"log">, "at">, { given: [game, seat], lines, rule }: Call): void {
    const state = [this.shown, ...this.rooms()].find((one) => one?.game === game)
    // In a match, the trial has called `scores` already.
    if (state == null || rule === "predict" || (rule === "scores" && state.match !== null)) return
    const { clock: tick, room, seq } = state
    const view = { key: JSON.stringify([room, rule, seat, lines]), seq, hash: hash(game) }
    this.send({ ...log, at: { room, tick }, view })
  }

  /** An interrupted rule skips `finally`, so everything is also reset once the stack is empty. */
  private during<A>(run: () => A, end: () => void): A {
    if (!this.willReset) {
      queueMicrotask(() => {
        this.call = this.trial = null
        this.isQuiet = this.willReset = false
      })
      this.willReset = true
    }
    try {
      return run()
    } finally {
      end()
    }
  }
}
