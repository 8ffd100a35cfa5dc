/** Checks each tutorial chapter's claim against the scenarios in its text. */
import assert from "node:assert/strict"
import { type NodeState, things } from "../../../src/showcase/lab/Messages.ts"
import { Run } from "../../../src/showcase/lab/run/Run.ts"
import {
  clientLane,
  type ElectionName,
  lanes,
  parse,
  type Scenario,
  stepsIn
} from "../../../src/showcase/lab/Scenario.ts"
import { Tape } from "../../../src/showcase/lab/Tape.ts"
import { chapters } from "./chapters.ts"

export const scenarioOf = (text: string): Scenario => {
  const scenario = parse(text)
  return typeof scenario === "string" ? assert.fail(scenario) : scenario
}

export const scenariosOf = (page: number | string): ReadonlyArray<Scenario> =>
  chapters.find(({ name }) => name.startsWith(`${page}`.padStart(2, "0")))!.scenarios.map(scenarioOf)

const recorded = (scenario: Scenario, election: ElectionName, advance: (run: Run, tape: Tape) => unknown): Tape => {
  const [run, tape] = [new Run(scenario, election), new Tape()]
  try {
    advance(run, tape)
  } finally {
    run.close()
  }
  const broken = tape.recording.story.find(({ kind }) => kind === "broken")
  return broken ? assert.fail(`Seed ${scenario.seed}, at ${Math.round(broken.atMs)} ms. ${broken.detail}`) : tape
}

/** Runs a scenario, and throws if a promise is broken. */
export const played = (scenario: Scenario, toMs: number, election = scenario.elections[0]): Tape =>
  recorded(scenario, election, (run, tape) => tape.add(run.advance(toMs)))

/** Like `played`, up to the scenario's last step or the given number of steps. It throws if they are not reached. */
export const walked = (scenario: Scenario, steps = stepsIn(scenario)): Tape => {
  const walk = recorded(scenario, scenario.elections[0], (run, tape) => {
    while (tape.steps.length < steps && tape.untilMs < 15_000) tape.add(run.advance(tape.untilMs + 50))
  })
  assert.ok(walk.steps.length >= steps, `Step ${walk.steps.length + 1} is never reached.`)
  return walk
}

/** The states of A, B and C at a step, counted from 1. */
const statesAt = (tape: Tape, step: number): ReadonlyArray<NodeState> =>
  [0, 1, 2].map((lane) => tape.stateAt(lane, tape.steps[step - 1])!)

const termAt = ({ log }: NodeState, index: number): number | undefined =>
  log!.terms[log!.terms.length - 1 - (log!.last - index)]

/** The health of Raftian's cities on one node's screen at a step. */
const healthAt = (tape: Tape, lane: number, step: number): ReadonlyArray<number> =>
  tape.frameAt(lane, tape.steps[step - 1])!.squares.filter((_, at) => at % 3 === 0)

