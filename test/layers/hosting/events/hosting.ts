import * as Room from "../../../../src/core/room/Room.ts"
import type { AnyGame } from "../../../../src/entries/games.ts"
import { reignOf, room } from "../../../core/logs.ts"

export const seating = (seat: number) => ({
  _tag: "seated",
  seat,
  tokenHash: `${seat}`.repeat(64),
  profile: { name: `P${seat}`, color: "#123456" },
  node: reignOf(1).host
})

export const ring = (text: string, to?: number, times = 1) => (
  { _tag: "actions", by: 1, actions: [{ move: "ring", arg: { text, times, ...(to !== undefined && { to }) } }] }
)

export const ticks = (length: number) => Array.from({ length }, () => ({ _tag: "tick", inputs: [] }))

export const after = (game: AnyGame, state: Room.RoomState | null, ...drafts: ReadonlyArray<object>): Room.RoomState =>
  drafts.reduce<Room.RoomState>(
    (now, draft) => Room.apply(game, now, Room.numbered(draft as never, now), reignOf(1)) as Room.RoomState,
    state!
  )

/** A room with two players. */
export const opened = (game: AnyGame): Room.RoomState =>
  after(game, null, { _tag: "opened", room, seed: 1, secret: "0".repeat(32) }, seating(1), seating(2))
