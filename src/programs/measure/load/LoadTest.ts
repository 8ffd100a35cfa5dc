/** Seats the players in new rooms, lets them play for a while, and has them leave. */
import type { ClientError } from "../../../browser/client/ClientError.ts"
import { connectIn } from "../../../browser/client/connect.ts"
import type { ConnectedRoom } from "../../../browser/client/ConnectedRoom.ts"
import type { Endpoint } from "../../../browser/client/Transport.ts"
import { type Clock, sleep } from "../../../browser/webrtc/Clock.ts"
import { stripped } from "../../../core/data/ClientValues.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { RoomOptions } from "../../../protocol/Match.ts"
import { distribution } from "../../cli/Figures.ts"
import type { Report } from "./Report.ts"
import { Durations, Tally } from "./Tally.ts"

type Bot = NonNullable<AnyGame["bot"]>

/** One player of a load test: a bot on the client that pages use, which times each move until a view confirms it. */
class Player {
  private readonly memory: Record<string, unknown> = {}
  private isActing = false
  private trouble: string | null = null
  /** When each unacknowledged input was sent, by its number. */
  private readonly sentAtMs = new Map<number, number>()

  constructor(
    readonly room: ConnectedRoom,
    private readonly bot: Bot,
    private readonly clock: Clock,
    private readonly tally: Tally
  ) {
    room.onError(tally.report)
    room.onRollback(() => tally.report({ reason: "rollback", message: "Confirmed play was undone." }))
    room.updates.add(() => {
      this.timeInputs()
      this.checkConnection()
    })
  }

  get unanswered(): number {
    return this.sentAtMs.size + Number(this.isActing)
  }

  move(): void {
    const { bot, clock, room } = this
    const { isClosed, match, privateView, seat, view } = room
    if (isClosed || seat === null || this.isActing) return
    if (match !== null && match.stage !== "playing") return match.ready ? undefined : room.setReady()
    if (match?.players.includes(seat) === false) return
    try {
      const { action, input } = bot({
        view,
        privateView,
        seat,
        mayMove: room.turn?.mine,
        random: clock.random,
        memory: this.memory
      })
      if (input != null) room.setInput(stripped(room.game!.Input, input))
      this.timeInputs()
      if (action !== undefined) void this.act(action)
    } catch (error) {
      this.tally.report({ reason: "bot", message: `Cannot make a move: ${String(error)}` })
    }
  }

  private async act(action: unknown): Promise<void> {
    const { clock, room, tally } = this
    const startMs = clock.nowMs()
    this.isActing = true
    const error = await room.sendMove(action).then(() => null, (failure: ClientError) => failure)
    this.isActing = false
    if (error !== null && error.reason !== "refused") return tally.report(error)
    if (error !== null) tally.refused++
    tally.action.add(clock.nowMs() - startMs)
  }

  private timeInputs(): void {
    const { ledger } = this.room.client.play
    if (ledger === null) return this.sentAtMs.clear()
    const nowMs = this.clock.nowMs()
    for (const [number] of ledger.pending) this.sentAtMs.getOrInsert(number, nowMs)
    for (const [number, atMs] of this.sentAtMs) {
      if (number > ledger.acknowledged[0]) break
      this.tally.input.add(nowMs - atMs)
      this.sentAtMs.delete(number)
    }
  }

  private checkConnection(): void {
    const { fault, status } = this.room.connection
    const reason = fault !== undefined ? "fault" : status === "reconnecting" ? "disconnected" : null
    if (reason !== null && reason !== this.trouble) {
      this.tally.report({
        reason,
        message: `Room ${this.room.id}: ${fault?.message ?? "A player lost the connection."}`
      })
    }
    this.trouble = reason
  }
}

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
  let next = 0
  let hasFailed = false
  const seatSome = async (end: number): Promise<void> => {
    while (next < end && !hasFailed && !isStopped()) {
      const index = next++
      const startMs = clock.nowMs()
      const bytes = { received: 0, sent: 0 }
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
  const tally = new Tally()
  const lag = new Durations()
  const seated = await seatAll(plan, clock, tally, isStopped)
  const players = [...seated.keys()]
  for (const bytes of seated.values()) bytes.received = bytes.sent = 0

  const startMs = clock.nowMs()
  const everyMs = 1_000 / plan.rate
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
