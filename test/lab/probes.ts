/** Checks each tutorial chapter's claim against the scenarios in its text. */
import assert from "node:assert/strict"
import { readdirSync, readFileSync } from "node:fs"
import { things } from "../../src/lab/Messages.ts"
import { Run } from "../../src/lab/run/Run.ts"
import { clientLane, lanes, parse, type Scenario } from "../../src/lab/Scenario.ts"
import { Tape } from "../../src/lab/Tape.ts"

export const scenarioOf = (text: string): Scenario => {
  const scenario = parse(text)
  return typeof scenario === "string" ? assert.fail(scenario) : scenario
}

export const scenariosOf = (page: number | string): ReadonlyArray<Scenario> => {
  const name = readdirSync("docs/tutorial").find((one) => one.startsWith(`${page}`.padStart(2, "0")))
  return Array.from(
    readFileSync(`docs/tutorial/${name}`, "utf8").matchAll(/```scenario\n([^`]*)/g),
    ([, text]) => scenarioOf(text)
  )
}

/** Runs a scenario, and throws if a promise is broken. */
export const played = (scenario: Scenario, toMs: number, election = scenario.elections[0]): Tape => {
  const run = new Run(scenario, election)
  const tape = new Tape().add(run.advance(toMs))
  run.close()
  const broken = tape.recording.story.find(({ kind }) => kind === "broken")
  return broken ? assert.fail(`Seed ${scenario.seed}, at ${Math.round(broken.atMs)} ms. ${broken.detail}`) : tape
}

/** The letters of the nodes that have an entry with this label. */
export const who = ({ recording }: Tape, label: string, fromMs = 2_000, toMs = Infinity): string =>
  lanes.filter((_, at) =>
    recording.story.some((one) =>
      one.lane === at && one.label.startsWith(label) && one.atMs >= fromMs && one.atMs < toMs
    )
  ).join("")

export const hosts = ({ recording }: Tape, atMs: number): string =>
  lanes.filter((_, at) => recording.roleAt(at, atMs)?.role === "host").join("")

const playing = (tape: Tape, atMs: number): string =>
  lanes.filter((_, at) => (tape.frameAt(at, atMs)?.atMs ?? 0) > atMs - 100).join("")

export const probes: Record<number, (scenarios: ReadonlyArray<Scenario>) => void> = {
  1: ([plain, lossy]) => {
    assert.equal(who(played(plain, 1_020), "confirm", 1_000), "AB", "A and B are not linked to C in time.")
    assert.equal(who(played(lossy, 1_300), "confirm", 1_020), "AB")
  },
  2: (scenarios) => {
    const [slow, usual, stopped] = scenarios.map((one) => played(one, 2_300))
    assert.deepEqual([who(slow, "ELECTION"), who(slow, "OK"), who(slow, "COORDINATOR"), hosts(slow, 2_090)], [
      "AB",
      "BC",
      "C",
      "C"
    ])
    assert.deepEqual([who(usual, "ELECTION"), hosts(usual, 2_020)], ["", "C"])
    assert.deepEqual([who(stopped, "COORDINATOR", 2_000, 2_150), hosts(stopped, 2_300)], ["B", "B"])
  },
  3: ([scenario]) => {
    const tape = played(scenario, 3_100)
    assert.deepEqual([who(tape, "suspects", 0, 2_400), who(tape, "suspects"), who(tape, "follows B")], ["", "AB", "AC"])
  },
  4: ([, scenario]) => {
    const tape = played(scenario, 2_400)
    assert.equal(who(tape, "loses"), "", "A has lost ticks that it had shown.")
    assert.deepEqual([who(tape, "fetch"), playing(tape, 2_400)], ["B", "AB"])
  },
  5: ([scenario, hardest]) => {
    const waiting = played(hardest, 2_690)
    assert.ok(
      !waiting.recording.entries.some(({ atMs, label, lane, to }) =>
        label === "held" && lane === 0 && to === 2 && atMs > 2_300
      ),
      "A holds events from an older epoch."
    )
    assert.ok(waiting.recording.late.some(({ label, to }) => label === "events" && to === 0))
    const tape = played(scenario, 3_000)
    assert.ok(tape.recording.late.some(({ label, lane, to }) => label === "events" && lane === 2 && to === 0))
    assert.deepEqual([who(tape, "loses"), playing(tape, 3_000)], ["C", "ABC"])
  },
  6: ([scenario]) => {
    // The oracles check that each input is applied exactly once.
    const sent = played(scenario, 4_500).recording.entries.filter(({ atMs, kind, lane }) =>
      kind === "input" && lane === 0 && atMs > 3_000 && atMs < scenario.openMs!
    )
    const numbers = sent.map(({ detail }) => /inputs: \[\[(\d+)/.exec(detail)![1])
    assert.ok(new Set(numbers).size < numbers.length, "A has repeated no input.")
  },
  7: ([scenario]) => {
    const found = scenario.elections.map((by) => played(scenario, 4_400, by)).map((
      tape
    ) => [playing(tape, 3_600), who(tape, "loses"), playing(tape, 4_400)])
    assert.doesNotMatch(found[1][0], /DE/, "The minority plays on, with a quorum.")
    assert.deepEqual(found, [["ABCDE", "DE", "ABCDE"], ["ABC", "", "ABCDE"]])
  },
  8: ([scenario, both]) => {
    assert.equal(playing(played(both, both.openMs!), both.openMs!), "A", "The bully does not play on alone.")
    const tape = played({ ...scenario, actions: [...scenario.actions, ...scenarioOf("4s resume B").actions] }, 5_500)
    assert.deepEqual([hosts(tape, 2_050), hosts(tape, 3_990), playing(tape, 5_500)], ["B", "", "AB"])
  },
  9: ([scenario]) => {
    const tape = played(scenario, 6_000)
    const place = (atMs: number, what: number) => {
      const { squares } = tape.frameAt(clientLane, atMs)!
      return squares.slice(squares.findIndex((value, at) => at % 3 === 2 && value === what) - 2)
    }
    /** The total distance from the position that the host confirms a round trip later. */
    const off = (what: number) =>
      Array.from({ length: 150 }, (_, at) => [place(4_000 + 10 * at, what), place(4_130 + 10 * at, things.ghost)])
        .reduce((sum, [a, b]) => sum + Math.hypot(a[0] - b[0], a[1] - b[1]), 0)
    assert.ok(off(clientLane) < off(things.ghost) / 2, "P's square is not ahead.")
  },
  10: ([scenario]) => {
    const [one, again, other] = [
      played(scenario, 9_000),
      played(scenario, 2_000),
      played({ ...scenario, seed: 0 }, 2_000)
    ]
      .map(({ recording }) => JSON.stringify(recording.traceAt(2_000)))
    assert.ok(one === again && one !== other, "A run does not follow from its seed.")
  }
}
