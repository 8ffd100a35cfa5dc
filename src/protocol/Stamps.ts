/**
 * In a game with `rewind`, a client stamps its moves and inputs with the moment that it was drawing. The stamp is part of the
 * move or input, so it is logged, hashed and resent with it. Without one, the sender counts as seeing the present.
 */

/** A stamp is the room's clock, which is fractional between two views, in these steps. */
export const stampsPerTick = 100

export const stampOf = (tick: number): number => Math.max(0, Math.round(tick * stampsPerTick))

export interface StampedInput {
  readonly "~at": number
  readonly input: unknown
}

export const hasStamp = (input: unknown): input is StampedInput =>
  typeof input === "object" && input !== null && "~at" in input
