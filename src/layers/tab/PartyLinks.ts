/** Tells a tab who else is in its match, seated or not, and carries the moderator's request to move to a new link. */
import { Context, Effect, Either, Layer } from "effect"
import type { RoomState } from "../../core/Room.ts"
import type { Facts, Party } from "../../core/tab/Joining.ts"
import { describe, isSame, rulesOf } from "../../core/updates/RulesId.ts"
import { encodeBody } from "../../protocol/Frame.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import * as Invitation from "../../protocol/Invitation.ts"
import { PartyCall, type Visitor } from "../../protocol/Party.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import { ClusterMembers, MembersError } from "../../services/ClusterMembers.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { every, organ, runner } from "../../services/Organs.ts"
import { PeerLinks } from "../../services/PeerLinks.ts"
import { Replica } from "../../services/Replica.ts"
import { heldRooms } from "../clients/HeldRooms.ts"
import { Calls } from "../links/Calls.ts"

export interface Options {
  /** What this tab says of its player. */
  readonly visitor?: (() => Visitor) | undefined
  /** Called whenever a value changes. `standing` is `waiting` while the node has no room. */
  readonly onParty?:
    | ((
      facts: Pick<Facts, "hasInput" | "lacksRules" | "migrationFailure" | "otherRules" | "party" | "standing">
    ) => void)
    | undefined
  /** Called when the moderator asks this tab to continue under a new invitation. */
  readonly onMove?: ((invitation: Invitation.Invitation) => void) | undefined
}

export class PartyLinks extends Context.Tag("hostless/tab/PartyLinks")<PartyLinks, {
  /** Asks all linked tabs to continue under this invitation. Returns the ids of the members that have not confirmed it. */
  readonly move: (invitation: string) => Effect.Effect<ReadonlyArray<PeerId>, MembersError>
}>() {}

const lookEveryMs = 300
/** A Node process never answers, so a report is not repeated for ever. */
const tries = 4
const readCall = bodyReader(PartyCall)
const confirmation = new Uint8Array(0)

const people = ({ seats }: RoomState): RoomState["seats"] => seats.filter(({ profile }) => profile.bot !== true)

/** Whether leaving would lose more than one player's seat. */
const hasPlay = (room: RoomState): boolean =>
  people(room).length > 1 || room.nextSeat > 2 || room.seats.some(({ lastInput }) => lastInput > 0)

const make = Effect.fnUntraced(function*({ onMove, onParty, visitor }: Options) {
  const [calls, links, members, replica] = yield* Effect.all([Calls, PeerLinks, ClusterMembers, Replica])
  const ownRules = rulesOf(yield* CurrentGame)
  const run = yield* runner("party calls")
  const visitors = new Map<PeerId, Visitor>()
  /** What each linked peer has been sent. */
  const sent = new Map<PeerId, string>()
  let reported = ""

  const ask = (to: PeerId, call: () => PartyCall): Effect.Effect<boolean> =>
    Effect.suspend(() => calls.ask(to, "party", encodeBody(call(), "msgpack"))).pipe(
      Effect.filterOrFail((answer) => answer !== null),
      Effect.tapError(() => Effect.sleep(lookEveryMs)),
      Effect.retry({ times: tries - 1 }),
      Effect.isSuccess
    )
  const moderator = Effect.map(members.list, (list) => list.members.find(({ isModerator }) => isModerator))

  calls.serve("party", (body, from) =>
    Effect.gen(function*() {
      const call = readCall(body)
      if (call?._tag === "visitor") visitors.set(from, { name: call.name, queued: call.queued })
      if (call?._tag !== "move") return call && confirmation
      const invitation = Either.getOrNull(Invitation.parse(call.invitation))
      if (invitation === null || onMove === undefined || (yield* moderator)?.peerId !== from) return null
      onMove(invitation)
      return confirmation
    }))
  yield* links.watch((change) => Effect.sync(() => change._tag === "down" && sent.delete(change.peerId)))

  const look = Effect.gen(function*() {
    const own = (): Visitor => visitor?.() ?? { name: null, queued: null }
    for (const { peerId } of yield* links.peers) {
      if (sent.get(peerId) === JSON.stringify(own())) continue
      sent.set(peerId, JSON.stringify(own()))
      run(ask(peerId, () => ({ _tag: "visitor", ...own() })))
    }
    const [list, rooms] = [yield* Effect.orDie(members.list), yield* heldRooms(replica)]
    for (const id of visitors.keys()) if (!list.members.some(({ peerId }) => peerId === id)) visitors.delete(id)
    const seats = rooms.flatMap(people)
    const party: Party = {
      isLocked: list.isLocked,
      people: list.members.map(({ isModerator, isOnline, isSelf, name: node, peerId: id }) => {
        const told = isSelf ? own() : visitors.get(id)
        const name = seats.findLast((seat) => seat.node === id)?.profile.name ?? told?.name ?? null
        return { id, node, name, queued: isOnline ? told?.queued ?? null : null, isSelf, isOnline, isModerator }
      })
    }
    const standing = rooms.some(hasPlay) ? "played" : rooms.length > 0 ? "fresh" : "waiting"
    const update = replica.update?.()
    const lacksRules = update?.hasRules === false
    const migrationFailure = lacksRules ? null : rooms.flatMap(({ room }) => update?.problemOf(room) ?? [])[0] ?? null
    const otherRules = (yield* links.peers).flatMap(({ rules = ownRules }) =>
      isSame(rules, ownRules) ? [] : describe(rules)
    )
    const self = party.people.find(({ isSelf }) => isSelf)?.id
    const hasInput = seats.some(({ lastInput, node }) => node === self && lastInput > 0)
    const facts = { party, standing, hasInput, lacksRules, otherRules, migrationFailure } as const
    if (reported !== (reported = JSON.stringify(facts))) onParty?.(facts)
  })
  yield* organ("party", every(lookEveryMs, look))

  return PartyLinks.of({
    move: Effect.fnUntraced(function*(invitation) {
      if ((yield* moderator)?.isSelf !== true) {
        return yield* new MembersError({ reason: "moderator", detail: "Only the moderator can move the game." })
      }
      const others = (yield* members.list).members.filter(({ isSelf }) => !isSelf).map(({ peerId }) => peerId)
      const stays = (id: PeerId) => Effect.negate(ask(id, () => ({ _tag: "move", invitation })))
      return yield* Effect.filter(others, stays, { concurrency: "unbounded" })
    })
  })
})

export const layer = (options: Options) => Layer.provide(Layer.scoped(PartyLinks, make(options)), Calls.shared)
