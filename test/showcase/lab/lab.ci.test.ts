/** The lab without a browser: scenarios, runs, traces, the diagram. */
import { assert, test } from "vitest"
import { merge } from "../../../src/core/diagnosis/trace/Merge.ts"
import { MessageRing } from "../../../src/core/diagnosis/trace/MessageRing.ts"
import { why } from "../../../src/core/diagnosis/trace/Why.ts"
import { inEnglish } from "../../../src/core/diagnosis/trace/Words.ts"
import { peerIdOf } from "../../../src/layers/node/virtual/VirtualNode.ts"
import { readTrace } from "../../../src/protocol/Trace.ts"
import { Diagram } from "../../../src/showcase/diagram/Diagram.ts"
import { labelledIn } from "../../../src/showcase/diagram/Labels.ts"
import { palettes } from "../../../src/showcase/diagram/Palette.ts"
import { Run } from "../../../src/showcase/lab/run/Run.ts"
import { parse } from "../../../src/showcase/lab/Scenario.ts"
import { Tape } from "../../../src/showcase/lab/Tape.ts"
import { played, scenarioOf } from "./probes.ts"

test.each([
  "nodes 10",
  "2s kill",
  "2s kill Z",
  "2 kill A",
  "2s loss 101%",
  "2s constructor",
  "9999s heal",
  "election",
  "when B",
  "+x kill A",
  "game pong",
  "batch 0",
  "2s attack A"
])(
  "reports the line number of an error: %s",
  (line) => assert.match(parse(`# first\n${line}`) as string, /^Line 2: /)
)

const scenario = scenarioOf("nodes 4\n0.5s jitter 3ms\n1s kill host")
const { recording } = played(scenario, 1_200)

test("live actions give the same trace as a scenario, whatever the step size", () => {
  const [run, tape] = [new Run({ ...scenario, actions: [] }, "bully"), new Tape()]
  for (let atMs = 7; atMs < 1_300; atMs += 7) {
    for (const action of scenario.actions) if (action.atMs > tape.untilMs && action.atMs <= atMs) run.act(action)
    tape.add(run.advance(atMs))
  }
  run.close()
  assert.deepEqual(readTrace(JSON.stringify(tape.recording.traceAt(1_200))), recording.traceAt(1_200))
})

test("the chain of causes leads from a first tick back to the kill", () => {
  const chain = why(recording, recording.story.findLast(({ label }) => label === "first tick")!)
  assert.equal(chain.at(-1)!.label, "killed")
  assert.isAbove(new Set(chain.map(({ lane }) => lane)).size, 1)
})

test.each([280, 900])("at %i px, no arrow points upwards and no labels overlap", (width) => {
  const { shapes } = new Diagram(
    recording,
    { nowMs: 1_200, zoom: 300, show: ["election", "sync", "log"], marked: [] },
    { width, height: 2_000, palette: palettes.light }
  )
  assert.isEmpty(shapes.filter((one) => one._tag === "line" && one.entry && one.dy < 0))
  const labels = shapes.filter((one) => one._tag === "box").filter(({ entry }) => entry)
  assert.isAbove(labels.length, 20)
  assert.isEmpty(
    labels.filter((a) =>
      labels.some((b) => a !== b && Math.abs(a.y - b.y) < a.dy && a.x < b.x + b.dx && b.x < a.x + a.dx)
    )
  )
})

test("merges overlapping records from clocks an hour apart, listing each message once at its true time", () => {
  const ids = [peerIdOf(1), peerIdOf(2)]
  const records = ids.map((peerId, at) => {
    const [ring, fromMs] = [new MessageRing(), 1 + at * 3_600_000]
    ring.add(fromMs + 10 + 2 * at, at === 0, ids[1 - at], 1, "bully", { _tag: "election" })
    ring.add(fromMs + 22 - 2 * at, at === 1, ids[1 - at], 1, "bully", { _tag: "ok" })
    return { peerId, fromMs, toMs: fromMs + 30, notes: [], ...ring.since(fromMs, new Map()) }
  })
  const messages = merge([...records, ...records]).entries.filter(({ to }) => to !== undefined)
  assert.deepEqual(messages.map(({ atMs, endMs, label }) => [label, atMs, endMs]), [
    ["ELECTION", 10, 12],
    ["OK", 20, 22]
  ])
})

test("continuing on a rewound tape gives the same recording as a new tape", () => {
  // Messages are in flight at that moment.
  const [knownMs, other] = [1_003, scenarioOf("nodes 4\n0.5s jitter 3ms\n1s kill host\n1.004s split C")]
  const run = new Run(other, "bully", knownMs)
  const rewound = played(scenario, 1_200).rewind(knownMs).add(run.advance(1_300))
  run.close()
  const told = ({ frames, recording }: Tape) => JSON.stringify([frames, recording.roles, recording.traceAt(1_300)])
  assert.isTrue(told(rewound) === told(played(other, 1_300)))
})

test("lists a cause before its effect, even at the same instant", () => {
  const { story } = played(scenarioOf("nodes 4\n2s kill D"), 2_010).recording
  const told = story.filter(({ atMs, lane }) => atMs === 2_000 && lane === 2)
  assert.deepEqual(told.slice(0, 3).map(({ label }) => label), ["D is gone", "no host", "COORDINATOR"])
  assert.deepEqual(told.map(({ endMs }) => endMs !== undefined), told.map(({ to }) => to !== undefined))
})

test("relative and waiting lines happen at the same times, whatever the step size or the known past", () => {
  const chained = scenarioOf(
    "nodes 3\n0.6s kill C\nWHEN b Hosts, epoch 2\n+5ms step\n+10ms kill B\nwhen A hosts\n+0ms step"
  )
  const { recording: { story }, steps } = played(chained, 800)
  const hosted = story.filter(({ atMs, role }) => role === "host" && atMs > 600).map(({ atMs }) => atMs)
  assert.deepEqual(steps.map((atMs) => atMs.toFixed(5)), [hosted[0]! + 5, hosted[1]!].map((atMs) => atMs.toFixed(5)))
  const [run, tape] = [new Run(chained, "bully", steps[0]), new Tape()]
  for (let atMs = 7; atMs < 800; atMs += 7) tape.add(run.advance(atMs))
  run.close()
  assert.deepEqual(tape.steps, steps.slice(1))
})

test("ignored messages are marked with the engine's reason, and collapse into one label", () => {
  const tape = played(scenarioOf("nodes 3\n1s mute C A\n1s mute C B\n1.59s heal"), 1_605)
  const ignored = tape.recording.entries.filter((entry) => entry.to === 0 && entry.ignored === "epoch 1 < 2")
  const labels = labelledIn(tape.recording, { nowMs: 1_605, zoom: 300, show: ["log"], marked: [] }, 0, inEnglish)
    .map(({ text }) => text)
  assert.include(labels, `ignored: epoch 1 < 2 ×${ignored.length}`)
  assert.match(labels.join("|"), /\|events \d+–\d+, epoch 1 ×\d\d\|/)
  const saved = tape.recording.traceAt(1_605)
  assert.deepEqual(readTrace(JSON.stringify(saved)), saved)
})
