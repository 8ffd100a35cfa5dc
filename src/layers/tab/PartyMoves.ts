/**
 * Moves a party to a new invitation while it plays. The links between its tabs have keys of their own and stay up, so each
 * tab only changes what it needs to meet and admit others. A node that stayed behind would lead from the old invitation
 * into the party, so the moderator locks it out.
 *
 * If the moderator has no link with a tab, replicas pass its request on. It is then sealed with a key that only those two
 * tabs have, so a replica cannot forge it.
 */
import { hexToBytes, utf8ToBytes } from "@noble/hashes/utils.js"
import { Context, Effect, Either, Layer, Redacted } from "effect"
import * as Envelope from "../../core/network/noise/Envelope.ts"
import { encodeBody } from "../../protocol/Frame.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import * as Invitation from "../../protocol/Invitation.ts"
import type { Member } from "../../protocol/Members.ts"
import { SealedMove } from "../../protocol/Party.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import { MembersError } from "../../services/network/ClusterMembers.ts"
import { InvitationChanges } from "../../services/network/InvitationChanges.ts"
import { NodeIdentity } from "../../services/network/NodeIdentity.ts"
import { SecureRandom } from "../../services/network/SecureRandom.ts"
import { WiderParty } from "../../services/tab/WiderParty.ts"
import { Calls } from "../network/links/Calls.ts"
import { retry } from "../network/queues/Retry.ts"
import { Directory, linkedCards } from "./Directory.ts"
import { TabSetup } from "./TabSetup.ts"

export class PartyMoves extends Context.Tag("hostless/tab/PartyMoves")<PartyMoves, {
  /** Moves all tabs to this invitation, and leaves the party locked. Returns the ids of the members left behind. */
  readonly move: (invitation: string) => Effect.Effect<ReadonlyArray<PeerId>, MembersError>
  /** Takes a request whose sender is proven. Returns whether this tab has moved, and has saved that. */
  readonly accept: (invitation: string, from: PeerId) => Effect.Effect<boolean>
}>() {}

const askAgainMs = 300
const tries = 4
/** A tab that is reloading, or has just lost its replica, needs the old invitation to link again. */
const returnWithinMs = 3_000

const readMove = bodyReader(SealedMove)
const isAnswer = (body: Uint8Array | null): body is Uint8Array => body !== null

