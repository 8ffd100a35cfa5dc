/**
 * The seats of this node's clients. Each seat is held by its own fiber, and a token can be used by only one client at a
 * time.
 */
import { Effect, Fiber, Stream } from "effect"
import type { Player } from "../../core/screen/State.ts"
import { tokenOfAccount } from "../../core/SeatTokens.ts"
import * as Boundary from "../../core/sequencer/Boundary.ts"
import type { ScreenMessage } from "../../protocol/Session.ts"
import { isUnlisted } from "../../protocol/Unlisted.ts"
import { GameClient, SeatError } from "../../services/GameClient.ts"
import { NodeIdentity } from "../../services/NodeIdentity.ts"
import { runner } from "../../services/Organs.ts"
import type { AddressQuotas } from "./AddressQuotas.ts"
import * as Refusals from "./Refusals.ts"
import { encode, type Screen } from "./Screen.ts"
import { SeatAudit } from "./SeatAudit.ts"

export type Join = Extract<ScreenMessage, { readonly _tag: "join" }>
export type SeatJoin = Omit<Join, "seat"> & { readonly seat: Player }

/** These are reported separately, to players and spectators alike. */
const ofWholeRoom: ReadonlySet<SeatError["reason"]> = new Set(["ended", "closed", "expired", "outdated", "migration"])

/** The player that a client's request stands for. Only the named fields are copied, so a client cannot add an account. */
export const playerOf = ({ access }: Screen, { profile, renewal, token }: NonNullable<Join["seat"]>): Player => {
  const name = Boundary.playerName(access?.name ?? profile.name)
  return access === null ? { token, profile: { ...profile, name }, ...(renewal && { renewal }) } : {
    token: tokenOfAccount(access.account),
    profile: { name, color: profile.color },
    // The client's own token tells its connection from the account's others.
    renewal: renewal ?? { next: token, earlier: [] },
    account: access.account
  }
}

export const make = Effect.fnUntraced(function*(quotas: AddressQuotas) {
  const client = yield* GameClient
  const { peerId } = yield* NodeIdentity
  const run = yield* runner("client seats")
  const seatFibers = new Map<Screen, Fiber.RuntimeFiber<void>>()
  const playing = new Map<string, Screen>()
  const joined = new Map<Screen, SeatJoin>()

  /**
   * Immediately detaches a client from the seat that it holds or is waiting for. The returned effect interrupts the
   * seat's fiber, which releases the seat. `isKept` means that the host may still reserve it.
   */
  const releaseSeat = (screen: Screen, isKept = true): Effect.Effect<unknown> => {
    const join = joined.get(screen)
    joined.delete(screen)
    if (join !== undefined) quotas.rise(join.room, join.seat.token, isKept)
    if (screen.token !== null && playing.get(screen.token) === screen) playing.delete(screen.token)
    screen.token = null
    screen.seating = null
    screen.views.own.viewer = null
    const fiber = seatFibers.get(screen)
    seatFibers.delete(screen)
    return fiber === undefined ? Effect.void : Fiber.interrupt(fiber)
  }

  const refuse = (screen: Screen, subscription: number, reason: SeatError["reason"]): void =>
    Refusals.refuse(screen, subscription, new SeatError({ reason }))

  const holdSeat = (screen: Screen, { room, seat, subscription }: SeatJoin) =>
    client.take(room, seat).pipe(
      Effect.flatMap((held) =>
        Effect.zipRight(
          Stream.runForEach(held.seats, (number) =>
            Effect.sync(() => {
              screen.seat({ token: seat.token, held, seat: number, audit: new SeatAudit(number, peerId) })
              const name = seat.account && held.name?.()
              screen.send(encode({ _tag: "seated", subscription, room, seat: number, ...(name && { name }) }))
            })),
          Effect.never
        )
      ),
      Effect.catchTag("SeatError", ({ reason }) =>
        Effect.sync(() => {
          quotas.rise(room, seat.token, false)
          if (!ofWholeRoom.has(reason)) refuse(screen, subscription, reason)
        })),
      Effect.scoped
    )

  /** If another client is using the token, the new client takes over its seat. */
  const takeSeat = (screen: Screen, join: SeatJoin): void => {
    const { room, seat, subscription } = join
    // An account has the same token in every room, and may play in several at once.
    const token = seat.account === undefined ? seat.token : `${seat.token} ${room}`
    const other = playing.get(token)
    const { viewer } = screen.views.own
    let released = releaseSeat(screen)
    // A replaced token must not even interrupt the client that has the seat.
    if (client.isOutdated?.(room, seat) === true) {
      run(released)
      return refuse(screen, subscription, "token")
    }
    if (other !== undefined && other !== screen) {
      refuse(other, other.subscription, "token")
      released = Effect.zipRight(released, releaseSeat(other))
    }
    // An unlisted room was charged to whoever asked for it.
    const shut = isUnlisted(room) ? null : quotas.enter(room, screen.source)
    if (shut !== null || !quotas.sit(room, seat.token, screen.source)) {
      run(released)
      return refuse(screen, subscription, shut ?? "address")
    }
    joined.set(screen, join)
    screen.token = token
    screen.views.own.viewer = viewer
    playing.set(token, screen)
    // The release is uninterruptible, so with several joins in quick succession each one ends before the next begins.
    seatFibers.set(screen, run(Effect.zipRight(Effect.uninterruptible(released), holdSeat(screen, join))))
  }

  return {
    take: takeSeat,
    release: (screen: Screen): void => void run(releaseSeat(screen)),
    /** Gives up the client's seat permanently. */
    leave: (screen: Screen): void =>
      void run(Effect.zipRight(screen.seating?.held.leave ?? Effect.void, releaseSeat(screen, screen.seating === null)))
  }
})
