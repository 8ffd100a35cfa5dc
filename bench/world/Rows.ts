/** The worlds that the benchmark runs. Their rules are in `bench/world/rules.mjs`. */
import { Effect } from "effect"
import { BenchError } from "../../src/programs/measure/bench/NodeProcess.ts"

export interface Row {
  readonly name: string
  readonly objects: number
  readonly players: number
  /** Whether a player sees only what is near. */
  readonly hasRange: boolean
  /** The share of the objects that move in every tick. */
  readonly movingPercent: number
  /** Whether hostless runs with a follower and a journal. */
  readonly isDurable: boolean
}

const row = (sight: "near" | "all", objects: number, players: number): Row => ({
  name: `${sight}-${objects}-${players}`,
  objects,
  players,
  hasRange: sight === "near",
  movingPercent: 10,
  isDurable: false
})

const rows: ReadonlyArray<Row> = [
  ...(["near", "all"] as const).flatMap((sight) =>
    [2_000, 20_000].flatMap((objects) => [8, 100].map((players) => row(sight, objects, players)))
  ),
  { ...row("near", 2_000, 50), name: "moving-2000-50", movingPercent: 100 },
  { ...row("near", 2_000, 50), name: "durable-2000-50", isDurable: true }
]

const matches = ({ name }: Row, start: string): boolean => `${name}-`.startsWith(`${start}-`)

/** `list` has names, or their first parts, separated by commas. */
export const select = (list: string | undefined): Effect.Effect<ReadonlyArray<Row>, BenchError> => {
  const asked = list?.split(",").map((name) => name.trim())
  const unknown = asked?.find((start) => !rows.some((one) => matches(one, start)))
  return unknown === undefined
    ? Effect.succeed(rows.filter((one) => asked?.some((start) => matches(one, start)) ?? true))
    : new BenchError({
      detail: `There is no row "${unknown}". The rows are ${rows.map(({ name }) => name).join(", ")}.`
    })
}
