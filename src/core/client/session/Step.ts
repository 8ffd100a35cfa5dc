/**
 * The step function of a client's session: it takes an input and returns the next state and actions. It has no clock or
 * I/O.
 */
import { protocolVersion } from "../../../protocol/ForClients.inlined.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { ReignMarks } from "../../../protocol/ReignMarks.ts"
import { awaitsRepair } from "../../../protocol/Repair.ts"
import { equals } from "../../../protocol/SameReign.ts"
import type { Cluster, NodeMessage, Welcome } from "../../../protocol/Session.ts"
import type { Resync } from "../../../protocol/SessionRequests.ts"
import type { FromNode, ViewBits } from "../../../protocol/ViewBits.ts"
import * as Divergence from "../prediction/Divergence.ts"
import * as ActionQueue from "./ActionQueue.ts"
import * as HeldSeat from "./HeldSeat.ts"
import * as LastChange from "./LastChange.ts"
import * as Losses from "./Losses.ts"
import * as Positions from "./Positions.ts"
import * as RoomChanges from "./RoomChanges.ts"
import { type Input, missingMs, type Output, type Player, releaseAtMs, type Seat, seatIn, type State } from "./State.ts"
import * as Views from "./Views.ts"

// -------------------------------------------------------------------- comparing versions

/** `outdated` is final. After `behind`, the client tries another node. */
interface Mismatch {
  readonly _tag: "outdated" | "behind"
  readonly detail: string
}

/** `isOwn` is false if the client has only taken `ours` from its first node, whose page it probably is. */
const mismatchOf = (ours: number, isOwn: boolean, node: typeof Welcome.Type): Mismatch | null => {
  const { deploy: { inForce = 0, lacksRules, undone = 0, version }, game } = node
  const found = (_tag: Mismatch["_tag"], theirs: number, advice: string): Mismatch => (
    { _tag, detail: `The node runs ${game} version ${theirs}, but this app has version ${ours}. ${advice}` }
  )
  // A node's own page would come back unchanged from a reload.
  if (lacksRules && !(isOwn && ours < inForce)) return null
  if (ours < inForce || (ours > version && ours <= undone)) {
    return found("outdated", inForce, "Reload or update the app.")
  }
  return ours === version ? null : found("behind", version, ours > version ? "Update the node." : "It has no host yet.")
}

const protocolMismatchOf = (theirs: number): Mismatch => {
  const facts = `The node runs protocol version ${theirs}, but this app has version ${protocolVersion}.`
  return theirs > protocolVersion
    ? { _tag: "outdated", detail: `${facts} Reload or update the app.` }
    : { _tag: "behind", detail: `${facts} Update the node.` }
}

// -------------------------------------------------------------------- the session

type Message<Tag extends NodeMessage["_tag"]> = Extract<NodeMessage, { readonly _tag: Tag }>

const codecField = ({ codec, divergence }: State): Omit<typeof Resync.Type, "_tag"> => ({
  ...(codec !== null && divergence?.form !== "plain" && { views: codec.hash }),
  ...(divergence?.form === "differences" && { differences: true })
})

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
    const { isWelcome, options: { foresees, sender }, room, seat } = this.state
    if (!isWelcome || room === null) return
    const subscription = this.state.subscription + 1
    this.set({ subscription })
    const player = seat === null ? null : { token: seat.token, profile: seat.profile, sender }
    const had = seat?.held.seat ?? null
    const reads = {
      ...codecField(this.state),
      ...(had !== null && { had }),
      ...(seat?.retry && { retry: seat.retry }),
      ...(seat?.keepsSeat && { keepsSeat: true as const }),
      ...(foresees === true && { foresees })
    }
    this.out({
      _tag: "send",
      message: { _tag: "join", version: protocolVersion, subscription, room, seat: player, ...reads }
    })
  }

  /** Stores a changed action queue and reports the actions that have ended. */
  settle([actions, settled]: readonly [ActionQueue.ActionQueue, ReadonlyArray<ActionQueue.Settled>]): void {
    if (actions !== this.state.actions) this.set({ actions })
    const { lastChange, views: { shown } } = this.state
    if (settled.length > 0 && lastChange && shown) this.set({ lastChange: LastChange.moved(shown) })
    for (const one of settled) this.out({ _tag: "action-settled", ...one })
  }

  abandon(whose: "all" | "player", why: string): void {
    this.settle(ActionQueue.abandon(this.state.actions, whose, why))
  }

  /** Lets actions through again, because the client asks for a room anew or gets its views. */
  readmit(): void {
    if (this.state.isBarred || this.state.isShutOut) this.set({ isBarred: false, isShutOut: false })
  }

  resendActions(): void {
    this.set({ actions: ActionQueue.sendAgain(this.state.actions) })
  }

  listRooms(): void {
    this.out({ _tag: "send", message: { _tag: "list-rooms", roomList: this.state.options.roomList ?? true } })
  }

  resync(): void {
    this.out({ _tag: "send", message: { _tag: "resync", ...codecField(this.state) } })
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
      draft.set({
        isWelcome: false,
        views: Views.reconnect(state.views),
        actions: ActionQueue.reconnected(state.actions)
      })
      break
    case "received":
      receive(draft, input.message)
      break
    case "enter":
      if (input.spectatorName !== undefined) draft.set({ spectatorName: input.spectatorName })
      if (input.room !== state.room || input.played !== undefined) draft.set({ played: input.played })
      enter(draft, input.room, input.player)
      break
    case "action":
      queueAction(draft, input)
      break
    case "close":
      reportRollback(draft, Infinity)
      draft.abandon("all", "the client was closed")
      break
    case "leave":
      draft.abandon("player", "the player left the seat")
      draft.set({ seat: null })
      draft.out({ _tag: "send", message: input })
      break
    case "reads":
      draft.set({ codec: input.codec, divergence: Divergence.none })
      if (state.isWelcome && state.room !== null) draft.resync()
      break
    case "wake":
      if (nowMs < releaseAtMs(state)) break
      draft.set({ views: Views.show(state.views, state.views.withheld!.received) })
      showing(draft, state.views, draft.state.views.shown!)
      break
  }
  reportRollback(draft, draft.nowMs)
  advanceActions(draft)
  return { state: draft.state, outputs: draft.outputs }
}