/** When a node first has an entry with this label, from `fromMs` on. */
const firstMs = ({ recording }: Tape, lane: number, label: string, fromMs: number): number =>
  recording.story.find((one) => one.lane === lane && one.label === label && one.atMs >= fromMs)?.atMs ?? Infinity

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
    const [textbook, usual, stopped] = scenarios.map((one) => played(one, 2_300))
    const sent = textbook.recording.story.filter(({ atMs, label }) => atMs >= 2_000 && /^[A-Z]+$/.test(label))
    assert.deepEqual(
      sent.map(({ label }) => label),
      ["ELECTION", "ELECTION", "ELECTION", "OK", "OK", "OK", "COORDINATOR", "COORDINATOR"],
      "The messages are not those of the textbook."
    )
    assert.deepEqual([hosts(textbook, 2_300), who(usual, "ELECTION"), hosts(usual, 2_020)], ["C", "", "C"])
    const savedMs = firstMs(textbook, 2, "first tick", 2_000) - firstMs(usual, 2, "first tick", 2_000)
    assert.ok(Math.abs(savedMs - 100) < 15, `The shortcut saves ${savedMs} ms.`)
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
    const ignoredMs = firstMs(tape, 0, "ignored: epoch 1 < 2", 2_000)
    assert.ok(ignoredMs < firstMs(tape, 2, "follows B", 2_000), "A does not ignore C before C gives way.")
  },
  6: ([scenario]) => {
    // The oracles check that each input is applied exactly once.
    const sent = played(scenario, 5_500).recording.entries.filter(({ label, lane, to }) =>
      label === "inputs" && lane === 0 && to === 1
    )
    const numbers = sent.map(({ detail }) => /inputs: \[\[(\d+)/.exec(detail)![1])
    assert.ok(new Set(numbers).size < numbers.length, "A has repeated no input.")
  },
  7: ([, , scenario]) => {
    const found = scenario.elections.map((by) => played(scenario, 4_400, by)).map((
      tape
    ) => [playing(tape, 3_600), who(tape, "loses"), playing(tape, 4_400)])
    assert.doesNotMatch(found[1][0], /DE/, "The minority plays on, with a quorum.")
    assert.deepEqual(found, [["ABCDE", "DE", "ABCDE"], ["ABC", "", "ABCDE"]])
  },
  8: ([election, split, minority]) => {
    const rolesIn = (tape: Tape, step: number) =>
      statesAt(tape, step).slice(0, 2).map(({ raft, role }) => `${role} ${raft!.term} ${lanes[raft!.vote!]}`)
    assert.deepEqual(rolesIn(walked(election), 5), ["follower 2 B", "leader 2 B"])
    const votes = played(split, 3_200).recording.story.filter(({ caption }) => caption === "vote granted, term 2")
    assert.equal(votes.length, 0, "A node has voted twice in one term.")
    const tape = walked(split)
    assert.deepEqual([...rolesIn(tape, 2), who(tape, "leader, term 2")], ["candidate 2 A", "candidate 2 B", ""])
    assert.equal(who(walked(minority), "leader", 3_000, 4_000), "", "A minority has elected a leader.")
  },
  9: ([attack, slow]) => {
    const tape = walked(attack)
    const healthOfB = (step: number) => [0, 1, 2].map((lane) => healthAt(tape, lane, step)[1])
    assert.deepEqual(
      [3, 4, 5].map(healthOfB),
      [[100, 100, 100], [100, 100, 70], [70, 70, 70]],
      "The attack takes effect at the wrong time."
    )
    const stopping = walked(slow)
    assert.deepEqual([1, 2, 3].map((step) => healthAt(stopping, 2, step)[0]), [40, 40, 10])
  },
  10: ([lost, kept]) => {
    const early = walked(lost, 5)
    const [attack, [a, , c]] = [statesAt(early, 2)[2].log!.last, statesAt(early, 5)]
    assert.deepEqual([termAt(a, attack), termAt(c, attack), c.match![0]], [1, 1, [0, attack]])
    assert.ok(c.log!.commit < attack, "C has committed an entry from an older term by counting its copies.")
    assert.equal(termAt(statesAt(walked(lost), 7)[0], attack), 2, "The entry was not overwritten.")
    const tape = walked(kept)
    assert.deepEqual([termAt(statesAt(tape, 2)[1], attack), healthAt(tape, 1, 2)[0]], [1, 70])
  },
  11: ([scenario]) => {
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
  12: ([failover, client]) => {
    const tookMs = firstMs(walked(failover), 1, "first tick", 3_000) - 3_000
    assert.ok(tookMs >= 200 && tookMs < 1_000, `The failover took ${tookMs} ms, at 100 ms for a round trip.`)
    const states = played(client, 6_000).states[clientLane].filter(({ atMs }) => atMs >= 3_000)
    const input = states[0].sent! + 1
    const [sent, confirmed] = [
      states.find((one) => one.sent! >= input),
      states.find((one) => one.applied![0][1] >= input)
    ]
    // The client's state is recorded once per frame.
    assert.ok(confirmed!.atMs - sent!.atMs >= 300 - 1_000 / 60, "An input is confirmed in less than a round trip.")
  },
  13: ([scenario]) => {
    const [one, again, other] = [
      played(scenario, 9_000),
      played(scenario, 2_000),
      played({ ...scenario, seed: 0 }, 2_000)
    ]
      .map(({ recording }) => JSON.stringify(recording.traceAt(2_000)))
    assert.ok(one === again && one !== other, "A run does not follow from its seed.")
  }
}
