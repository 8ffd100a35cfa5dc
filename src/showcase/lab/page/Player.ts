/**
 * Playback state: the runs, the current time and the actions on them. The scenario text is the source of truth for a
 * run.
 */
import { countUpTo, Recording } from "../../../core/diagnosis/trace/Recording.ts"
import { why } from "../../../core/diagnosis/trace/Why.ts"
import type { Entry, Trace } from "../../../protocol/Trace.ts"
import { download } from "../../../tools/inspector/download.ts"
import { isShown, type Outlook } from "../../diagram/Labels.ts"
import type { Answer, Command } from "../Messages.ts"
import { type ElectionName, parse, type Scenario, stepsIn, timeMaxMs } from "../Scenario.ts"
import { Tape } from "../Tape.ts"

/** Injected by scripts/build-lab.js. */
declare const WORKER: string

/** A worker, together with the tape of its current run. */
class Engine {
  private readonly worker = new Worker(WORKER)
  private id = 0
  private tape = new Tape()

  constructor(failed: (why: string) => void, replayed: (replay: Uint8Array | null) => void) {
    this.worker.addEventListener("error", ({ message }) => failed(message ?? "its worker could not be loaded"))
    this.worker.addEventListener("message", ({ data }: MessageEvent<Answer>) => {
      if ("replay" in data) replayed(data.replay)
      else if (data.id === this.id) this.tape.add(data.update)
    })
  }

  /** Starts a run that matches the previous one up to `knownMs` and reuses its tape. Pass −1 for a new tape. */
  begin(scenario: Scenario, election: ElectionName, knownMs: number): Tape {
    this.send({ _tag: "begin", id: ++this.id, scenario, election, knownMs })
    this.tape = knownMs < 0 ? new Tape() : this.tape.rewind(knownMs)
    return this.tape
  }

  send(command: Command): void {
    this.worker.postMessage(command, [])
  }
}

export const tickMs = 1_000 / 60
/**
 * In real time: how far runs are computed ahead of playback, the pause at each event, and how often the page
 * re-renders.
 */
const leadMs = 120
const lingerMs = 140
const renderEveryMs = 100
/** How long the view takes to move on to the next step of a scenario, in real time. */
const glideMs = 600
/**
 * In simulated time: how far ahead a step searches, and the start-up period in which playback does not pause at events.
 */
const stepMaxMs = 20_000
const startMs = 900

const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)")

type Choices = Pick<Player, "chosen" | "hasControls" | "isPlaying" | "lingers" | "notice" | "side" | "speed">

export class Player {
  text = ""
  scenario = parse("") as Scenario
  /** Whether a real cluster's trace is shown. Traces are read-only. */
  isFile = false
  runs: ReadonlyArray<{ readonly name: string; readonly tape: Tape }> = []
  /** The run shown in the event list, and the node that faults are applied to. */
  side = 0
  chosen = "host"
  outlook: Outlook = { nowMs: 0, zoom: 300, show: [], marked: [] }
  isPlaying = false
  speed = 1
  lingers = true
  notice = ""
  /** Whether a chapter shows all controls. */
  hasControls = false
  /** The time being sought. Seeking stops early if `find` returns an earlier time. `glide` animates the move. */
  goal: {
    readonly atMs: number
    readonly find?: () => number
    /** The `step` line that it leads to. */
    readonly step?: number
    readonly glide?: { readonly fromMs: number; wallMs?: number }
  } | null = null
  version = 0

  private readonly engines: Array<Engine> = []
  private readonly listeners = new Set<() => void>()
  private askedMs = 0
  private readonly wall = { framedMs: 0, renderedMs: 0, lingersUntilMs: 0 }

  get tape(): Tape {
    return this.runs[this.side]!.tape
  }

  /** The time up to which every run has been computed. */
  get untilMs(): number {
    return Math.min(...this.runs.map(({ tape }) => tape.untilMs))
  }

