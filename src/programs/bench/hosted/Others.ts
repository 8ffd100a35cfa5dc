/** Servers to compare with. They and their packages are in a clone's `bench/hosted`, and no part of the program. */
import { Effect } from "effect"
import { fileURLToPath } from "node:url"
import * as Figures from "../../Figures.ts"
import { BenchError } from "../NodeProcess.ts"
import * as AskedProcess from "./AskedProcess.ts"
import type { Contender, Load } from "./Contender.ts"

export const names = ["colyseus", "ws"] as const
export type Name = typeof names[number]

/** Seen from where the program is built to. */
const directory = "../../bench/hosted"
export const fileOf = (name: string): URL => new URL(directory + name, import.meta.url)

interface Players {
  readonly playersAt: (port: number) => Contender["connect"]
}

interface Answer {
  readonly port: number
  readonly lateMs: ReadonlyArray<number>
  readonly rssMb: number
}

/** Fails where that server cannot be had. */
export const find = (name: Name): Effect.Effect<Players, BenchError> =>
  Effect.tryPromise({
    try: () => import(/* @vite-ignore */ fileOf(`/${name}Players.mjs`).href) as Promise<Players>,
    catch: () =>
      new BenchError({
        detail:
          `--beside ${name} takes a clone of hostless, and there "npm run build" and "npm ci --prefix bench/hosted".`
      })
  })

/** There as long as the scope is open. */
export const start = Effect.fnUntraced(function*(name: Name, { game, hz, players }: Load) {
  const { playersAt } = yield* find(name)
  const script = fileURLToPath(fileOf(`/${name}Server.mjs`))
  const { ask, pid } = yield* AskedProcess.start<Answer>(`the server of ${name}`, [script, game, `${players}`, `${hz}`])
  return {
    pid,
    connect: playersAt((yield* ask).port),
    health: Effect.map(ask, ({ lateMs, rssMb }) => ({ lateMs: Figures.distribution(lateMs), rssMb }))
  } satisfies Contender as Contender
})
