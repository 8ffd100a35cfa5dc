/** Checks the models in `model/` with Spin, which generates a verifier in C. */
import { cpSync, mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { complete, has, root } from "../../journeys/process/commands.ts"

/** The macros at the top of the model's files. */
export type Bounds = Readonly<
  & Record<"NODES" | "FOUNDERS" | "EPOCHS" | "MOVES" | "FAULTS", number>
  & Partial<Record<"POWER_CUTS" | "SERVERS" | "OPERATOR", 1>>
  & {
    /** The default is `majority`. */
    model?: "founding" | "pair" | "updates"
  }
>

export interface Result {
  /** The name of the assertion that failed, or null if every reachable state was checked. */
  readonly violated: string | null
  readonly states: number
  /** The steps that lead to the violation. */
  readonly trail: string
}

export const isMissing: boolean = !has("spin") || !has("gcc")
if (isMissing) console.log("The model is not checked: install spin and gcc (apt-get install spin gcc libc6-dev).")

/** Explores all states within the bounds, optionally `without` one rule. Optimising only pays for a large instance. */
export const check = async (
  { model, ...bounds }: Bounds,
  { optimise = false, without }: { readonly optimise?: boolean; readonly without?: string } = {}
): Promise<Result> => {
  const file = `${model ?? "majority"}.pml`
  const directory = mkdtempSync(join(tmpdir(), "hostless-model-"))
  const run = (...command: ReadonlyArray<string>) => complete(directory, ...command)
  const macros = Object.entries({ ...bounds, WITHOUT: without ?? 0 }).map(([name, value]) => `-D${name}=${value}`)
  try {
    cpSync(join(root, "model"), directory, { recursive: true })
    await run("spin", ...macros, "-a", file)
    await run("gcc", optimise ? "-O2" : "-O0", "-w", "-DSAFETY", "-DNOREDUCE", "-DNOFAIR", "-o", "pan", "pan.c")
    // With -E, a state in which no node can act is not an error. Every run reaches one at the bounds.
    const report = await run("./pan", "-E", "-n", "-m100000", optimise ? "-w24" : "-w20")
    const states = Number(/([\d.e+]+) states, stored/.exec(report)?.[1])
    const violated = /assertion violated +!\((\w+)\)/.exec(report)?.[1] ?? null
    if (violated !== null) {
      const steps = (await run("spin", ...macros, "-t", "-T", "-B", file)).match(/^(?:epoch|group|pair) .*/gm) ?? []
      return { violated, states, trail: steps.join("\n") }
    }
    if (!/errors: 0\b/.test(report) || /not completed|too small|out of memory/i.test(report)) {
      throw new Error(`Spin did not explore every state:\n${report}`)
    }
    return { violated, states, trail: "" }
  } finally {
    rmSync(directory, { recursive: true, force: true })
  }
}
