/** Makes the files of many sleeping rooms without playing in them. */
import { listingOf } from "../../src/core/host/sequencer/Sleep.ts"
import * as Room from "../../src/core/room/Room.ts"
import { digest } from "../../src/core/room/SeatTokens.ts"
import type { AnyGame } from "../../src/games/Game.ts"
import * as SleeperFile from "../../src/layers/peer/sleeping/SleeperFile.ts"
import type { RoomId } from "../../src/protocol/Ids.ts"
import type { ReignRef } from "../../src/protocol/Reign.ts"

const reign = { epoch: 1, host: "00000000-0000-4000-8000-000000000001" } as ReignRef

/** The account `ann` has a seat in this many of the first rooms. Every other account has ten rooms. */
export const annsRooms = 20

export interface NamedFile extends SleeperFile.SleeperFile {
  readonly name: string
}

const template = (game: AnyGame, wallMs: number): SleeperFile.SleeperFile => {
  const drafts = [
    { _tag: "opened", room: "template", seed: 1 },
    ...[1, 2].map((seat) => (
      {
        _tag: "seated",
        seat,
        tokenHash: digest(`${seat}`),
        profile: { name: "Player", color: "#336699" },
        node: reign.host
      }
    )),
    ...[1, 2].map((seat) => ({ _tag: "away", seat }))
  ] as unknown as ReadonlyArray<Room.Draft>
  let state: Room.RoomState | null = null
  for (const draft of drafts) state = Room.apply(game, state, Room.numbered(draft, state), reign) as Room.RoomState
  return SleeperFile.ofState(game, { ...state!, time: { ...state!.time!, originMs: wallMs } }, wallMs)!
}

/** Rooms for two, named `room-0` and so on, which were last used at `wallMs`. */
export function* sleepers(game: AnyGame, count: number, wallMs: number): Generator<NamedFile> {
  const first = template(game, wallMs)
  for (let at = 0; at < count; at++) {
    const room = `room-${at}` as RoomId
    const ids = [at < annsRooms ? "ann" : `white-${Math.floor(at / 10)}`, `black-${at % Math.ceil(count / 10)}`]
    const seats = first.state!.seats.map((seat, index) => ({ ...seat, account: { id: ids[index]!, data: null } }))
    const state = { ...first.state!, room, seats }
    const sleeper = { ...first.sleeper, room, listing: listingOf(game, state) }
    const { name } = SleeperFile.named(SleeperFile.keyOf(room), game.version, at + 1)
    yield { name, sleeper, state, bytes: SleeperFile.encode(sleeper, state) }
  }
}