  readonly subscribe = (listener: () => void) => {
    this.listeners.add(listener)
    return () => void this.listeners.delete(listener)
  }

  set(choices: Partial<Choices> = {}): void {
    Object.assign(this, choices).version++
    for (const listener of this.listeners) listener()
  }

  look(outlook: Partial<Outlook>): void {
    this.outlook = { ...this.outlook, ...outlook }
    this.set()
  }

  /** Opens a scenario. If the text is invalid, shows a notice and returns false. */
  open(text: string, atMs?: number): boolean {
    const scenario = parse(text)
    if (typeof scenario === "string") this.set({ notice: scenario })
    else {
      const waitsMs = atMs ?? scenario.openMs
      Object.assign(this, { text: text.trim(), scenario, isFile: false, side: 0, chosen: "host" })
      this.outlook = { nowMs: 0, zoom: scenario.zoom, show: scenario.show, marked: [] }
      this.begin(waitsMs ?? (reducedMotion.matches ? startMs : 1))
      this.set({ isPlaying: waitsMs === null && !reducedMotion.matches, notice: "" })
      if (waitsMs === null && stepsIn(scenario) > 0) this.toStep(0)
    }
    return typeof scenario !== "string"
  }

  openTrace(name: string, { entries, lanes }: Trace): void {
    const tape = new Tape(new Recording(lanes, entries.toSorted((a, b) => a.atMs - b.atMs)))
    tape.untilMs = tape.recording.entries.at(-1)?.atMs ?? 0
    Object.assign(this, { runs: [{ name, tape }], isFile: true, side: 0, goal: null, isPlaying: false, notice: "" })
    this.look({
      nowMs: tape.recording.afterLastChangeMs ?? tape.untilMs,
      zoom: 300,
      show: ["election", "sync", "beat"],
      marked: []
    })
  }

  private begin(toMs: number, knownMs = -1): void {
    for (const engine of this.engines) engine.send({ _tag: "advance", toMs: 0 })
    this.runs = this.scenario.elections.map((name, at) => {
      const engine = this.engines[at] ?? new Engine(
        (reason) => this.set({ isPlaying: false, notice: `The simulation stopped: ${reason}. Reload the page.` }),
        (replay) =>
          replay ? download("lab.hostless-replay", replay) : this.set({ notice: "There is no replay to save yet." })
      )
      this.engines[at] = engine
      return { name, tape: engine.begin(this.scenario, name, knownMs) }
    })
    this.askedMs = 0
    this.outlook = { ...this.outlook, nowMs: Math.max(0, knownMs), marked: [] }
    this.goal = { atMs: toMs }
    this.ask(toMs)
  }

  private ask(toMs: number): void {
    if (this.isFile || toMs <= this.askedMs) return
    this.askedMs = Math.ceil(toMs)
    for (const engine of this.engines.slice(0, this.runs.length)) engine.send({ _tag: "advance", toMs: this.askedMs })
  }

  /** Adds a scenario line at the current time. If that is in the past, the run is recomputed from its seed. */
  act(line: string): void {
    if (this.isFile) return
    const nowMs = this.goal === null || this.goal.find ? this.outlook.nowMs : this.goal.atMs
    const isLive = this.askedMs - nowMs < (this.isPlaying ? 2 * leadMs * this.speed : 1)
    const atMs = Math.ceil(isLive ? Math.max(nowMs, this.askedMs) : nowMs) + 1
    const text = `${this.text}\n${atMs / 1_000}s ${line}`.trim()
    const scenario = parse(text)
    if (typeof scenario === "string") return this.set({ notice: scenario })
    Object.assign(this, { text, scenario })
    if (isLive) { for (const engine of this.engines) engine.send({ _tag: "act", action: scenario.actions.at(-1)! }) }
    else {
      const knownMs = Math.min(nowMs, this.outlook.nowMs)
      this.begin(atMs, this.runs.every(({ tape }) => tape.fromMs < knownMs) ? knownMs : -1)
    }
    if (!this.isPlaying) this.goal = { atMs }
    this.set({ notice: "" })
  }

