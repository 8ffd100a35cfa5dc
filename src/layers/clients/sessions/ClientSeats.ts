/**
 * The seats of this node's clients. Each seat is held by its own fiber, and a token can be used by only one client at a
 * time.
 */
import { Effect, Fiber } from "effect"
import type { Player } from "../../../core/client/session/State.ts"
import * as Boundary from "../../../core/host/sequencer/Boundary.ts"
import { tokenOfAccount } from "../../../core/room/SeatTokens.ts"
import type { RoomId, SeatToken } from "../../../protocol/Ids.ts"
import type { ClientMessage } from "../../../protocol/Session.ts"
import { isUnlisted } from "../../../protocol/Unlisted.ts"
import { SeatError } from "../../../services/clients/GameClient.ts"
import { type Served, ServedClient } from "../../../services/clients/ServedClient.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import type { AddressQuotas } from "./AddressQuotas.ts"
import { type ClientSession, encode, refuse } from "./ClientSession.ts"
import * as ReplayRequests from "./ReplayRequests.ts"
import { SeatAudit } from "./SeatAudit.ts"

export type Join = Extract<ClientMessage, { readonly _tag: "join" }>
export type SeatJoin = Omit<Join, "seat"> & { readonly seat: Player; readonly sender: SeatToken }

/** These are reported separately, to players and spectators alike. */
const ofWholeRoom: ReadonlySet<SeatError["reason"]> = new Set([
  "ended",
  "closed",
  "expired",
  "outdated",
  "migration",
  "unloadable"
])

/** The player that a client's request stands for. Only the named fields are copied, so a client cannot add an account. */
export const playerOf = ({ access }: ClientSession, { profile, renewal, token }: NonNullable<Join["seat"]>): Player => {
  const name = Boundary.playerName(access?.name ?? profile.name)
  return access === null ? { token, profile: { ...profile, name }, ...(renewal && { renewal }) } : {
    token: tokenOfAccount(access.account),
    profile: { name, color: profile.color, ...(profile.options && { options: profile.options }) },
    // The client's own token tells its connection from the account's others.
    renewal: renewal ?? { next: token, earlier: [] },
    account: access.account,
    aliases: access.aliases,
    clientToken: token
  }
}

/** The token that names the player's seat in this room, which may still be that of an alias. */
export const seatTokenIn = (
  { hasSeat }: Pick<Served, "hasSeat">,
  room: RoomId,
  { aliases, token }: Player
): SeatToken => aliases?.map((id) => tokenOfAccount({ id })).find((one) => hasSeat(room, one)) ?? token

/** Whether two clients have the same tokens, as after a tab was duplicated. The room's log cannot tell them apart. */
const areTwins = (one: SeatJoin, other: SeatJoin): boolean =>
  one.sender !== other.sender && one.seat.renewal?.next === other.seat.renewal?.next

export const make = Effect.fnUntraced(function*(quotas: AddressQuotas) {
  const gameClient = yield* ServedClient
  const sendTicket = yield* ReplayRequests.ticketSender
  const { peerId } = yield* NodeIdentity
  const run = yield* runner("client seats")
  const seatFibers = new Map<ClientSession, Fiber.RuntimeFiber<void>>()
  /** The clients that hold or await each seat. There are several only until the log has decided on a retry. */
  const playing = new Map<string, Set<ClientSession>>()
  const joined = new Map<ClientSession, SeatJoin>()

  const withdraw = (session: ClientSession, isKept: boolean): void => {
    const join = joined.get(session)
    if (join === undefined) return
    joined.delete(session)
    const clients = playing.get(session.token!)!
    clients.delete(session)
    if (clients.size > 0) return
    playing.delete(session.token!)
    quotas.rise(join.room, join.seat.token, isKept)
  }

  /**
   * Immediately detaches a client from the seat that it holds or is waiting for. The returned effect interrupts the
   * seat's fiber, which releases the seat. `isKept` means that the host may still reserve it.
   */
  const releaseSeat = (session: ClientSession, isKept = true): Effect.Effect<unknown> => {
    withdraw(session, isKept)
    session.unseat()
    const fiber = seatFibers.get(session)
    seatFibers.delete(session)
    return fiber === undefined ? Effect.void : Fiber.interrupt(fiber)
  }

  const refuseFor = (session: ClientSession, subscription: number, reason: SeatError["reason"]): void =>
    refuse(session, subscription, new SeatError({ reason }))

  const holdSeat = (session: ClientSession, { room, seat, subscription }: SeatJoin) =>
    gameClient.take(room, seat).pipe(
      Effect.flatMap((held) =>
        held.followSeats((number) => {
          session.seat({ token: seat.token, held, seat: number, audit: new SeatAudit(number, peerId) })
          if (session.feed?.newest) sendTicket?.(session, session.feed.newest)
          const name = seat.account && held.name()
          const grant = held.grant()
          session.send(
            encode({ _tag: "seated", subscription, room, seat: number, ...name && { name }, ...grant && { grant } })
          )
        })
      ),
      Effect.catchTag("SeatError", (error) =>
        Effect.sync(() => {
          if (joined.get(session)?.seat === seat) withdraw(session, false)
          if (!ofWholeRoom.has(error.reason)) refuse(session, subscription, error)
        })),
      Effect.scoped
    )

  /** If another client is using the token, the new client takes over its seat, unless it is only retrying. */
  const takeSeat = (session: ClientSession, given: SeatJoin): void => {
    const { keepsSeat, retry, room, subscription } = given
    const seat = { ...given.seat, keepsSeat, retry }
    const join = { ...given, seat }
    // An account has the same token in every room, and may play in several at once.
    const token = seat.account === undefined ? seat.token : `${seat.token} ${room}`
    const { viewer } = session.views.own
    let released = releaseSeat(session)
    const others = [...playing.get(token) ?? []]
    const yields = retry !== undefined && others.some((other) => areTwins(join, joined.get(other)!))
    // A replaced token must not even interrupt the client that has the seat.
    if (yields || gameClient.isOutdated(room, seat)) {
      run(released)
      return refuseFor(session, subscription, "token")
    }
    for (const other of others) {
      if (retry !== undefined && joined.get(other)!.sender !== join.sender) continue
      other.seating?.held.handOver()
      refuseFor(other, other.subscription, "token")
      released = Effect.zipRight(released, releaseSeat(other))
    }
    // An unlisted room was charged to whoever asked for it.
    const shut = isUnlisted(room) ? null : quotas.enter(room, session.source)
    if (shut !== null || !quotas.sit(room, seat.token, session.source)) {
      run(released)
      return refuseFor(session, subscription, shut ?? "address")
    }
    joined.set(session, join)
    session.token = token
    session.views.own.viewer = viewer
    playing.set(token, (playing.get(token) ?? new Set<ClientSession>()).add(session))
    // The release is uninterruptible, so with several joins in quick succession each one ends before the next begins.
    seatFibers.set(session, run(Effect.zipRight(Effect.uninterruptible(released), holdSeat(session, join))))
  }

  return {
    take: takeSeat,
    release: (session: ClientSession): void => void run(releaseSeat(session)),
    /** Gives up the client's seat permanently. With `graceMs`, that cancels a search. */
    leave: (session: ClientSession, graceMs?: number): void => {
      const held = session.seating?.held
      const leaving = graceMs === undefined ? held?.leave : held?.cancel(graceMs, "leave")
      run(Effect.zipRight(leaving ?? Effect.void, releaseSeat(session, held === undefined)))
    }
  }
})
