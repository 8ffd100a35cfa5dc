/** Seats the players in new rooms, lets them play for a while, and has them leave. */
import type { ClientError } from "../../client/ClientError.ts"
import { connectIn } from "../../client/connect.ts"
import type { ConnectedRoom } from "../../client/ConnectedRoom.ts"
import type { Endpoint } from "../../client/Transport.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import { type Clock, sleep } from "../../webrtc/Clock.ts"
import { distribution } from "../Figures.ts"
import { type Bot, Player } from "./Player.ts"
import type { Report } from "./Report.ts"
import { Durations, Tally } from "./Tally.ts"

export interface Plan {
  readonly game: AnyGame
  readonly bot: Bot
  /** The only node that players use, whichever others it advertises. */
  readonly endpoint: Endpoint
  readonly players: number
  readonly roomSize: number
  readonly seconds: number
  /** How often per second each player's bot is asked for a move. */
  readonly rate: number
  readonly options: RoomOptions | undefined
  /** One for each player, or none. */
  readonly tokens: ReadonlyArray<string>
}

const joiningMax = 8
/** How long the last moves may take. */
const graceMs = 5_000
const leavingMs = 500

interface Bytes {
  received: number
  sent: number
}

const counting = (endpoint: Endpoint, bytes: Bytes): Endpoint => ({
  ...endpoint,
  open: (events) => {
    const socket = endpoint.open({
      ...events,
      message: (body) => {
        bytes.received += body.length
        events.message(body)
      }
    })
    return {
      close: () => socket.close(),
      send: (body) => {
        bytes.sent += body.length
        socket.send(body)
      }
    }
  }
})

/** It stops at the first player who cannot join, because the rest would only repeat that. */
const seatAll = async (
  plan: Plan,
  clock: Clock,
  tally: Tally,
  isStopped: () => boolean
): Promise<Map<Player, Bytes>> => {
  const { bot, endpoint, game, options, players, roomSize, tokens } = plan
  const prefix = `load-${Math.floor(clock.random() * 36 ** 6).toString(36)}`
  const seated = new Map<Player, Bytes>()
  let [next, hasFailed] = [0, false]
  const seatSome = async (end: number): Promise<void> => {
    while (next < end && !hasFailed && !isStopped()) {
      const [index, startMs, bytes] = [next++, clock.nowMs(), { received: 0, sent: 0 }]
      const endpoints = [counting(endpoint, bytes)]
      const room = `${prefix}-${index % Math.ceil(players / roomSize) + 1}`
      const own = { name: `Load ${index + 1}`, token: tokens[index], transport: { endpoints: async () => endpoints } }
      try {
        const connected = await connectIn({ game, options, room, ...own }, null, clock)
        tally.join.add(clock.nowMs() - startMs)
        seated.set(new Player(connected as ConnectedRoom, bot, clock, tally), bytes)
      } catch (error) {
        hasFailed = true
        tally.report(error as ClientError)
      }
    }
  }
  await seatSome(1)
  await Promise.all(Array.from({ length: joiningMax }, () => seatSome(players)))
  return seated
}

export const run = async (plan: Plan, clock: Clock, isStopped = (): boolean => false): Promise<Report> => {
  const [tally, lag] = [new Tally(), new Durations()]
  const seated = await seatAll(plan, clock, tally, isStopped)
  const players = [...seated.keys()]
  for (const bytes of seated.values()) bytes.received = bytes.sent = 0

  const [startMs, everyMs] = [clock.nowMs(), 1_000 / plan.rate]
  await Promise.all(players.map(async (player) => {
    let dueMs = startMs + clock.random() * everyMs
    while (dueMs < startMs + plan.seconds * 1_000 && !isStopped()) {
      await sleep(clock, Math.max(0, Math.ceil(dueMs - clock.nowMs())))
      lag.add(clock.nowMs() - dueMs)
      player.move()
      // A fixed interval would meet the server's tick at the same point every time.
      dueMs = Math.max(clock.nowMs(), dueMs + everyMs * (0.8 + 0.4 * clock.random()))
    }
  }))
  const endMs = clock.nowMs()
  const seconds = (endMs - startMs) / 1_000
  const perSecond = (way: keyof Bytes) =>
    distribution(Array.from(seated.values(), (bytes) => bytes[way] / (seconds || 1)), 0)
  const bytesPerSecond = { received: perSecond("received"), sent: perSecond("sent") }

  const unanswered = (): number => players.reduce((sum, player) => sum + player.unanswered, 0)
  while (unanswered() > 0 && clock.nowMs() < endMs + graceMs) await sleep(clock, 50)
  const latencyMs = {
    join: tally.join.distribution,
    input: tally.input.distribution,
    action: tally.action.distribution
  }
  const report: Report = {
    game: plan.game.name,
    players: { wanted: plan.players, seated: players.length },
    rooms: new Set(players.map(({ room }) => room.id)).size,
    seconds: Math.round(seconds * 10) / 10,
    moves: {
      source: plan.bot === plan.game.bot ? "bot" : "schemas",
      answered: latencyMs.input.samples + latencyMs.action.samples,
      refused: tally.refused,
      unanswered: unanswered()
    },
    latencyMs,
    bytesPerSecond,
    ownLagMs: lag.distribution,
    problems: [...tally.problems.values()]
  }
  for (const { room } of players) room.leave()
  await sleep(clock, leavingMs)
  return report
}
