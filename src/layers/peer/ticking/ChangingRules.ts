/** A host's part in a deploy: it decides whether its rules may run, and logs their change in each room. */
import { Effect } from "effect"
import { isSame, originOf } from "../../../core/host/RulesId.ts"
import * as Rollout from "../../../core/replication/updates/Rollout.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import * as Change from "../../../games/Change.ts"
import type { EventOf } from "../../../protocol/Event.ts"
import { mainRoom, type PeerId, type RoomId } from "../../../protocol/Ids.ts"
import { equals } from "../../../protocol/Reign.ts"
import { EffectHandler, unhandled } from "../../../services/host/EffectHandler.ts"
import { freshNonce, saltOf } from "../../hosting/Seeds.ts"
import { report } from "./ChangeReport.ts"
import type { HostContext } from "./HostContext.ts"
import type { Hosting } from "./Hosting.ts"
import type { Ordering } from "./Ordering.ts"

/** Whether a host whose sync is complete may order events. One with the rules in force plays until it has handed over. */
export const mayBegin = (context: HostContext): boolean => {
  const { deploying, rules } = context
  const situation = context.situation()
  if (situation.inForce === null || isSame(situation.inForce, rules)) return true
  const target = Rollout.target(situation)
  return target !== null && isSame(target, rules) && deploying.awaited(situation.inForce).length === 0
}

/** The peers to hand over to, because their rules should run instead of this node's. */
export const successors = (context: HostContext): ReadonlyArray<PeerId> => {
  const { deploying, rules } = context
  if (!deploying.deploy.isMixed) return []
  const situation = context.situation()
  const target = Rollout.target(situation)
  if (target === null || isSame(target, rules)) return []
  return situation.reachable.filter((node) => isSame(node.rules, target)).map(({ peerId }) => peerId)
}

export type SendSnapshot = (hosting: Hosting, peer: PeerId, room: RoomId, why: "lag") => Effect.Effect<unknown>

export const make = (context: HostContext, { order, showWhatIsHeld }: Ordering, sendSnapshot: SendSnapshot) => {
  const { game, journal, rooms, rules, store } = context

  const firstEvent = ({ cause, reign }: Hosting, state: RoomState): Effect.Effect<Omit<EventOf<"reigned">, "seq">> =>
    Effect.map(
      EffectHandler,
      (handler) => ({
        _tag: "reigned",
        reign,
        cause,
        nonce: freshNonce(),
        ...saltOf(game, handler, state),
        ...context.pair && { marksPlay: true }
      })
    )

  /** Logs the change as the room's first entry in this epoch. */
  const enter = Effect.fnUntraced(function*(hosting: Hosting, change: Change.Change) {
    const { _tag, old: { backend, nextSeat, room, seed }, state } = change
    const entry = Change.entryOf(change, yield* firstEvent(hosting, state))
    const replay = (_tag === "undone" || _tag === "aside") && (nextSeat > 1 || backend)
      ? journal.keepUndone(room, seed)
      : null
    if (!rooms.adopt(entry, hosting.reign)) return
    context.room(room)?.inputs.clear()
    hosting.followers.began(room, entry.seq)
    for (const peer of hosting.followers.peers) yield* sendSnapshot(hosting, peer, room, "lag")
    showWhatIsHeld(hosting, room)
    yield* report(change, rules, replay)
  })

  /** A room of a newer version stays as it is while a node that can run it may take over. */
  const isDue = (hosting: Hosting, { ended, reign, rules: { version } = rules }: RoomState): boolean =>
    !ended && !equals(reign, hosting.reign) &&
    (version <= rules.version || Rollout.isOrphaned(context.deploying.situation(), version))

  /** Continues the room's log in this epoch. */
  const continueRoom = Effect.fnUntraced(function*(hosting: Hosting, room: RoomId) {
    const handler = yield* EffectHandler
    const state = store.get(room)?.state
    if (state === undefined) return
    if (isDue(hosting, state)) {
      const change = context.changeOf(state)
      if (change === null) yield* order(hosting, room, [yield* firstEvent(hosting, state)])
      else if (context.undoNotices.isTold(change)) return yield* enter(hosting, change)
    }
    if (handler === null && room === mainRoom && state.outbox !== undefined) yield* Effect.logWarning(unhandled)
    hosting.followers.began(room, store.get(room)!.state.seq)
  })

  return {
    enter,
    continueRoom,
    /** Closes or undoes the rooms that this host has had to leave as they were, once it may. */
    retry: (hosting: Hosting): Effect.Effect<unknown> => {
      const due = store.ids().filter((room) => {
        const { state } = store.get(room)!
        return (originOf(state)?.version ?? 0) > rules.version && isDue(hosting, state)
      })
      return due.length === 0 ? Effect.void : Effect.forEach(due, (room) => continueRoom(hosting, room))
    }
  }
}
