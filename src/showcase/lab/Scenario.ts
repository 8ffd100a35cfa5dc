/** Parses a lab scenario (docs/lab.md). The same text always produces the same run. */
import { plainSpelling } from "../../core/data/text/Typed.ts"
import { appendEntriesMax } from "../../protocol/Raft.ts"
import type { Kind } from "../../protocol/Trace.ts"

/** Nodes with later letters have higher ids. P is a thin client. */
export const lanes = [..."ABCDEFGHIP"]
export const clientLane = lanes.length - 1
export const elections = ["bully", "textbook", "quorum", "raft"] as const
export type ElectionName = typeof elections[number]
const games = ["gather", "raftian"] as const
export type GameName = typeof games[number]
export const messageKinds: ReadonlyArray<Kind> = ["discovery", "election", "sync", "log", "input", "beat"]

/** Example arguments for each verb. They also define which arguments it accepts. */
const examples = {
  kill: "A",
  quit: "A",
  start: "A",
  stop: "A",
  resume: "A",
  split: "A …",
  cut: "A B",
  mute: "A B",
  heal: "",
  loss: "10%",
  delay: "50ms",
  jitter: "20ms",
  drift: "A 5%",
  disk: "A 2s",
  lie: "A 2s",
  chaos: "20s",
  attack: "A",
  step: ""
}
export type Verb = keyof typeof examples

export interface Action {
  /** The time since the start or, in `next`, since the previous action. */
  readonly atMs: number
  readonly verb: Verb | "when"
  /** The target lanes. "host" means the node that is hosting at that time. */
  readonly targets: ReadonlyArray<number | "host">
  /** Milliseconds or a percentage, depending on the verb. */
  readonly amount: number
  /** For `when`: how the awaited label begins, in lower case. */
  readonly text?: string
  /** The action on the following line, if its time depends on this one. */
  next?: Action
}

export interface Scenario {
  readonly seed: number
  readonly nodes: number
  readonly game: GameName
  /** The maximum number of entries in one of Raftian's appends. */
  readonly batch: number
  /** Each election gets its own run, shown side by side. */
  readonly elections: ReadonlyArray<ElectionName>
  readonly actions: ReadonlyArray<Action>
  /** The initial view: which messages are shown, the pixels per second, and the time at which it opens paused. */
  readonly show: ReadonlyArray<Kind>
  readonly zoom: number
  readonly openMs: number | null
  /** How much the screens enlarge the area around the thin client's square. */
  readonly magnify: number
}

/** The longest scenario, in characters. */
export const lengthMax = 2 ** 20

export const timeMaxMs = 3_600_000
export const zooms = [30, 100, 300, 1_000, 3_000, 10_000]

const lineBreak = /\r\n?|\n/

const usual: Scenario = {
  seed: 1,
  nodes: 5,
  game: "gather",
  batch: appendEntriesMax,
  elections: ["bully"],
  actions: [],
  show: ["election", "sync", "log"],
  zoom: 300,
  openMs: null,
  magnify: 1
}

const microsecondsPer = (unit = ""): number =>
  /^(?:ms|millisec(?:ond)?s?)$/.test(unit)
    ? 1e3
    : /^(?:s|sec(?:ond)?s?)$/.test(unit)
    ? 1e6
    : /^min(?:ute)?s?$/.test(unit)
    ? 6e7
    : NaN

const msOf = (word = ""): number => {
  const [, number, unit] = /^(\d+(?:\.\d+)?|\.\d+)([a-z]+)$/.exec(word) ?? []
  const ms = Math.round(Number(number) * microsecondsPer(unit)) / 1e3
  return ms <= timeMaxMs ? ms : NaN
}

/** A line's words in lower case, each number joined to its unit. A comma separates words unless it is inside a number. */
const wordsOf = (line: string): ReadonlyArray<string> =>
  plainSpelling(line.split("#", 1)[0]!).match(/(?:\d,(?=\d)|[^ ,])+/g) ?? []

const actionOf = (atMs: number, [verb = "", ...words]: ReadonlyArray<string>): Action | string => {
  if (!Object.hasOwn(examples, verb)) return `the time must be followed by one of ${Object.keys(examples).join(", ")}`
  const example = examples[verb as Verb]
  const amount = example.endsWith("%")
    ? Number(/^(\d{1,2}|100)%$/.exec(words.pop() ?? "")?.[1])
    : example.endsWith("s")
    ? msOf(words.pop())
    : 0
  const targets = words.map((word) => word === "host" ? word : lanes.indexOf(word.toUpperCase()))
  const fits = example.includes("…") ? targets.length > 0 : targets.length === (example.match(/[AB]/g)?.length ?? 0)
  return fits && !targets.includes(-1) && !Number.isNaN(amount)
    ? { atMs, verb: verb as Verb, targets, amount }
    : `write it like "2s ${`${verb} ${example}`.trim()}"`
}

