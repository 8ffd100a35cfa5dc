/** Plays a deterministic match between a game's bots, event by event, without any nodes. */
import { source } from "../../core/data/Random.ts"
import { forTest } from "../../core/data/SecretRandom.ts"
import * as Replay from "../../core/diagnosis/replay/Replay.ts"
import { Memories } from "../../core/host/Bot.ts"
import type { AppliedEntry } from "../../core/replication/replica/CheckedStates.ts"
import { parsed } from "../../core/room/Actions.ts"
import * as Match from "../../core/room/Match.ts"
import { playerColors } from "../../core/room/PlayerColors.ts"
import * as Room from "../../core/room/Room.ts"
import { hasSecrets, privateView } from "../../core/room/Secrets.ts"
import { mayMove } from "../../core/room/Turns.ts"
import type { AnyGame } from "../../games/Game.ts"
import { refuseDefined } from "../../games/Given.ts"
import { type AppliedInput, currentEdition } from "../../protocol/Event.ts"
import { Epoch, type InputNumber, mainRoom, PeerId, type SeatId, type Seq, type TokenHash } from "../../protocol/Ids.ts"

const seed = 7
const host = PeerId.make("00000000-0000-4000-8000-000000000000")
const names = ["Ada", "Bo", "Cleo", "Dag", "Eve", "Finn", "Gus", "Hope"]

/**
 * Yields each event with the states before and after it. Players send no input if the game has no bot. The host crashes
 * after two thirds of the ticks. Exceptions from the rules propagate.
 */
export function* history(game: AnyGame, players: number, ticks: number): Generator<AppliedEntry> {
  const options = game.match &&
    { options: { ...game.match.defaults, ...("seats" in game.match.defaults && { seats: players }) } }
  const secret = hasSecrets(game) && { secret: forTest(seed).key }
  const opened = {
    _tag: "opened",
    seq: 1 as Seq,
    room: mainRoom,
    seed,
    dateMs: 0,
    edition: currentEdition,
    ...secret,
    ...options
  } as const
  let state = Room.apply(game, null, opened, { epoch: Epoch.make(1), host }) as Room.RoomState
  const append = (draft: Room.Draft): AppliedEntry => {
    const before = state
    const event = Room.numbered(draft, state)
    state = Room.apply(game, before, event, before.reign) as Room.RoomState
    return { before, event, state }
  }
  for (let seat = 1 as SeatId; seat <= players; seat++) {
    const profile = { name: names[(seat - 1) % names.length]!, color: playerColors[seat % playerColors.length]! }
    yield append({
      _tag: "seated",
      seat,
      tokenHash: `${seat}`.repeat(64).slice(0, 64) as TokenHash,
      profile,
      node: host
    })
  }
  const chance = source(seed)
  const memories = new Memories()
  for (let tick = 0; tick < ticks; tick++) {
    if (tick === Math.floor(ticks * 2 / 3)) {
      yield append({ _tag: "reigned", reign: { epoch: Epoch.make(2), host }, cause: "crash" })
    }
    const before = state
    const view: unknown = game.view(before.game)
    const inputs: Array<AppliedInput> = []
    let acted = false
    for (const { lastInput, seat } of state.seats) {
      const due = state.match && Match.due(state.match, seat, true)
      if (due !== null) yield append({ _tag: "acted", seat, ...due })
      if (game.bot === undefined || (state.match?.stage ?? "playing") !== "playing") continue
      const own = privateView(game, before, seat)
      const { action, input } = game.bot({
        view,
        privateView: own,
        seat,
        mayMove: mayMove(game, before, seat),
        random: chance,
        memory: memories.of(seat)
      })
      if (action !== undefined) yield append({ _tag: "actions", by: seat, actions: [parsed(game, action)] })
      acted ||= action !== undefined
      if (input !== null) inputs.push([seat, lastInput + 1 as InputNumber, input])
    }
    if (game.ordering === "tick" || acted || inputs.length > 0) yield append({ _tag: "tick", inputs })
  }
}

/**
 * Records a bot match as a replay file. Check the file in and pass it to `verifyReplay` from `hostless/core` in a test,
 * to detect rule changes that need a new game version. By default two bots play (or as many as the game needs) for 60
 * seconds of game time.
 *
 * @example
 * ```ts
 * writeFileSync("test/match.replay", BotMatch.record(game, { players: 3, seconds: 20 }))
 * ```
 */
export const record = (
  game: AnyGame,
  { players, seconds = 60 }: { readonly players?: number; readonly seconds?: number } = {}
): Uint8Array => {
  refuseDefined(game)
  const { max, min } = game.match?.players(game.match.defaults) ?? game.seats
  return Replay.encode(
    game,
    Replay.of(game, history(game, players ?? Math.min(max, Math.max(min, 2)), seconds * game.tickRate))
  )
}