const enter = (draft: Draft, room: RoomId, player: Player | null): void => {
  const { room: before, seat, subscription } = draft.state
  if (player?.token !== seat?.token) draft.abandon("player", "the player left the seat")
  draft.readmit()
  if (room !== before) {
    draft.abandon("all", "the client left the room")
    draft.set({ room, since: subscription + 1, views: Views.none, losses: Losses.none, seat: null, fault: undefined })
    if (draft.state.nextReigns) draft.set({ reigns: undefined, nextReigns: undefined, forkedTicks: undefined })
  }
  draft.set({ seat: player === null ? null : seat?.token === player.token && room === before ? seat : taking(player) })
  draft.join()
}

const taking = ({ keepsSeat, profile, retry, token }: Player): Seat => ({
  token,
  profile,
  keepsSeat,
  retry,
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
    case "other-protocol":
      return mismatched(draft, protocolMismatchOf(message.version))
    case "snapshot":
    case "delta":
    case "view":
      // Each subscription reports a fault before its first view.
      if (message.subscription > (draft.state.fault?.subscription ?? Infinity)) draft.set({ fault: undefined })
      draft.readmit()
      if (message.subscription >= since) viewed(draft, message)
      return
    case "room-fault":
      if (message.subscription < since) return
      draft.set({
        fault: message.fault === null ? undefined : { ...message.fault, subscription: message.subscription }
      })
      return draft.out({ _tag: "passed", message })
    case "reigns":
      if (message.subscription >= since) marked(draft, message.reigns)
      return
    case "lost":
      if (message.subscription < since) return
      draft.set({ losses: Losses.reported(draft.state.losses, draft.nowMs) })
      return draft.out({ _tag: "lost", lost: message })
    case "seated":
      if (message.subscription === subscription) seated(draft, message)
      return
    case "refused":
      if (message.subscription === subscription) refused(draft, message)
      return
    case "action-result":
      return draft.set({ actions: ActionQueue.answered(draft.state.actions, message) })
    case "round-trips":
      if (cluster !== null) receive(draft, { ...cluster, host: message.host, nodes: message.nodes })
      return
    case "changes":
      return changed(draft, message)
    case "cluster":
      draft.set({ cluster: message, viewedIn: draft.state.viewedIn ?? message.clusterId })
      compareClusters(draft)
      if (cluster?.host == null) draft.set({ views: Views.withholdLonger(draft.state.views, draft.nowMs) })
      return draft.out({ _tag: "passed", message: seenFrom(draft.state.room, message) })
    default:
      draft.out({ _tag: "passed", message })
  }
}

const marked = (draft: Draft, reigns: ReignMarks): void => {
  const { played, views: { shown } } = draft.state
  const seen = played ?? shown?.view
  const known = played === undefined ? draft.state.reigns : played.reigns
  const forkedTicks = seen && known ? Positions.forkedTicks(seen, known, reigns) : null
  draft.set({ nextReigns: reigns, ...(forkedTicks !== null && { forkedTicks }) })
}

const changed = (draft: Draft, message: Message<"changes">): void => {
  const { cluster } = draft.state
  const rooms = cluster && RoomChanges.apply(cluster.rooms, message.rooms)
  if (cluster === null || rooms === null) return draft.listRooms()
  const { details = cluster, log = cluster.log } = message
  receive(draft, { ...details, _tag: "cluster", log, rooms })
}