const waitOf = (words: ReadonlyArray<string>): Action | string => {
  const targets = words.slice(0, 1).map((word) => lanes.indexOf(word.toUpperCase())).filter((lane) => lane >= 0)
  const text = words.slice(targets.length).join(" ")
  return text === "" ? `write it like "when B hosts"` : { atMs: 0, verb: "when", targets, amount: 0, text }
}

/** Whether a label in a lane ends the wait of a `when` line. */
export const endsWait = ({ targets, text = "" }: Action, lane: number, label: string): boolean =>
  (targets.length === 0 || targets.includes(lane)) && wordsOf(label).join(" ").startsWith(text)

const lineOf = ([first, ...words]: ReadonlyArray<string>): Partial<Scenario> | Action | string => {
  const count = (name: "batch" | "magnify" | "nodes" | "seed" | "zoom", min: number, max: number) => {
    const value = Number(words.join(" ") || NaN)
    return Number.isInteger(value) && value >= min && value <= max
      ? { [name]: value }
      : `${name} takes a number from ${min} to ${max}`
  }
  const some = (name: "elections" | "show", all: ReadonlyArray<string>) =>
    words.length > 0 && words.every((word) => all.includes(word))
      ? { [name]: [...new Set(words)] }
      : `${first} takes one or more of ${all.join(", ")}`
  switch (first) {
    case "seed":
      return count(first, 0, 999_999_999)
    case "nodes":
      return count(first, 1, clientLane)
    case "batch":
      return count(first, 1, appendEntriesMax)
    case "game": {
      const game = games.find((name) => name === words.join(" "))
      return game === undefined ? `game takes ${games.join(" or ")}` : { game }
    }
    case "when":
      return waitOf(words)
    case "zoom":
      return count(first, zooms[0]!, zooms.at(-1)!)
    case "magnify":
      return count(first, 1, 5)
    case "election":
      return some("elections", elections)
    case "show":
      return some(first, messageKinds)
    case "open":
      return words.length === 1 && msOf(words[0]) >= 0 ? { openMs: msOf(words[0]) } : `write it like "open 2.5s"`
  }
  const atMs = msOf(first?.replace(/^\+/, ""))
  return Number.isNaN(atMs)
    ? "a line must start with seed, nodes, game, batch, election, show, zoom, magnify, open, when, or a time such as 2.5s or +10ms"
    : actionOf(atMs, words)
}

/** Returns the scenario, or a message that describes its first error. */
export const parse = (text: string): Scenario | string => {
  if (text.length > lengthMax) return "The scenario is larger than 1 MB, the limit for a scenario."
  const actions: Array<Action> = []
  const scenario = { ...usual, actions }
  let previous: Action | undefined
  let attackLine = 0
  for (const [at, line] of text.split(lineBreak).entries()) {
    const words = wordsOf(line)
    const change = words.length === 0 ? {} : lineOf(words)
    if (typeof change === "string") return `Line ${at + 1}: ${change}.`
    if (!("verb" in change)) {
      Object.assign(scenario, change)
      continue
    }
    const isRelative = change.verb === "when" || words[0]!.startsWith("+")
    if (isRelative && previous !== undefined) previous.next = change
    else actions.push(change)
    previous = change
    if (change.verb === "attack") attackLine ||= at + 1
  }
  if (scenario.game === "raftian") return { ...scenario, elections: ["raft"] }
  return attackLine > 0 ? `Line ${attackLine}: attack needs the line "game raftian".` : scenario
}

/** The number of `step` lines. */
export const stepsIn = ({ actions }: Scenario): number => {
  let steps = 0
  for (const first of actions) {
    for (let action: Action | undefined = first; action; action = action.next) steps += Number(action.verb === "step")
  }
  return steps
}

/** Replaces all lines that start with the word `first` by a single new line. */
export const withLine = (text: string, first: string, rest: string): string =>
  [`${first} ${rest}`, ...text.split(lineBreak).filter((line) => wordsOf(line)[0] !== first)].join("\n")

export const differsOnlyInSeed = (a: string, b: string): boolean => withLine(a, "seed", "") === withLine(b, "seed", "")
