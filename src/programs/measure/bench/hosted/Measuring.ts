/** Puts one server under load: players join, change direction and count what they receive. */
import { Effect } from "effect"
import { readFileSync } from "node:fs"
import * as Figures from "../../../cli/Figures.ts"
import { BenchError } from "../NodeProcess.ts"
import type { Contender, Load, Player } from "./Contender.ts"
import * as Lateness from "./Lateness.ts"

/** The number of players that join concurrently. */
const seatsAtOnce = 32

/** A process's CPU time from /proc, which counts hundredths of a second. Null without /proc. */
export const processorSeconds = (pid: number): number | null => {
  try {
    const [user, system] = readFileSync(`/proc/${pid}/stat`, "latin1").split(") ")[1]!.split(" ").slice(11, 13)
    return (Number(user) + Number(system)) / 100
  } catch {
    return null
  }
}

/** The size of the WebSocket frame header for a payload. */
const headerBytes = (bytes: number): number => bytes < 126 ? 2 : bytes < 65_536 ? 4 : 10

/** Each input differs in direction from the previous one. */
const turns = {
  gather: [{ dx: 1, dy: 0 }, { dx: 0, dy: 1 }, { dx: -1, dy: 0 }, { dx: 0, dy: -1 }],
  pong: [{ move: 1 }, { move: -1 }]
}

/** What all players received. `latencyMs` is the time from sending an input to the view that acknowledges it. */
const nothingSent = () => ({ bytes: 0, messages: 0, latencyMs: [] as Array<number> })

/** Sends inputs at random intervals, `inputsPerSecond` on average. Returns a function that stops it. */
export const keepTurning = (
  player: Player,
  { game, inputsPerSecond }: Pick<Load, "game" | "inputsPerSecond">,
  sentAtMs?: Map<number, number>
) => {
  let number = 0
  const pauseMs = (): number => (0.5 + Math.random()) * 1_000 / inputsPerSecond
  const turn = (): void => {
    number++
    sentAtMs?.set(number, performance.now())
    player.send(number, turns[game][number % turns[game].length])
    timer = setTimeout(turn, pauseMs())
  }
  let timer = setTimeout(turn, pauseMs())
  return () => clearTimeout(timer)
}

export const rounded = (value: number, digits: number): number => Number(value.toFixed(digits))

export const measure = Effect.fnUntraced(function*({ connect, health, pid }: Contender, load: Load) {
  const count = load.rooms * load.players
  let sent = nothingSent()
  const seat = Effect.fnUntraced(function*(number: number) {
    const sentAtMs = new Map<number, number>()
    const took = (bytes: number): void => {
      sent.messages++
      sent.bytes += bytes + headerBytes(bytes)
    }
    const applied = (last: number): void => {
      for (const [input, atMs] of sentAtMs) {
        if (input <= last && sentAtMs.delete(input)) sent.latencyMs.push(performance.now() - atMs)
      }
    }
    const player = yield* Effect.tryPromise(() => connect(Math.floor(number / load.players), number, { took, applied }))
      .pipe(
        Effect.timeout("1 minute"),
        Effect.mapError((error) =>
          new BenchError({ detail: `A player could not get a seat: ${String(error.cause ?? error)}` })
        )
      )
    yield* Effect.addFinalizer(() => Effect.sync(player.close))
    return { player, sentAtMs }
  })
  const waited = yield* Lateness.waiter
  const seated = yield* Effect.forEach(Array(count).keys(), seat, { concurrency: seatsAtOnce })
  const ends = seated.map(({ player, sentAtMs }) => keepTurning(player, load, sentAtMs))
  yield* Effect.addFinalizer(() => Effect.sync(() => ends.forEach((end) => end())))
  yield* Effect.sleep(load.warmUpSeconds * 1_000)

  // The first answer is slow, and would distort the measurement.
  yield* Effect.all([health, Effect.sleep(200), health, waited])
  sent = nothingSent()
  const beganMs = performance.now()
  const spentBefore = processorSeconds(pid)
  yield* Effect.sleep(load.seconds * 1_000)
  const seconds = (performance.now() - beganMs) / 1_000
  const spent = processorSeconds(pid)
  const { bytes, latencyMs, messages } = sent
  sent = nothingSent()
  const { lateMs: { p50, p99 }, rssMb } = yield* health
  return {
    cpuCores: spent === null || spentBefore === null ? null : rounded((spent - spentBefore) / seconds, 3),
    bytesPerClientPerSecond: rounded(bytes / count / seconds, 0),
    messagesPerClientPerSecond: rounded(messages / count / seconds, 1),
    lateMs: { p50, p99 },
    waitingLateMs: Figures.distribution(yield* waited),
    latencyMs: Figures.distribution(latencyMs),
    rssMb: rounded(rssMb, 0)
  }
})

export type Measured = Effect.Effect.Success<ReturnType<typeof measure>>
