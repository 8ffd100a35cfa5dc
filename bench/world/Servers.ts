/** Starts the world on hostless or on Colyseus. A server runs until the scope closes. */
import { Effect } from "effect"
import type { EventEmitter } from "node:events"
import type { Socket } from "node:net"
import { fileURLToPath } from "node:url"
import * as BenchCluster from "../../src/programs/measure/bench/BenchCluster.ts"
import * as AskedProcess from "../../src/programs/measure/bench/hosted/AskedProcess.ts"
import type { Player } from "../../src/programs/measure/bench/hosted/Contender.ts"
import * as Lateness from "../../src/programs/measure/bench/hosted/Lateness.ts"
import * as Others from "../../src/programs/measure/bench/hosted/Others.ts"
import { BenchError } from "../../src/programs/measure/bench/NodeProcess.ts"
import type { Row } from "./Rows.ts"

/** A summary of one view. */
export interface Sight {
  readonly tick: number
  readonly objects: number
}

/**
 * All clients share one process, which could not decode everything. A witness decodes every view, a newcomer its first,
 * and the crowd only receives them. The server cannot tell them apart.
 */
export type Role = "witness" | "newcomer" | "crowd"

export interface WorldPlayer extends Player {
  readonly socket: EventEmitter
  readonly tcp: Socket
  /** Null for the crowd. */
  readonly first: Sight | null
  /** What a witness sees now. */
  readonly look?: () => Sight
}

export interface Server {
  readonly name: string
  readonly pid: number
  readonly followerPid?: number | undefined
  readonly join: (role: Role) => Promise<WorldPlayer>
  readonly rssMb: Effect.Effect<number, BenchError>
}

interface Players {
  readonly playersAt: (url: string, row: Row) => Server["join"]
}

interface Rules {
  readonly wrongSights: (row: Row, sights: ReadonlyArray<Sight>) => ReadonlyArray<Sight>
}

const load = <Module>(file: string): Effect.Effect<Module, BenchError> =>
  Effect.tryPromise({
    try: () => import(/* @vite-ignore */ Others.fileOf(file).href) as Promise<Module>,
    catch: (error) =>
      new BenchError({
        detail: `Cannot load the world. Run "npm run build" and "npm ci --prefix bench/hosted". ${String(error)}`
      })
  })

export const rules: Effect.Effect<Rules, BenchError> = load("/../world/rules.mjs")
export const colyseusPlayers: Effect.Effect<Players, BenchError> = load("/colyseusWorldPlayers.mjs")

export const hostless = Effect.fnUntraced(function*(row: Row) {
  const { playersAt } = yield* load<Players>("/../world/players.mjs")
  const cluster = yield* BenchCluster.make(row.isDurable ? 2 : 1, {
    command: [
      "serve",
      "--game",
      fileURLToPath(Others.fileOf("/../world/game.mjs")),
      "--election",
      "bully",
      ...BenchCluster.invited
    ],
    env: { WORLD_ROW: JSON.stringify(row) },
    more: (index, directory) => row.isDurable ? ["--data-dir", `${directory}/${index}`] : [],
    isSettled: () => true,
    startedMs: 0
  })
  const at = (yield* cluster.settle).findIndex(({ role }) => role === "host")
  const host = cluster.nodes()[at]!
  return {
    name: "hostless",
    pid: host.child.pid!,
    followerPid: cluster.nodes()[1 - at]?.child.pid,
    join: playersAt(host.page, row),
    rssMb: Effect.map(Lateness.look(host), ({ residentMB }) => residentMB)
  } satisfies Server as Server
})

export const colyseus = Effect.fnUntraced(function*(row: Row) {
  const { playersAt } = yield* colyseusPlayers
  const script = fileURLToPath(Others.fileOf("/colyseusWorldServer.mjs"))
  const { ask, pid } = yield* AskedProcess.start<Others.Answer>("the colyseus server", [script, JSON.stringify(row)])
  return {
    name: "colyseus",
    pid,
    join: playersAt(`http://127.0.0.1:${(yield* ask).port}`, row),
    rssMb: Effect.map(ask, ({ rssMb }) => rssMb)
  } satisfies Server as Server
})
