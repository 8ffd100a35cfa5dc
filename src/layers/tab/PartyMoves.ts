/**
 * Carries the moderator's request to continue under a new invitation. If the moderator has no link with a tab, replicas
 * pass the request on. It is then sealed with a key that only those two tabs have, so a replica cannot forge it.
 */
import { hexToBytes, utf8ToBytes } from "@noble/hashes/utils.js"
import { Context, Effect, Either, Fiber, Layer } from "effect"
import * as Envelope from "../../core/network/noise/Envelope.ts"
import { encodeBody } from "../../protocol/Frame.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import * as Invitation from "../../protocol/Invitation.ts"
import type { Member } from "../../protocol/Members.ts"
import { SealedMove } from "../../protocol/Party.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import { MembersError } from "../../services/network/ClusterMembers.ts"
import { NodeIdentity } from "../../services/network/NodeIdentity.ts"
import { SecureRandom } from "../../services/network/SecureRandom.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import { runner } from "../../services/node/Supervisor.ts"
import { WiderParty } from "../../services/tab/WiderParty.ts"
import { Calls } from "../network/links/Calls.ts"
import { retry } from "../network/queues/Retry.ts"
import { Directory } from "./Directory.ts"
import { TabSetup } from "./TabSetup.ts"

export class PartyMoves extends Context.Tag("hostless/tab/PartyMoves")<PartyMoves, {
  /** Asks all tabs to continue under this invitation. Returns the ids of the members that have not confirmed it. */
  readonly move: (invitation: string) => Effect.Effect<ReadonlyArray<PeerId>, MembersError>
  /** Takes a request whose sender is proven. Returns whether this tab moves. */
  readonly accept: (invitation: string, from: PeerId) => boolean
}>() {}

const askAgainMs = 300
/** A Node process never answers, so a request is not repeated for ever. */
const tries = 4
/** A tab leaves soon after it has confirmed, so the tabs that depend on replicas get up to this head start. */
const headStartMs = 1_000

const readMove = bodyReader(SealedMove)
const isAnswer = (body: Uint8Array | null): body is Uint8Array => body !== null

const make = Effect.gen(function*() {
  const [calls, directory, party, { onMove }] = yield* Effect.all([Calls, Directory, WiderParty, TabSetup])
  const [{ keyPair, peerId: self }, config, random] = yield* Effect.all([NodeIdentity, ClusterConfig, SecureRandom])
  const run = yield* runner("moves")
  const moderator = (): Member | undefined => party.list().members.find(({ isModerator }) => isModerator)

  /** The keys depend on the current link, so that a request cannot be replayed on the next one. */
  const keysWith = ({ key }: Member, sender: PeerId) =>
    Effect.try(() => {
      const secret = keyPair!.agree(hexToBytes(key))
      const { topic } = Invitation.keysOf(config.invitation!)
      const derive = (use: string): Uint8Array => Invitation.deriveKey(secret, `move ${use} ${topic} ${sender}`)
      return { request: derive("request"), confirmation: derive("confirmation") }
    })

  const accept = (text: string, from: PeerId): boolean => {
    const invitation = Either.getOrNull(Invitation.parse(text))
    if (invitation === null || onMove === undefined || moderator()?.peerId !== from) return false
    onMove(invitation)
    return true
  }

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
      const keys = yield* keysWith(sender, sender.peerId)
      const plain = Envelope.open(keys.request, move.sealed)
      const isAccepted = plain !== null && accept(new TextDecoder().decode(plain), sender.peerId)
      return isAccepted ? Envelope.seal(keys.confirmation, plain, random) : null
    }))

  const isBeyond = ({ peerId }: Member): boolean => directory.others().get(peerId)?.via === "replica"
  const askOnce = Effect.fnUntraced(function*(member: Member, invitation: string) {
    const { peerId: to } = member
    if (!isBeyond(member)) {
      return isAnswer(yield* calls.ask(to, "party", encodeBody({ _tag: "move", invitation }, "msgpack")))
    }
    const keys = yield* keysWith(member, self)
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

  return PartyMoves.of({
    accept,
    move: Effect.fnUntraced(function*(invitation) {
      if (moderator()?.peerId !== self) {
        return yield* new MembersError({ reason: "moderator", detail: "Only the moderator can move the game." })
      }
      const others = party.list().members.filter(({ isSelf }) => !isSelf)
      const far = others.filter(isBeyond)
      const near = others.filter((member) => !isBeyond(member))
      const asked = run(leftBehind(far, invitation))
      yield* Effect.timeoutOption(asked.await, headStartMs)
      return [...yield* leftBehind(near, invitation), ...yield* Fiber.join(asked)].map(({ peerId }) => peerId)
    })
  })
})

export const layer = Layer.scoped(PartyMoves, make)
