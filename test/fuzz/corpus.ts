/** A corpus directory has one file per target, with one base64 input per line. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { Guide } from "./Guide.ts"
import type { Target } from "./Target.ts"

/** The committed corpus. It is small, and each input adds coverage. */
export const small = fileURLToPath(new URL("corpus", import.meta.url))

const pathOf = (directory: string, { name }: Target): string => join(directory, `${name.replaceAll(" ", "-")}.txt`)

export const read = (directory: string, target: Target): ReadonlyArray<Uint8Array> => {
  const path = pathOf(directory, target)
  if (!existsSync(path)) return []
  return readFileSync(path, "utf8").split("\n").filter(Boolean).map((line) => Buffer.from(line, "base64"))
}

export const write = (directory: string, target: Target, inputs: ReadonlyArray<Uint8Array>): void => {
  mkdirSync(directory, { recursive: true })
  writeFileSync(pathOf(directory, target), inputs.map((input) => `${Buffer.from(input).toString("base64")}\n`).join(""))
}

const fewMax = 100
const shortBytesMax = 1_500

/** Picks inputs, shortest first, that cover all the blocks that these reach beyond the target's seeds. */
export const fewest = async (target: Target, inputs: ReadonlyArray<Uint8Array>): Promise<ReadonlyArray<Uint8Array>> => {
  const guide = new Guide()
  const runsMore = async (input: Uint8Array): Promise<boolean> => {
    const before = guide.edges()
    guide.begin()
    await target.run(input)
    guide.learn(input)
    return guide.edges() > before
  }
  for (const seed of target.seeds()) await runsMore(seed)
  const few: Array<Uint8Array> = []
  for (const input of inputs.toSorted((a, b) => a.length - b.length)) {
    if (input.length <= shortBytesMax && few.length < fewMax && await runsMore(input)) few.push(input)
  }
  return few
}
