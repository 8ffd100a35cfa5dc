/** Drives a thin client's pure session and carries out its outputs. Synchronous. */
import { Deferred, Effect, Struct } from "effect"
import type { PositionStore } from "../../core/client/session/Positions.ts"
import { PositionWriter } from "../../core/client/session/PositionWriter.ts"
import * as Session from "../../core/client/session/State.ts"
import { step } from "../../core/client/session/Step.ts"
import { confirm, renewing, type TokenStore } from "../../core/client/session/TokenChain.ts"
import { checksOf } from "../../core/room/Actions.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { Seq } from "../../protocol/Ids.ts"
import type { SeatId } from "../../protocol/Ids.ts"
import type { ClientMessage, Cluster, Lost, Welcome } from "../../protocol/Session.ts"
import { awaitsRepair } from "../../protocol/Subscription.ts"
import { guard } from "../../protocol/Validation.ts"
import { RoomView } from "../../protocol/View.ts"
import {
  ActionError,
  type ClusterView,
  type Notice,
  SeatError,
  type ShownView
} from "../../services/clients/GameClient.ts"
import type { Place } from "../../services/Discovery.ts"
import { Subscribers } from "../network/queues/Subscribers.ts"
import type { UdpEndpoint } from "../network/udp/UdpEndpoint.ts"
import { PendingActions } from "./PendingActions.ts"
import type { ServerSession } from "./ServerSession.ts"
import { randomToken } from "./Tokens.ts"

const noticesMax = 64

const isView = guard(RoomView)

const nobody: ClusterView = { epoch: null, host: null, nodes: [], rooms: [], log: null, pages: [] }

const viewOf = ({ _tag: _, elsewhere, ...rest }: Cluster): ClusterView => ({ ...rest, pages: elsewhere })

/** The pending results of `take`: getting the seat, and losing it. */
export interface Holder {
  readonly tokens: TokenStore | undefined
  readonly positions: PositionStore | undefined
  readonly got: Deferred.Deferred<SeatId, SeatError>
  readonly gone: Deferred.Deferred<never, SeatError>
}

interface Dependencies {
  readonly endpoint: UdpEndpoint
  readonly dateMs: () => number
  /** Called each time a server welcomes this client. */
  readonly welcomed: (welcome: typeof Welcome.Type) => void
  readonly learn: (places: ReadonlyArray<Place>) => void
  readonly games: Readonly<Record<string, AnyGame>>
  readonly inputRefused: (detail: string) => void
  readonly diverged?: (detail: string) => void
  /** A server runs an older version of the game or of the protocol. */
  readonly behind: (detail: string) => void
  /** A server runs a newer one. */
  readonly outdated: (detail: string) => void
}

export class SessionDriver {
  readonly views = new Subscribers<ShownView>("views", 1, "sliding")
  readonly notices = new Subscribers<Notice>("notices", noticesMax, "sliding")
  readonly clusters = new Subscribers<ClusterView>("cluster view", 1, "sliding")
  readonly seats = new Subscribers<SeatId>("seats", 1, "sliding")
  /** Each change of the fault of the session's room. */
  readonly faults = new Subscribers<Session.Fault | null>("faults", 1, "sliding")
  readonly barWatchers = new Set<(error: SeatError) => void>()
  /** Final. */
  outdated: SeatError | null = null
  private readonly pending = new PendingActions()
  private readonly position = new PositionWriter({
    session: () => this.session,
    store: () =>
      this.session.seat === null && this.session.views.shown !== null ? null : this.holder?.positions ?? null,
    dateMs: () => this.deps.dateMs(),
    after: (delayMs, run) => this.deps.endpoint.after(delayMs, run)
  })
  cluster = nobody
  fault: Session.Fault | null = null
  session: Session.State
  server: ServerSession | null = null
  /** The current server's address. */
  private at: Place | null = null
  holder: Holder | null = null

  constructor(private readonly deps: Dependencies, options: Pick<Session.Options, "foresees" | "sender">) {
    const versionOf = (game: string): number | undefined => deps.games[game]?.version
    this.session = Session.initial({ versionOf, isView, ...options })
  }

  send(message: ClientMessage): void {
    this.server?.send(message)
  }

