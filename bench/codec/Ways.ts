/** The view encodings under test: MessagePack, and bit-packed deltas against the last view or a predicted view. */
import { BitWriter, readAll } from "../../src/core/data/codec/Bits.ts"
import { type Codec, compile } from "../../src/core/data/codec/Codec.ts"
import * as Delta from "../../src/core/data/Delta.ts"
import * as Room from "../../src/core/room/Room.ts"
import { Gather, Pong } from "../../src/entries/games.ts"
import type { AnyGame } from "../../src/games/Game.ts"
import { decodeBody, encodeBody } from "../../src/protocol/Frame.ts"
import { GatherView } from "../../src/showcase/games/gather/Schemas.ts"
import { PongView } from "../../src/showcase/games/pong/Schemas.ts"
import * as Played from "../computing/Played.ts"

export type View = GatherView | PongView

interface Subject {
  readonly game: AnyGame
  readonly players: number
  readonly codec: Codec<View>
  /** Predicts the view some ticks ahead, assuming no new inputs. */
  readonly ahead: (view: View, ticks: number) => View
}

/** Gather's `predict` moves one seat, while Pong's moves every seat and the ball. */
const ahead = (game: AnyGame, isForAll: boolean): Subject["ahead"] => (view, ticks) => {
  const seats = Object.keys("players" in view ? view.players : view.paddles).map(Number)
  let next = view
  for (let tick = 0; tick < ticks; tick++) {
    for (const seat of isForAll ? seats.slice(0, 1) : seats) next = game.predict!(next, seat as never, []) as View
  }
  return next
}

export const subjects: ReadonlyArray<Subject> = [
  { game: Gather, players: 8, codec: compile(GatherView) as Codec<View>, ahead: ahead(Gather, false) },
  { game: Pong, players: 4, codec: compile(PongView) as Codec<View>, ahead: ahead(Pong, true) }
]

/** An encoding for sending the next view to a client. */
export interface Way {
  readonly name: string
  readonly base: (view: View, ticks: number) => View
  /**
   * Encodes a view, into a shared buffer if there is one. Returns the number of bytes, or 0 if there is nothing to
   * send.
   */
  readonly write: (view: View, base: View) => number
  /** The last encoded message, for decoding. */
  readonly taken: () => Uint8Array
  readonly read: (bytes: Uint8Array, base: View) => unknown
}

const last = (view: View): View => view

export const waysOf = ({ ahead, codec }: Subject): ReadonlyArray<Way> => {
  let body: Uint8Array = new Uint8Array(0)
  const out = new BitWriter()
  const bits = {
    write: (view: View, base: View) => {
      out.clear()
      return codec.write(out, view, base) ? (out.at + 7) >>> 3 : 0
    },
    taken: () => out.taken(),
    read: (bytes: Uint8Array, base: View) => readAll(bytes, (from) => codec.read(from, base))
  }
  return [
    {
      name: "MessagePack, last view",
      base: last,
      write: (view, base) => {
        body = encodeBody(Delta.diff(base, view), "msgpack")
        return body.length
      },
      taken: () => body,
      read: (bytes, base) => {
        const patch = decodeBody(bytes)
        return Delta.isPatch(patch) ? Delta.apply(base, patch) : null
      }
    },
    { name: "bits, last view", base: last, ...bits },
    { name: "bits, expected view", base: ahead, ...bits }
  ]
}

/** Has the game's bots play for the given time, and returns every `every`th view. */
export const viewsOf = ({ game, players }: Subject, seconds: number, every: number): ReadonlyArray<View> =>
  Played.play(game, players, seconds).entries.filter(Played.isPlay).filter((_, tick) => tick % every === 0).map((
    { state }
  ) => Room.view(game, state).game as View)
