/** Passes clients' requests to the host's sequencer, after checking their epoch. */
import { Effect, type PubSub } from "effect"
import { setBounded } from "../../../core/data/BoundedMap.ts"
import * as Boundary from "../../../core/host/sequencer/Boundary.ts"
import { demandFor } from "../../../core/host/sequencer/Lifecycle.ts"
import { optionRulesOf } from "../../../core/room/Rules.ts"
import type { PeerId, RoomId } from "../../../protocol/Ids.ts"
import type { InputMessage, SeatRefused } from "../../../protocol/Input.ts"
import type { RoomOptions } from "../../../protocol/Match.ts"
import { equals } from "../../../protocol/Reign.ts"
import { isBackendRoom } from "../../../protocol/Unlisted.ts"
import type { ElectionService } from "../../../services/Election.ts"
import type { HostContext } from "./HostContext.ts"
import type { Hosting, IsSure } from "./Hosting.ts"
import type { Ordering } from "./Ordering.ts"

type MessageOf<M, T> = Extract<M, { readonly _tag: T }>

/** The most batches of actions that wait for a host to be sure of its role, and for how long. */
const waiting = { countMax: 1_024, msMax: 5_000 }

/**
 * Requests are dropped unless the host `isSure` of its role, and clients repeat them. Only actions wait, because an
 * overloaded host reads all its messages right after a stall, which is just when it is not sure. `refusals` receives the refusals
 * for this node's own clients.
 */
export const make = (
  context: HostContext,
  ordering: Ordering,
  election: ElectionService,
  isSure: IsSure,
  refusals: PubSub.PubSub<SeatRefused>
) => {
  const { game, links, self, sequencer, store } = context
  const { counters } = sequencer
  /** Each sender's latest batch, by room and sender. */
  const held = new Map<string, { readonly from: PeerId; readonly message: InputMessage; readonly atMs: number }>()

  /** Whether the message is from the current reign, or from one that was handed over to it. */
  const counts = ({ reign }: InputMessage): boolean => {
    const standing = election.now()
    return equals(standing.reign, reign) || standing.over.some((over) => equals(over, reign))
  }

  /** Only buffers the inputs until their tick and orders nothing, so it is safe to call at any time. */
  const onInputs = (from: PeerId, message: MessageOf<InputMessage, "inputs">): void => {
    // A host sends inputs only to its successor. They travel apart from its offer, and may be handled before it.
    const isHandedOn = from === message.reign.host && from !== self
    if (counts(message) && (context.hosting !== null || isHandedOn)) ordering.offer(from, message)
  }

  /** Buffers a local client's inputs if this node is ticking. Returns false for any other request. */
  const takeOwn = (message: InputMessage): boolean => {
    if (message._tag !== "inputs" || context.hosting?.running !== true) return false
    onInputs(self, message)
    return true
  }

  const hold = (from: PeerId, message: InputMessage): void => {
    if (message._tag !== "actions") return
    setBounded(held, `${message.room} ${message.sender}`, { from, message, atMs: context.nowMs() }, waiting.countMax)
  }

  /** Null if no actions wait. They are handled as if the network had delayed them. */
  const takeHeld = (): Effect.Effect<void> | null => {
    if (held.size === 0) return null
    const recent = [...held.values()].filter(({ atMs }) => context.nowMs() - atMs < waiting.msMax)
    held.clear()
    return Effect.forEach(recent, ({ from, message }) => onInput(from, message), { discard: true })
  }

  const onInput = Effect.fnUntraced(function*(from: PeerId, message: InputMessage) {
    if (message._tag === "seat-refused") return yield* refusals.publish(message)
    if (context.deploying.deploy.hasOtherRules(from) || context.isOpaque(message.room)) return
    if (message._tag === "inputs") return onInputs(from, message)
    const hosting = context.hosting
    if (!counts(message) || hosting === null || !hosting.running) return
    if (!(yield* isSure(hosting))) return hold(from, message)
    if (context.sleep !== null && !(yield* context.sleep.prepare(hosting, message))) return
    const { room } = message
    // The client's own node refuses it.
    if (context.isClosed(room)) return
    if (message._tag === "open-room") return yield* open(hosting, room, message.options)
    const wantsSeat = message._tag === "take-seat" && message.node === from
    const opened = wantsSeat ? yield* open(hosting, room, message.options ?? optionRulesOf(game)?.defaults) : null
    const live = context.room(room)
    const absent = isBackendRoom(room) ? "no-room" : "too-many-rooms"
    const decision = live === undefined ? absent : sequencer.request(live, from, message)
    const verdict = typeof decision === "string" ? opened : yield* ordering.order(hosting, room, decision)
    const reason = verdict?.isSeatRefused ? "refused" : typeof decision === "string" ? decision : null
    if (!wantsSeat || reason === null || verdict?.isUndecided) return
    const { tokenHash } = message
    const refusal: SeatRefused = { _tag: "seat-refused", reign: hosting.reign, room, tokenHash, reason }
    yield* from === self ? refusals.publish(refusal) : links.send(from, "input", refusal)
  })

  /** Opens the room unless it exists or the limit is reached. Options that the game rejects are counted and ignored. */
  const open = Effect.fnUntraced(function*(hosting: Hosting, room: RoomId, given: RoomOptions | undefined) {
    if (store.get(room) !== undefined) return void ordering.keepOpen(room)
    // A player who has missed the end of a created room must not open a public one under its name.
    if (isBackendRoom(room) || !context.hasSlot(demandFor(room))) return
    const options = Boundary.options(game, given)
    if (options === null) counters.inputsInvalid++
    else return yield* ordering.open(hosting, room, optionRulesOf(game) && options)
  })

  return { hold, onInput, takeHeld, takeOwn, counters }
}
