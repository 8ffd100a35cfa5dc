/**
 * Decides which room each player of a quick match gets (see `protocol/QuickMatch`). A reservation holds a seat until a
 * node reports the player as seated, or until it expires. The room itself has the last word: a player whom it refuses
 * asks again.
 */
import type { RoomId, Seq } from "../../protocol/Ids.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import { type MatchRequest, type OpenRoom, openRoomsMax } from "../../protocol/QuickMatch.ts"
import { isEqual } from "../data/StateHash.ts"
import type { AnyRules } from "./Rules.ts"
import * as Seats from "./Seats.ts"

/** How long a reservation lasts, and a room about which no node reports. */
export const reservedForMs = 10_000

type OpenRooms = ReadonlyArray<OpenRoom>
type RequestOf<Tag> = Extract<MatchRequest, { readonly _tag: Tag }>
export type FillRequest = RequestOf<"report" | "reserve">

export const areEqual = (a: RoomOptions, b: RoomOptions): boolean =>
  Object.keys({ ...a, ...b }).every((name) => isEqual(a[name], b[name]))

const current = (fillings: OpenRooms, atMs: number): OpenRooms =>
  fillings.filter(({ untilMs }) => untilMs > atMs)
    .map((one) => ({ ...one, reserved: one.reserved.filter(({ untilMs }) => untilMs > atMs) }))

/** With a queue, nobody is added to a room in which others wait. */
const hasVacancy = (rules: AnyRules, one: Pick<OpenRoom, "isOpen" | "options" | "seated">, reserved = 0) =>
  rules.queue === undefined && one.isOpen && one.seated.length + reserved < Seats.limit(rules, one.options)

/** The room in which this request has a reservation or a seat, or null. */
export const roomOf = (fillings: OpenRooms, { atMs, except, id, options }: RequestOf<"reserve">): RoomId | null =>
  fillings.find((one) =>
    one.untilMs > atMs && one.room !== except && areEqual(one.options, options)
    && (one.seated.includes(id) || one.reserved.some((held) => held.id === id && held.untilMs > atMs))
  )?.room ?? null

/** Rooms without a vacancy are only kept to recognise repeats, so they make way first. */
const adding = (rules: AnyRules, fillings: OpenRooms, added: OpenRoom): OpenRooms => {
  const spare = fillings.length < openRoomsMax ? null : fillings.find((one) => !hasVacancy(rules, one)) ?? fillings[0]
  return [...fillings.filter((one) => one !== spare), added]
}

const reserve = (rules: AnyRules, before: OpenRooms, request: RequestOf<"reserve">): OpenRooms => {
  const { atMs, except, fresh, id, options } = request
  const untilMs = atMs + reservedForMs
  const fillings = before.map((one) => ({ ...one, reserved: one.reserved.filter((held) => held.id !== id) }))
  const chosen = fillings.find((one) =>
    one.room !== except && areEqual(one.options, options) && hasVacancy(rules, one, one.reserved.length)
  )
  if (chosen !== undefined) {
    return fillings.map((one) =>
      one === chosen ? { ...one, untilMs, reserved: [...one.reserved, { id, untilMs }] } : one
    )
  }
  const opened = { room: fresh, options, seq: 0 as Seq, seated: [], isOpen: true, reserved: [{ id, untilMs }], untilMs }
  return adding(rules, fillings.filter(({ room }) => room !== fresh), opened)
}

const report = (rules: AnyRules, fillings: OpenRooms, request: RequestOf<"report">): OpenRooms => {
  const { atMs, isOpen, options, room, seated, seq } = request
  const known = fillings.find((one) => one.room === room)
  const reserved = known?.reserved.filter(({ id }) => !seated.includes(id)) ?? []
  const next = { room, options, seq, seated, isOpen, reserved, untilMs: atMs + reservedForMs }
  return known === undefined ? adding(rules, fillings, next) : fillings.map((one) => one === known ? next : one)
}

/** Whether the request would change anything. Nodes repeat their requests, and several report on the same room. */
export const matters = (rules: AnyRules, fillings: OpenRooms, request: FillRequest): boolean => {
  if (request._tag === "reserve") return roomOf(fillings, request) === null
  const { atMs, isOpen, options, room, seated, seq } = request
  const known = fillings.find((one) => one.room === room && one.untilMs > atMs)
  const isWaiting = seated.length > 0 && hasVacancy(rules, request)
  if (known === undefined) return isWaiting
  const isSame = known.isOpen === isOpen && known.seated.join() === seated.join() && areEqual(known.options, options)
  return seq >= known.seq && (!isSame || (isWaiting && known.untilMs - atMs < reservedForMs / 2))
}

export const after = (rules: AnyRules, fillings: OpenRooms, request: FillRequest): OpenRooms =>
  request._tag === "reserve"
    ? reserve(rules, current(fillings, request.atMs), request)
    : report(rules, current(fillings, request.atMs), request)