/** If each room has its own host, presents the host of the client's room as the cluster's. */
const seenFrom = (own: string | null, cluster: Cluster): Cluster => {
  if (cluster.servers === "unavailable" || cluster.unavailableRooms?.some((room) => room === own)) {
    return { ...cluster, host: null, servers: "unavailable" }
  }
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
  const { gameVersion, node: before, options: { versionOf }, subscription } = draft.state
  if (before !== null && before.game !== node.game) return draft.out({ _tag: "stranger", game: node.game })
  const own = versionOf?.(node.game)
  const ours = own ?? gameVersion ?? node.deploy.version
  const mismatch = mismatchOf(ours, own !== undefined, node)
  if (mismatch !== null) return mismatched(draft, mismatch)
  // Subscriptions from before this welcome are now stale.
  draft.set({ isWelcome: node.deploy.lacksRules !== true, node, gameVersion: ours, since: subscription + 1 })
  draft.out({ _tag: "welcomed", node })
  draft.listRooms()
  draft.resendActions()
  draft.join()
}

const mismatched = (draft: Draft, { _tag, detail }: Mismatch): void => {
  draft.set({ isWelcome: false })
  if (_tag === "behind") draft.out({ _tag, detail })
  else refused(draft, { reason: "outdated", detail })
}

/** Another storage has none of the earlier play, unless it has the same room, from a backup. */
const foundedMsOf = ({ cluster, nextReigns, played }: State): number | undefined =>
  nextReigns !== undefined && nextReigns.seed === played?.reigns?.seed ? undefined : cluster?.foundedMs

const viewed = (draft: Draft, message: Message<"snapshot" | "delta"> | ViewBits): void => {
  const { codec, options: { isView }, played, room, views: before } = draft.state
  const isBehind = played &&
    ((view: Views.Position) => Positions.isBehind(played, view, foundedMsOf(draft.state)))
  const reader = { codec, isView, isBehind, isForked: draft.state.forkedTicks !== undefined }
  const [views, reception, unreadable] = Views.receive(before, message, draft.nowMs, reader)
  // A view of a room that was not requested means that the node is misbehaving.
  if (views.base !== null && views.base.view.room !== room) return draft.count("dropped")
  draft.set({ views })
  const isWhole = message._tag === "view" && message.base === null
  // Deltas that were already on their way belong to the failure that has been counted.
  const hasDiverged = unreadable && codec?.predicted && (isWhole || before.resyncAskedAtMs === null)
  if ((hasDiverged && fallsBack(draft, isWhole, unreadable.reason)) || reception === "resync") {
    draft.count("resyncs")
    draft.resync()
  }
  const { shown } = views
  if (reception !== "shown" || shown === null) return draft.count("dropped")
  showing(draft, before, shown)
}

/** Counts a state that the client could not reproduce. Returns whether it now wants another form of views. */
const fallsBack = (draft: Draft, isWhole: boolean, reason: string): boolean => {
  const { divergence: before = Divergence.none } = draft.state
  const divergence = Divergence.failed(before, isWhole, draft.nowMs)
  draft.set({ divergence })
  if (divergence.form === before.form) return false
  if (before.form === "calls") draft.out({ _tag: "diverged", detail: Divergence.warning(reason) })
  return true
}

const showing = (draft: Draft, before: Views.Views, shown: Views.ReceivedView): void => {
  draft.count("views")
  if (shown.epoch !== before.shown?.epoch) draft.resendActions()
  const { cluster, forkedTicks, lastChange, nextReigns, options, played, reigns, viewedIn } = draft.state
  if (nextReigns !== reigns) draft.set({ reigns: nextReigns, forkedTicks: undefined })
  const ticks = forkedTicks ?? (played && Positions.lostTicks(played, shown.view, foundedMsOf(draft.state))) ??
    (lastChange && before.shown && LastChange.survives(lastChange, before.shown, shown)
      ? null
      : undoneTicks(before.shown, shown))
  if (options.skipsEmptyTicks === true) {
    draft.set({ lastChange: LastChange.viewed(ticks === null ? lastChange : undefined, before.shown, shown) })
  }
  if (ticks !== null) draft.set({ losses: Losses.setBack(draft.state.losses, ticks, draft.nowMs) })
  const [earlier, clusterId] = played === undefined ? [before.shown?.view, viewedIn] : [played, played.clusterId]
  const isUntraced = ticks === null && earlier !== undefined && earlier.seq < shown.view.lineage[0]!.seq
  if (isUntraced && clusterId !== undefined && played?.mayBeGone !== true) {
    draft.set({ untraced: { room: shown.view.room, clusterId, ticks: earlier.clock } })
    compareClusters(draft)
  }
  if (viewedIn !== cluster?.clusterId) draft.set({ viewedIn: cluster?.clusterId })
  // A view that is merely behind does not tell yet whether that play has survived.
  if (played !== undefined && (ticks !== null || !Positions.isBehind(played, shown.view))) {
    draft.set({ played: undefined })
  }
  lookForSeat(draft, shown)
  draft.out({ _tag: "viewed", shown })
}