  /** Queues an action of the player, or of a spectator with this name. */
  act(action: unknown, spectator?: string, seen?: Seq): Effect.Effect<void, ActionError> {
    const checks = checksOf(this.deps.games[this.session.node!.game]!)
    if (this.outdated !== null) return new ActionError({ reason: "cancelled", detail: this.outdated.detail })
    return checks.problemOf === undefined
      ? Effect.fail(new ActionError({ reason: "refused", detail: "This game has no actions." }))
      : this.pending.await((id) => this.put({ _tag: "action", id, action, checks, spectator, seen }))
  }

  opened(server: ServerSession, at: Place): void {
    this.server = server
    this.at = at
    this.put({ _tag: "connected" })
  }

  put(input: Session.Input): void {
    const { endpoint } = this.deps
    const before = Session.wakeAtMs(this.session)
    const { outputs, state } = step(this.session, input, endpoint.nowMs())
    const isNewFault = state.fault !== this.session.fault
    this.session = state
    if (isNewFault) this.faultChanged()
    for (const output of outputs) this.perform(output)
    const atMs = Session.wakeAtMs(state)
    if (atMs !== null && atMs !== before) endpoint.after(atMs - endpoint.nowMs(), () => this.put({ _tag: "wake" }))
  }

  private faultChanged(): void {
    const { fault } = this.session
    this.fault = fault === undefined ? null : Struct.omit(fault, "subscription")
    this.faults.publish(this.fault)
  }

  private perform(output: Session.Output): void {
    const { room } = this.session
    const tokens = this.holder?.tokens
    if (this.holder?.positions !== undefined) this.position.handle(output)
    switch (output._tag) {
      case "send":
        return this.send(tokens ? renewing(tokens, output.message, this.session.node, randomToken) : output.message)
      case "welcomed":
        return this.deps.welcomed(output.node)
      case "stranger":
        return this.server?.close(`the server runs another game: ${output.game}`)
      case "behind":
        this.deps.behind(output.detail)
        return this.server?.close(output.detail)
      case "diverged":
        return this.deps.diverged?.(output.detail)
      case "viewed":
        return this.views.publish(output.shown)
      case "seated":
        if (tokens !== undefined) confirm(tokens)
        if (this.holder !== null) Deferred.unsafeDone(this.holder.got, Effect.succeed(output.seat))
        return this.seats.publish(output.seat)
      case "refused":
        if (room !== null && output.reason === "ended") this.notices.publish({ room, ended: "rules" })
        if (room !== null && (output.reason === "closed" || output.reason === "expired")) {
          this.notices.publish({ room, ended: output.reason })
        }
        return this.refused(output)
      case "lost":
        if (room !== null) this.notices.publish({ room, lost: output.lost })
        return
      case "set-back":
        return this.setBack(output)
      case "action-settled":
        return this.pending.settle(output)
      case "passed":
        if (output.message._tag === "cluster") this.clustered(output.message)
        else if (output.message._tag === "host-changed") this.notices.publish(output.message)
        else if (output.message._tag === "input-refused") this.deps.inputRefused(output.message.detail)
    }
  }

  /** Reports a rollback that this client noticed itself, without a notice from a server. */
  private setBack({ shown: { epoch, view }, ticks }: Extract<Session.Output, { readonly _tag: "set-back" }>): void {
    const lost: Lost = { _tag: "lost", epoch, ticks, tickRate: this.session.node?.tickRate ?? 0, scores: [] }
    this.notices.publish({ room: view.room, lost })
  }

  private clustered(message: Cluster): void {
    this.cluster = viewOf(message)
    this.deps.learn(
      message.nodes.flatMap(({ address, clientPort, self }) =>
        // Use the address that was dialled: a server cannot know which of its addresses this client reaches.
        self ? this.at ?? [] : clientPort === null || address === "" ? [] : { address, port: clientPort }
      )
    )
    this.clusters.publish(this.cluster)
    if (message.deploy?.lacksRules) this.server?.close("the server does not have the rules in force")
  }

  private refused({ detail, reason }: Extract<Session.Output, { readonly _tag: "refused" }>): void {
    const { holder } = this
    const error = new SeatError({ reason, explanation: detail })
    if (reason === "outdated") {
      this.outdated = error
      this.deps.outdated(detail)
      this.server?.close(detail)
    }
    if (reason === "outdated" || awaitsRepair(reason)) this.barWatchers.forEach((watcher) => watcher(error))
    if (holder === null) return
    this.holder = null
    Deferred.unsafeDone(holder.got, error)
    Deferred.unsafeDone(holder.gone, error)
  }
}
