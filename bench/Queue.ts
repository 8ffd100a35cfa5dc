/**
 * `npm run bench -- queue`: the cost of a crowd that cannot fill a match. It runs a server's whole path for the queue in real
 * time: the players' requests, the reports, the main room's log, its journal rows and the matchmaker. The waiting rooms only
 * exist as states, so the figures leave out what any room or connection costs.
 */
import { Command, Options } from "@effect/cli"
import { Console, Effect, Fiber, Schema } from "effect"
import { RecordReader, RecordWriter } from "../src/core/cluster/RecordStream.ts"
import * as MatchRequests from "../src/core/room/MatchRequests.ts"
import * as Room from "../src/core/room/Room.ts"
import { digest } from "../src/core/room/SeatTokens.ts"
import { game } from "../src/entries/games.ts"
import * as Queueing from "../src/layers/clients/Queueing.ts"
import { RoomJournal } from "../src/layers/server/rooms/RoomJournal.ts"
import * as Figures from "../src/programs/cli/Figures.ts"
import * as OptionChecks from "../src/programs/cli/OptionChecks.ts"
import { type Epoch, mainRoom, type PeerId, type RoomId, type SeatId, type TokenHash } from "../src/protocol/Ids.ts"

const options = {
  rounds: OptionChecks.count("rounds", 1, 100, 3, "how many times to measure each size"),
  seconds: OptionChecks.count("seconds", 1, 600, 20, "how long each crowd waits"),
  standby: Options.boolean("standby").pipe(Options.withDescription("adds the work of a standby, as on PostgreSQL")),
  json: Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))
}

const sizes = [0, 1_000, 4_000]
const arrivesWithinMs = 4_000
const settlesWithinMs = 1_000
/** One party leaves and another arrives this often, so that every look has to examine everybody. */
const churnEveryMs = 100
const tickEveryMs = 1

/** No number of pairs fills teams of three. */
const Triples = game({
  name: "triples",
  players: { min: 6, max: 6 },
  queue: { teams: 2, rated: true },
  State: Schema.Struct({}),
  setup: () => ({}),
  moves: { pass: () => {} }
})

const node = "0".repeat(32) as PeerId
const reign = { epoch: 1 as Epoch, host: node }

const after = (before: Room.RoomState | null, draft: Room.Draft): Room.RoomState =>
  Room.apply(Triples, before, Room.numbered(draft, before), reign) as Room.RoomState

const opened = (room: RoomId): Room.RoomState => after(null, { _tag: "opened", room, seed: 1 })

const waitingRoom = (number: number): Room.RoomState => {
  const seats = [1, 2] as Array<SeatId>
  const skill = { mu: 15 + number * 7_919 % 800 / 40, sigma: 5 }
  const drafts: ReadonlyArray<Room.Draft> = [
    { _tag: "matched", request: { _tag: "party" } },
    ...seats.map((seat): Room.Draft => ({
      _tag: "seated",
      seat,
      node,
      tokenHash: digest(`${number} ${seat}`) as TokenHash,
      profile: { name: "Ada", color: "#000000" },
      account: { id: `${number} ${seat}`, data: null, record: { player: "0".repeat(32), skill } }
    })),
    { _tag: "matched", request: { _tag: "roster" } },
    ...seats.map((seat): Room.Draft => ({ _tag: "acted", seat, act: "ready", ballot: 0 }))
  ]
  return drafts.reduce(after, opened(`code--${number}` as RoomId))
}

const msOf = ({ system, user }: NodeJS.CpuUsage): number => (system + user) / 1_000
const cpuMs = (): number => msOf(process.cpuUsage())
/** The time in which other threads and processes had the core is not the queue's. */
const threadMs = (): number => msOf(process.threadCpuUsage())