  travel(toMs: number): void {
    const atMs = Math.max(0, Math.min(toMs, this.isFile ? this.untilMs : timeMaxMs))
    if (atMs < this.tape.fromMs) this.begin(atMs)
    this.goal = { atMs }
    this.set({ isPlaying: false })
  }

  step(to: "election" | "message"): void {
    const { nowMs, show } = this.outlook
    const find = () =>
      to === "message"
        ? this.nextMs("entries", nowMs, (entry) => isShown(entry, show))
        : this.nextMs("story", nowMs, ({ role }) => role === "host") + tickMs
    this.travel(nowMs + stepMaxMs)
    this.goal = { ...this.goal!, find }
  }

  /** Goes to one of the scenario's `step` lines, counted from 0. */
  toStep(step: number, glides = false): void {
    const { nowMs } = this.outlook
    const { tape } = this
    const knownMs = tape.steps[step]
    this.travel(knownMs ?? tape.untilMs + stepMaxMs)
    this.goal = {
      ...this.goal!,
      step,
      find: () => this.tape.steps[step] ?? Infinity,
      ...(glides && !reducedMotion.matches && { glide: { fromMs: nowMs } })
    }
    this.look({ marked: [], show: this.scenario.show, zoom: this.scenario.zoom })
  }

  private nextMs(among: "entries" | "story", afterMs: number, fits: (entry: Entry) => boolean): number {
    return Math.min(
      ...this.runs.map(({ tape: { recording: { [among]: all } } }) =>
        all.slice(countUpTo(all, afterMs)).find(fits)?.atMs ?? Infinity
      )
    )
  }

  pick(entry: Entry | undefined, side = this.side): void {
    this.set({ side, isPlaying: this.isPlaying && entry === undefined })
    this.look({ marked: entry ? why(this.tape.recording, entry) : [] })
  }

  saveReplay(): void {
    this.engines[this.side]!.send({ _tag: "replay" })
  }

  /** Called on every animation frame. */
  frame(wallMs: number): void {
    const { goal, untilMs, wall } = this
    const passedMs = Math.min(leadMs, wallMs - wall.framedMs)
    wall.framedMs = wallMs
    if (goal !== null) {
      const atMs = Math.min(goal.atMs, goal.find?.() ?? Infinity)
      if (untilMs >= atMs) {
        const { glide } = goal
        if (glide !== undefined) glide.wallMs ??= wallMs
        const left = glide?.wallMs === undefined ? 0 : Math.max(0, 1 - (wallMs - glide.wallMs) / glideMs)
        if (left === 0) this.goal = null
        return this.look({ nowMs: atMs - (atMs - (glide?.fromMs ?? 0)) * left ** 3 })
      }
      this.ask(goal.find ? Math.min(atMs, untilMs + leadMs) : atMs)
    } else if (this.isPlaying && wallMs >= wall.lingersUntilMs) this.play(passedMs)
    else return
    if (wallMs - wall.renderedMs < renderEveryMs && (this.isPlaying || goal !== null)) return
    wall.renderedMs = wallMs
    this.set()
  }

  private play(passedMs: number): void {
    const { outlook, speed, untilMs, wall } = this
    const eventMs = this.lingers
      ? this.nextMs("story", Math.max(startMs, outlook.nowMs + 1), (entry) => isShown(entry, outlook.show))
      : Infinity
    const nowMs = Math.min(outlook.nowMs + passedMs * speed, untilMs, eventMs)
    if (nowMs === eventMs) wall.lingersUntilMs = wall.framedMs + lingerMs / speed
    this.outlook = { ...outlook, nowMs }
    this.isPlaying = nowMs < (this.isFile ? untilMs : timeMaxMs)
    this.ask(nowMs + leadMs * speed)
  }
}

export interface WithPlayer {
  readonly player: Player
}
