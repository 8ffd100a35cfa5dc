/** One player of a load test: a bot on the client that pages use, which times each move until a view confirms it. */
import type { ClientError } from "../../client/ClientError.ts"
import type { ConnectedRoom } from "../../client/ConnectedRoom.ts"
import { stripped } from "../../core/ClientValues.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { Clock } from "../../webrtc/Clock.ts"
import type { Tally } from "./Tally.ts"

export type Bot = NonNullable<AnyGame["bot"]>

export class Player {
  private memory: unknown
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
    this.memory = bot.start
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
      const { action, input, memory } = bot.think(view, seat, this.memory, clock.random, privateView)
      this.memory = memory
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
    const error = await room.send(action).then(() => null, (failure: ClientError) => failure)
    this.isActing = false
    if (error !== null && error.reason !== "refused") return tally.report(error)
    if (error !== null) tally.refused++
    tally.action.add(clock.nowMs() - startMs)
  }

  private timeInputs(): void {
    const { ledger } = this.room.client.play
    if (ledger === null) return this.sentAtMs.clear()
    const nowMs = this.clock.nowMs()
    for (const [number] of ledger.pending) if (!this.sentAtMs.has(number)) this.sentAtMs.set(number, nowMs)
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