const make = Effect.gen(function*() {
  const [calls, directory, party, setup] = yield* Effect.all([Calls, Directory, WiderParty, TabSetup])
  const [{ keyPair, peerId: self }, changes, random] = yield* Effect.all([
    NodeIdentity,
    InvitationChanges,
    SecureRandom
  ])
  const oneAtATime = (yield* Effect.makeSemaphore(1)).withPermits(1)
  const moderator = (): Member | undefined => party.list().members.find(({ isModerator }) => isModerator)
  let current = setup.invitation
  /** The invitation before the last move. That move's request is repeated if its confirmation is lost. */
  let former = current

  /** The keys depend on the link that is being left, so that a request cannot be replayed to undo a later move. */
  const keysWith = ({ key }: Member, sender: PeerId, left: Invitation.Invitation) =>
    Effect.try(() => {
      const secret = keyPair!.agree(hexToBytes(key))
      const { topic } = Invitation.keysOf(left)
      const derive = (use: string): Uint8Array => Invitation.deriveKey(secret, `move ${use} ${topic} ${sender}`)
      return { request: derive("request"), confirmation: derive("confirmation") }
    })

  const accept = Effect.fnUntraced(function*(text: string, from: PeerId) {
    const invitation = Either.getOrNull(Invitation.parse(text))
    if (invitation === null || setup.saveMove === undefined || moderator()?.peerId !== from) return false
    if (Redacted.value(invitation) !== Redacted.value(current)) {
      former = current
      current = invitation
      changes.publish(invitation)
    }
    yield* setup.saveMove(invitation)
    return true
  })

  const passOn = ({ hops, sealed, to }: SealedMove): Effect.Effect<Uint8Array, unknown> => {
    const linked = [...directory.others().values()].flatMap(({ card, via }) => via === "link" ? card : [])
    const target = linked.filter(({ id }) => id === to)
    const next = target.length > 0 || hops === 0 ? target : linked.filter(({ role }) => role === "replica")
    const body = encodeBody({ to, sealed, hops: Math.max(0, hops - 1) }, "msgpack")
    return next.length === 0
      ? Effect.fail(null)
      : Effect.raceAll(next.map(({ id }) => Effect.filterOrFail(calls.ask(id, "move", body), isAnswer)))
  }

  calls.serve("move", (body) =>
    Effect.gen(function*() {
      const move = readMove(body)
      const sender = moderator()
      if (move === null || sender === undefined) return null
      if (move.to !== self) return yield* passOn(move)
      for (const left of [current, former]) {
        const keys = yield* keysWith(sender, sender.peerId, left)
        const plain = Envelope.open(keys.request, move.sealed)
        const isAccepted = plain !== null && (yield* accept(new TextDecoder().decode(plain), sender.peerId))
        if (isAccepted) return Envelope.seal(keys.confirmation, plain, random)
      }
      return null
    }))

  const isBeyond = ({ peerId }: Member): boolean => directory.others().get(peerId)?.via === "replica"
  const askOnce = Effect.fnUntraced(function*(member: Member, invitation: string) {
    const { peerId: to } = member
    if (!isBeyond(member)) {
      return isAnswer(yield* calls.ask(to, "party", encodeBody({ _tag: "move", invitation }, "msgpack")))
    }
    const keys = yield* keysWith(member, self, former)
    const answer = yield* passOn({ to, hops: 2, sealed: Envelope.seal(keys.request, utf8ToBytes(invitation), random) })
    return Envelope.open(keys.confirmation, answer) !== null
  })
  const leftBehind = (members: ReadonlyArray<Member>, invitation: string): Effect.Effect<ReadonlyArray<Member>> =>
    Effect.filter(members, (member) =>
      Effect.suspend(() => askOnce(member, invitation)).pipe(
        Effect.filterOrFail((isConfirmed) => isConfirmed),
        Effect.tapError(() => Effect.sleep(askAgainMs)),
        retry({ times: tries - 1 }),
        Effect.isFailure
      ), { concurrency: "unbounded" })

  /** A Node process keeps the invitation that its operator has given it. */
  const processes = (): ReadonlyArray<Member> => [
    ...party.withoutCard(),
    ...linkedCards(directory).flatMap((card) => card.party?.companions ?? []).map(({ member }) => member)
  ]

  const allOnline = Effect.scoped(Effect.gen(function*() {
    const done = yield* Effect.makeLatch()
    const check = (): void => party.list().members.every(({ isOnline }) => isOnline) ? done.unsafeOpen() : undefined
    yield* party.onChange(check)
    check()
    yield* done.await
  }))

  const move = Effect.fnUntraced(function*(invitation: string) {
    const notModerator = new MembersError({ reason: "moderator", detail: "Only the moderator can move the game." })
    if (moderator()?.peerId !== self) return yield* notModerator
    const stay = processes()
    // The lock also keeps anybody from joining a tab that has not moved yet.
    yield* party.lockOut(stay)
    yield* Effect.timeoutOption(allOnline, returnWithinMs)
    // The moderator goes first, so that a reload in the middle of the move leads it to the new link.
    if (!(yield* accept(invitation, self))) return yield* notModerator
    const silent = yield* leftBehind(party.list().members.filter(({ isSelf }) => !isSelf), invitation)
    const linked = party.list().members.filter(({ isOnline, key }) => isOnline && silent.some((one) => one.key === key))
    if (linked.length > 0) yield* party.lockOut(linked)
    return [...new Set([...stay, ...silent].map(({ peerId }) => peerId))]
  })

  return PartyMoves.of({ accept, move: (invitation) => oneAtATime(move(invitation)) })
})

export const layer = Layer.scoped(PartyMoves, make)