/** A server that has just joined its cluster may send its first view before that cluster's id. */
const compareClusters = (draft: Draft): void => {
  const { cluster, losses, room, untraced } = draft.state
  if (untraced === undefined || cluster?.clusterId === undefined) return
  const isLost = untraced.room === room && untraced.clusterId !== cluster.clusterId
  draft.set({ untraced: undefined, ...isLost && { losses: Losses.setBack(losses, untraced.ticks, draft.nowMs) } })
}

/** The other side of a split may be further ahead, so a rollback does not always show in the clock. */
const undoneTicks = (before: Views.ReceivedView | null, { view }: Views.ReceivedView): number | null => {
  if (before === null) return null
  const isSameReign = equals(view.lineage.at(-1)!.reign, before.view.lineage.at(-1)!.reign)
  const parted = isSameReign ? null : Views.divergedTicks(before.view, view)
  return parted ?? (Views.isSetBack(before.view, view) ? Math.max(0, before.view.clock - view.clock) : null)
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

const seated = (draft: Draft, { grant, name, seat: number }: Message<"seated">): void => {
  const { seat } = draft.state
  if (seat === null) return
  const isRetold = seat.held.seat === number && seat.looks.color === null
  const looks = { name: name ?? seat.looks.name, color: null }
  // The player's request has been met, so any later one is the client's own.
  const retry = { ...grant && { grant } }
  draft.set({ seat: { ...seat, held: HeldSeat.granted(seat.held, number), looks, isRetold, retry } })
  draft.out({ _tag: "seated", seat: number })
  draft.resendActions()
}

const refused = (
  draft: Draft,
  { detail, isShutOut, last, reason }: Omit<Message<"refused">, "_tag" | "subscription">
): void => {
  draft.set({ seat: null })
  if (reason === "outdated") draft.settle(ActionQueue.outdated(draft.state.actions, last))
  else if (reason === "ended" || reason === "closed" || reason === "expired") {
    reportRollback(draft, Infinity)
    draft.set({ views: Views.ended(draft.state.views), losses: Losses.none, played: undefined })
    draft.abandon("all", "the room ended")
  } else if (reason === "token") draft.abandon("player", "another device or tab took the seat")
  else {
    draft.abandon(
      reason === "version" || awaitsRepair(reason) ? "all" : "player",
      `the node refused the seat (${reason})`
    )
  }
  if (awaitsRepair(reason)) draft.set({ isBarred: true })
  if (isShutOut) draft.set({ isShutOut })
  draft.out({ _tag: "refused", reason, detail })
}

/** Reports a rollback that is due by `byMs`. */
const reportRollback = (draft: Draft, byMs: number): void => {
  const [losses, ticks] = Losses.due(draft.state.losses, byMs)
  draft.set({ losses })
  const { shown } = draft.state.views
  if (ticks !== null && shown !== null) draft.out({ _tag: "set-back", ticks, shown })
}

// ------------------------------------------------------------------ actions

const queueAction = (draft: Draft, input: Extract<Input, { readonly _tag: "action" }>): void => {
  const { actions, room, seat, spectatorName, views } = draft.state
  const { action, checks = {}, id, spectator = seat === null ? spectatorName : null } = input
  const seen = input.seen ?? views.shown?.view.seq ?? null
  draft.settle(ActionQueue.push(actions, { id, action, spectator, seen }, checks))
  if (room === null) draft.abandon("all", "the client has not entered a room")
  else if (seat === null && views.over !== null) draft.abandon("all", "the room ended")
}

const advanceActions = (draft: Draft): void => {
  const { fault, isWelcome, options: { sender }, room, seat, views: { base, shown, withheld } } = draft.state
  if (draft.state.isBarred) return draft.abandon("all", "the room waits for corrected rules")
  if (draft.state.isShutOut) return draft.abandon("all", "the room does not admit this client")
  if (shown === null || room === null) return
  // A result counts events in the node's log, which after a reconnect may not be the log of the shown view.
  if (base !== null && withheld === null) draft.settle(ActionQueue.settle(draft.state.actions, shown.view.seq))
  if (!isWelcome) return
  if (fault?.kind === "suspended" && fault.isSeatless) draft.abandon("player", "the game is paused")
  const [actions, batch] = ActionQueue.due(draft.state.actions, shown.view.seq, seat?.held.seat != null, draft.nowMs)
  if (batch === null) return
  draft.set({ actions })
  draft.out({ _tag: "send", message: { _tag: "actions", room, sender, ...batch } })
}
