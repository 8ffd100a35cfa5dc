/** The servers to compare with. They and their dependencies are in a clone's `bench/hosted`, not in the package. */
import { Effect } from "effect"
import { fileURLToPath } from "node:url"
import * as Figures from "../../../cli/Figures.ts"
import { BenchError } from "../NodeProcess.ts"
import * as AskedProcess from "./AskedProcess.ts"
import type { Contender, Load } from "./Contender.ts"

export const names = ["colyseus", "colyseus-20", "ws", "floor"] as const
export type Name = typeof names[number]

/** Each server's scripts in that folder, and its flags. */
const servers: Readonly<Record<Name, readonly [scripts: string, ...flags: ReadonlyArray<string>]>> = {
  colyseus: ["colyseus"],
  "colyseus-20": ["colyseus", "--default-patch-rate"],
  ws: ["ws"],
  floor: ["ws", "--sparse"]
}

/** Relative to the built program. */
const directory = "../../bench/hosted"
export const fileOf = (name: string): URL => new URL(directory + name, import.meta.url)

interface Players {
  readonly playersAt: (port: number) => Contender["connect"]
}

export interface Answer {
  readonly port: number
  readonly lateMs: ReadonlyArray<number>
  readonly rssMb: number
}

/** Loads a server's client code. Fails if it is not installed. */
export const find = (name: Name): Effect.Effect<Players, BenchError> =>
  Effect.tryPromise({
    try: () => import(/* @vite-ignore */ fileOf(`/${servers[name][0]}Players.mjs`).href) as Promise<Players>,
    catch: () =>
      new BenchError({
        detail:
          `--beside ${name} needs a clone of hostless. Run "npm run build" and "npm ci --prefix bench/hosted" there.`
      })
  })

/** The server runs until the scope closes. */
export const start = Effect.fnUntraced(function*(name: Name, { game, hz, players }: Load) {
  const { playersAt } = yield* find(name)
  const [scripts, ...flags] = servers[name]
  const args = [fileURLToPath(fileOf(`/${scripts}Server.mjs`)), game, `${players}`, `${hz}`, ...flags]
  const { ask, pid } = yield* AskedProcess.start<Answer>(`the ${name} server`, args)
  return {
    pid,
    connect: playersAt((yield* ask).port),
    health: Effect.map(ask, ({ lateMs, rssMb }) => ({ lateMs: Figures.distribution(lateMs), rssMb }))
  } satisfies Contender as Contender
})