const crowd = Effect.fnUntraced(function*(size: number, seconds: number, hasStandby: boolean) {
  const arrivals = size === 0 ? 0 : size + seconds * 1_000 / churnEveryMs
  const states = Array.from({ length: arrivals }, (_, number) => waitingRoom(number))
  const rooms = new Map(states.map((state) => [state.room, state]))
  let main = opened(mainRoom)
  const journal = new RoomJournal(Triples, 0, reign.epoch, new RecordWriter(false))
  const writer = new RecordWriter<"standby">(false)
  const reader = new RecordReader()
  const records: Array<Uint8Array> = []
  const scope = yield* Effect.scope
  const { betterRoom } = Queueing.make({
    game: Triples,
    open: () => Effect.die("The crowd has filled a match."),
    replica: { now: (room) => rooms.get(room) ?? null, follow: () => Effect.void },
    shown: () => main,
    wake: Effect.void,
    run: (task) => void Effect.runFork(task, { scope }),
    server: {
      submit: (say) =>
        Effect.sync(() => {
          const message = say(reign)
          if (message._tag !== "match" || !MatchRequests.matters(Triples, main, message.request)) return
          const before = main
          const draft = { _tag: "matched", request: message.request } as const
          main = after(before, draft)
          journal.push(before, Room.numbered(draft, before), main)
          journal.written(journal.take(main), true)
          if (hasStandby) records.push(writer.record("standby", main))
        })
    }
  })
  const arrive = ({ room, seats }: Room.RoomState) =>
    Effect.forEach(
      seats,
      ({ seat }) => Effect.forkScoped(betterRoom(room, { seat: () => seat, avoided: [], connection: {} }))
    )

  const beganMs = cpuMs()
  let ticked = { threadMs: threadMs(), atMs: performance.now() }
  const delays: Array<{ readonly ms: number; readonly fromMs: number; readonly untilMs: number }> = []
  const collections: Array<{ readonly startTime: number; readonly duration: number }> = []
  const observer = new PerformanceObserver((list) => collections.push(...list.getEntries()))
  observer.observe({ entryTypes: ["gc"] })
  const timer = setInterval(() => {
    const now = { threadMs: threadMs(), atMs: performance.now() }
    const ms = Math.min(now.threadMs - ticked.threadMs, now.atMs - ticked.atMs)
    if (ms > tickEveryMs) delays.push({ ms, fromMs: ticked.atMs, untilMs: now.atMs })
    ticked = now
    const record = records.shift()
    if (record !== undefined) reader.read(mainRoom, record)
  }, tickEveryMs)
  const requests: Array<ReadonlyArray<Fiber.Fiber<unknown>>> = []
  for (let step = 1; step <= arrivesWithinMs / 10; step++) {
    while (requests.length < size * step * 10 / arrivesWithinMs) requests.push(yield* arrive(states[requests.length]!))
    yield* Effect.sleep(10)
  }
  yield* Effect.sleep(settlesWithinMs)
  for (let step = 0; step < seconds * 1_000 / churnEveryMs; step++) {
    if (size > 0) {
      yield* Fiber.interruptAll(requests[step]!)
      requests.push(yield* arrive(states[requests.length]!))
    }
    yield* Effect.sleep(churnEveryMs)
  }
  clearInterval(timer)
  observer.disconnect()
  const listed = main.queue?.waiting.filter(({ parties }) => parties.length > 0).length ?? 0
  if (listed < 0.98 * size) return yield* Effect.die(`Only ${listed} of ${size} parties are in the queue.`)
  const own = delays.filter(({ fromMs, untilMs }) =>
    collections.every(({ duration, startTime }) => startTime > untilMs || startTime + duration < fromMs)
  )
  const longest = (all: typeof delays): number => Math.max(0, ...all.map(({ ms }) => ms))
  return { cpuMs: cpuMs() - beganMs, longestMs: longest(delays), ownMs: longest(own) }
}, Effect.scoped)

const measured = Effect.fnUntraced(function*(rounds: number, seconds: number, hasStandby: boolean) {
  yield* crowd(1_000, 3, hasStandby)
  const runs: Array<{ size: number; cpuMs: number; longestMs: number; ownMs: number }> = []
  for (let round = 0; round < rounds; round++) {
    for (const size of sizes) runs.push({ size, ...yield* crowd(size, seconds, hasStandby) })
  }
  const of = (size: number) => runs.filter((run) => run.size === size)
  // An empty queue shows what the measurement itself costs.
  const emptyMs = Math.min(...of(0).map((run) => run.cpuMs))
  return sizes.slice(1).map((size) => ({
    size,
    cpuMs: Figures.distribution(of(size).map((run) => run.cpuMs - emptyMs)),
    ownMs: Figures.distribution(of(size).map((run) => run.ownMs)),
    longestMs: Figures.distribution(of(size).map(({ longestMs }) => longestMs))
  }))
})

export const command = Command.make(
  "queue",
  options,
  ({ json, rounds, seconds, standby }) =>
    Effect.flatMap(measured(rounds, seconds, standby), (rows) =>
      Console.log(
        json ? JSON.stringify(rows, null, 2) : Figures.table([
          Figures.titles("ms"),
          ...rows.map((row) => Figures.row(`CPU time of ${row.size} parties`, row.cpuMs)),
          ...rows.map(({ ownMs, size }) => Figures.row(`longest delay of a tick with ${size}`, ownMs)),
          ...rows.map(({ longestMs, size }) => Figures.row(`including garbage collections, with ${size}`, longestMs))
        ])
      ))
).pipe(Command.withDescription("Measures the queue with crowds that cannot fill a match."))
