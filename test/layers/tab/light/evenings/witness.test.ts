/** The oracle itself, on histories that are written by hand. */
import { assert, it } from "vitest"
import type { Note } from "../Pupil.ts"
import { Risks } from "./Risks.ts"
import { type Sight, Witness } from "./Witness.ts"

type Step = Partial<Sight> | "choice" | "met" | "wait"

/** The player has long had seat 1 and note 1, and has just seen note 2. Returns the broken promises. */
const judge = (steps: ReadonlyArray<Step>) => {
  const [risks, broken] = [new Risks(), new Set<string>()]
  const witness = new Witness(risks, new Map(), (promise) => broken.add(promise))
  let sight: Sight = { atMs: 0, ledger: [1], seat: 1, sent: [], notices: 0 }
  const see = (change: Partial<Sight>) => witness.saw(sight = { ...sight, ...change, atMs: sight.atMs + 100 }, 100)
  for (const step of ["wait", { ledger: [1, 2] }, ...steps, "wait"] satisfies Array<Step>) {
    if (step === "wait") Array.from({ length: 100 }, () => see({}))
    else if (step === "choice") risks.chose(sight.atMs, 2)
    else if (step === "met") risks.met(sight.atMs)
    else see(step)
  }
  return [...broken].join()
}

const toldLoss = { ledger: [1], notices: 1 }
const result = (number: number, state: Note["state"]) => ({ sent: [{ number, state, settledAtMs: 10_000 }] })

it.each<[string, Array<Step>, string]>([
  ["a repeated note", [{ ledger: [1, 2, 2] }], "exactly once"],
  ["a refused note that was applied", [result(2, "refused")], "exactly once"],
  ["a confirmed note that never shows", [result(3, "confirmed")], "kept,told"],
  ["another order", [{ ledger: [2, 1] }], "kept"],
  ["a loss without a choice", [toldLoss], "no false notice,kept"],
  ["a loss after a choice", ["choice", toldLoss], ""],
  ["a loss of play in the checkpoint", ["wait", "choice", toldLoss], "kept"],
  ["a loss of play after the sides have met", [
    "choice",
    "met",
    {},
    { ledger: [1, 2, 3] },
    { ledger: [1, 2], notices: 1 }
  ], "kept"],
  ["a silent loss", ["choice", { ledger: [1] }], "told"],
  ["a repeated notice", ["choice", toldLoss, "met", { notices: 2 }], "no false notice"],
  ["a notice long after the choice", ["choice", "met", "wait", { notices: 1 }], "no false notice"],
  ["another seat", ["choice", { seat: 2 }], "seated"],
  ["no seat", [{ seat: null }], "seated"]
])("judges %s", (_, steps, broken) => assert.equal(judge(steps), broken))
