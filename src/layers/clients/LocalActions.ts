/** Sends the actions of a bot or program that runs on a node or gateway, and reads their results from its replica. */
import { Effect } from "effect"
import * as ActionQueue from "../../core/client/session/ActionQueue.ts"
import * as Actions from "../../core/room/Actions.ts"
import { sendAgainAfterMs } from "../../core/room/InputLedger.ts"
import type { RoomState } from "../../core/room/Room.ts"
import type { AnyGame } from "../../games/Game.ts"
import type * as Action from "../../protocol/Action.ts"
import type { RoomId, SeatToken, Seq, TokenHash } from "../../protocol/Ids.ts"
import type { InputMessage } from "../../protocol/Input.ts"
import type { ReignRef } from "../../protocol/Reign.ts"
import { ActionError } from "../../services/clients/GameClient.ts"
import type { RelayedBatch } from "../../services/clients/ServedClient.ts"
import type { ReplicaService } from "../../services/host/Replica.ts"
import * as Monotonic from "../../services/node/Monotonic.ts"
import { background } from "../../services/node/Supervisor.ts"
import { PendingActions } from "./PendingActions.ts"
import { freshToken, hashToken } from "./Tokens.ts"

const senders = new WeakMap<RelayedBatch["actions"], TokenHash>()

/** A session asks for it with each view, until the batch has its result. */
export const senderOf = ({ actions, sender }: RelayedBatch): TokenHash =>
  senders.get(actions) ?? senders.set(actions, hashToken(sender)).get(actions)!

/** The message that asks the host to apply a batch. */
export const requestOf = (room: RoomId, by: Action.Actor, batch: RelayedBatch) => (reign: ReignRef): InputMessage => ({
  _tag: "actions",
  reign,
  room,
  by,
  sender: senderOf(batch),
  number: batch.number,
  since: batch.since,
  ...batch.account && { account: batch.account },
  ...batch.limited && { limited: batch.limited },
  ...batch.seen && { seen: batch.seen },
  actions: batch.actions
})

export interface Dependencies {
  readonly game: AnyGame
  readonly replica: Pick<ReplicaService, "barred" | "follow" | "now">
  /** Starts a background task that ends with the node. */
  readonly run: (task: Effect.Effect<void>) => unknown
}

/** One sender's actions in one room. It needs a fiber only while some are pending. */
export class LocalActions {
  private queue = ActionQueue.empty
  private readonly pending = new PendingActions()
  private readonly changed = Effect.unsafeMakeLatch(false)
  private sender: SeatToken | null = null
  private isSending = false
  /** Why no more actions are accepted, or null. */
  private closed: string | null = null

  constructor(
    private readonly deps: Dependencies,
    private readonly room: RoomId,
    private readonly relay: (batch: RelayedBatch, spectator: string | null) => Effect.Effect<void>
  ) {}

  send(action: unknown, spectator: string | null, seenSeq?: Seq): Effect.Effect<void, ActionError> {
    const { game, replica, run } = this.deps
    const detail = Actions.refusalOf(game, spectator !== null)
    if (detail !== null) return Effect.fail(new ActionError({ reason: "refused", detail }))
    return this.pending.await((id) => {
      const seen = seenSeq ?? replica.now(this.room)?.seq ?? null
      this.update(ActionQueue.push(this.queue, { id, action, spectator, seen }, Actions.checksOf(game)))
      if (this.closed !== null) this.close(this.closed)
      if (this.isSending || this.isIdle) return
      this.isSending = true
      run(Effect.scoped(this.sendAll()))
    })
  }

  /** Gives up all pending and future actions. `why` is a clause such as "the player left the seat". */
  close(why: string): void {
    this.closed = why
    this.update(ActionQueue.abandon(this.queue, "all", why))
  }

  private get isIdle(): boolean {
    return this.queue.flight === null && this.queue.waiting.length === 0
  }

  private update([queue, settled]: readonly [ActionQueue.ActionQueue, ReadonlyArray<ActionQueue.Settled>]): void {
    this.queue = queue
    settled.forEach(this.pending.settle)
    if (settled.length > 0) this.changed.unsafeOpen()
  }

  private settleFrom(state: RoomState, sender: SeatToken): void {
    const { flight } = this.queue
    const result = flight && Actions.resultOf(state, hashToken(sender), flight)
    if (result !== null) this.update(ActionQueue.settle(ActionQueue.answered(this.queue, result), state.seq))
    if (state.ended) this.update(ActionQueue.abandon(this.queue, "all", "the room ended"))
    else if (state.sealed !== undefined) this.update(ActionQueue.outdated(this.queue, null))
  }

  private sendAll() {
    return Effect.gen(this, function*() {
      this.sender ??= yield* freshToken
      const { sender } = this
      const shown: { state: RoomState | null } = { state: null }
      yield* this.deps.replica.follow(this.room, ({ state }) => {
        if (state.reign.epoch !== shown.state?.reign.epoch) {
          this.queue = ActionQueue.sendAgain(this.queue)
          this.changed.unsafeOpen()
        }
        shown.state = state
        this.settleFrom(state, sender)
      })
      yield* background(
        "barred room watcher",
        Effect.map(
          this.deps.replica.barred(this.room),
          ({ reason }) => this.update(ActionQueue.abandon(this.queue, "all", `the room was refused (${reason})`))
        )
      )
      while (!this.isIdle) {
        this.changed.unsafeClose()
        const nowMs = Monotonic.nowMs(yield* Effect.clock)
        const [queue, batch] = shown.state === null
          ? [this.queue, null]
          : ActionQueue.due(this.queue, shown.state.seq, true, nowMs)
        this.queue = queue
        if (batch !== null) yield* this.relay({ ...batch, sender }, batch.spectator)
        if (!this.isIdle) yield* Effect.timeoutOption(this.changed.await, sendAgainAfterMs)
      }
      this.isSending = false
    })
  }
}
