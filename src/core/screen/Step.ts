/**
 * The step function of a client's session: it takes an input and returns the next state and actions. It has no clock or
 * I/O.
 */
import type { RoomId, SeatId } from "../../protocol/Ids.ts"
import type { Cluster, NodeMessage, Welcome } from "../../protocol/Session.ts"
import type { FromNode, ViewBits } from "../../protocol/ViewBits.ts"
import * as HeldSeat from "./HeldSeat.ts"
import * as Losses from "./Losses.ts"
import { type Input, missingMs, type Output, type Player, type Seat, seatIn, type State } from "./State.ts"
import * as Views from "./Views.ts"

type Message<Tag extends NodeMessage["_tag"]> = Extract<NodeMessage, { readonly _tag: Tag }>

const told = (codec: State["codec"]): { readonly views?: number } => codec === null ? {} : { views: codec.hash }

/** Accumulates the state and outputs of one step. */
class Draft {
  readonly outputs: Array<Output> = []

  constructor(public state: State, readonly nowMs: number) {}

  set(changed: Partial<State>): void {
    this.state = { ...this.state, ...changed }
  }

  out(output: Output): void {
    this.outputs.push(output)
  }

  count(name: keyof State["counters"]): void {
    this.set({ counters: { ...this.state.counters, [name]: this.state.counters[name] + 1 } })
  }

  /** Starts a subscription, if a node is connected and a room is chosen. */
  join(): void {
    const { codec, isWelcome, options: { foresees, version }, room, seat } = this.state
    if (!isWelcome || room === null) return
    const subscription = this.state.subscription + 1
    this.set({ subscription })
    const player = seat === null ? null : { token: seat.token, profile: seat.profile }
    const had = seat?.held.seat ?? null
    const reads = { ...told(codec), ...(had !== null && { had }), ...(foresees === true && { foresees }) }
    this.out({ _tag: "send", message: { _tag: "join", version, subscription, room, seat: player, ...reads } })
  }

  resync(): void {
    this.out({ _tag: "send", message: { _tag: "resync", ...told(this.state.codec) } })
  }
}

/** `nowMs`: monotonic, in milliseconds. */
export const step = (
  state: State,
  input: Input,
  nowMs: number
): { readonly state: State; readonly outputs: ReadonlyArray<Output> } => {
  const draft = new Draft(state, nowMs)
  switch (input._tag) {
    case "connected":
      draft.set({ isWelcome: false, views: Views.reconnect(state.views) })
      break
    case "received":
      receive(draft, input.message)
      break
    case "enter":
      enter(draft, input.room, input.player)
      break
    case "leave":
      draft.set({ seat: null })
      draft.out({ _tag: "send", message: { _tag: "leave" } })
      break
    case "reads":
      draft.set({ codec: input.codec })
      if (state.isWelcome && state.room !== null) draft.resync()
      break
    case "wake":
      break
  }
  tellSetBack(draft)
  return { state: draft.state, outputs: draft.outputs }
}

const enter = (draft: Draft, room: RoomId, player: Player | null): void => {
  const { room: before, seat, subscription } = draft.state
  if (room !== before) {
    draft.set({ room, since: subscription + 1, views: Views.none, losses: Losses.none, seat: null })
  }
  draft.set({ seat: player === null ? null : seat?.token === player.token && room === before ? seat : taking(player) })
  draft.join()
}

const taking = ({ profile, token }: Player): Seat => ({
  token,
  profile,
  held: HeldSeat.asked,
  looks: { name: profile.name, color: null },
  isRetold: false
})

// ------------------------------------------------------------------ messages

const receive = (draft: Draft, message: FromNode): void => {
  const { cluster, since, subscription } = draft.state
  switch (message._tag) {
    case "welcome":
      return welcomed(draft, message)
    case "snapshot":
    case "delta":
    case "view":
      if (message.subscription >= since) viewed(draft, message)
      return
    case "lost":
      if (message.subscription < since) return
      draft.set({ losses: Losses.told(draft.state.losses, draft.nowMs) })
      return draft.out({ _tag: "lost", lost: message })
    case "seated":
      if (message.subscription === subscription) seated(draft, message.seat)
      return
    case "refused":
      if (message.subscription === subscription) refused(draft, message)
      return
    case "round-trips":
      if (cluster !== null) receive(draft, { ...cluster, host: message.host, nodes: message.nodes })
      return
    case "cluster":
      draft.set({ cluster: message })
      return draft.out({ _tag: "passed", message: seenFrom(draft.state.room, message) })
    default:
      draft.out({ _tag: "passed", message })
  }
}

/** If each room has its own host, presents the host of the client's room as the cluster's. */
const seenFrom = (own: string | null, cluster: Cluster): Cluster => {
  const { host } = cluster.rooms.find(({ room }) => room === own) ?? {}
  const node = cluster.nodes.find(({ peerId }) => peerId === host)
  if (node === undefined) return cluster
  const { name, peerId, rttMs, self } = node
  return {
    ...cluster,
    host: { name, peerId, rttMs, self },
    nodes: cluster.nodes.map((one) => one === node ? one : { ...one, role: "peer" })
  }
}

const welcomed = (draft: Draft, node: typeof Welcome.Type): void => {
  const { node: before, subscription } = draft.state
  if (before !== null && before.game !== node.game) return draft.out({ _tag: "stranger", game: node.game })
  // Subscriptions from the previous connection are now stale.
  draft.set({ node, isWelcome: true, since: subscription + 1 })
  draft.out({ _tag: "welcomed", node })
  draft.join()
}

const viewed = (draft: Draft, message: Message<"snapshot" | "delta"> | ViewBits): void => {
  const { codec, options: { isView }, room, views: before } = draft.state
  const [views, reception] = Views.receive(before, message, draft.nowMs, { codec, isView })
  // A view of a room that was not requested means that the node is misbehaving.
  if (views.base !== null && views.base.view.room !== room) return draft.count("dropped")
  draft.set({ views })
  if (reception === "resync") {
    draft.count("resyncs")
    draft.resync()
  }
  const { shown } = views
  if (reception !== "shown" || shown === null) return draft.count("dropped")
  draft.count("views")
  if (before.shown !== null && Views.isSetBack(before.shown.view, shown.view)) {
    draft.set({ losses: Losses.setBack(draft.state.losses, before.shown.view.clock, draft.nowMs) })
  }
  lookForSeat(draft, shown)
  draft.out({ _tag: "viewed", shown })
}

const lookForSeat = (draft: Draft, { view }: Views.ReceivedView): void => {
  const { seat } = draft.state
  if (seat === null || seat.held.seat === null) return
  const found = seatIn(draft.state, view)
  const looks = found === null ? seat.looks : view.seats[found]!.profile
  const standing: HeldSeat.Standing = found === null ? { _tag: "missing" } : { _tag: "here", seat: found }
  const [held, wanted] = HeldSeat.look(seat.held, standing, draft.nowMs, missingMs)
  draft.set({ seat: { ...seat, held, looks, isRetold: seat.isRetold && found === null } })
  if (wanted === "ask") draft.join()
}

const seated = (draft: Draft, number: SeatId): void => {
  const { seat } = draft.state
  if (seat === null) return
  const isRetold = seat.held.seat === number && seat.looks.color === null
  const looks = { ...seat.looks, color: null }
  draft.set({ seat: { ...seat, held: HeldSeat.told(seat.held, number), looks, isRetold } })
  draft.out({ _tag: "seated", seat: number })
}

const refused = (draft: Draft, { detail, reason }: Message<"refused">): void => {
  draft.set({ seat: null })
  if (reason === "ended" || reason === "closed") {
    draft.set({ views: Views.ended(draft.state.views), losses: Losses.none })
  }
  draft.out({ _tag: "refused", reason, detail })
}

const tellSetBack = (draft: Draft): void => {
  const [losses, clock] = Losses.due(draft.state.losses, draft.nowMs)
  draft.set({ losses })
  const { shown } = draft.state.views
  if (clock !== null && shown !== null) draft.out({ _tag: "set-back", clock, shown })
}
