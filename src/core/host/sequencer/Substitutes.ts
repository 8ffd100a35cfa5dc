/**
 * Bots that play for absent players at the host. The game's bot thinks once per tick, and its move becomes an input of
 * the seat that does not count as the player's.
 */
import type { Schema } from "effect"
import { type AppliedInput, bySubstitute } from "../../../protocol/Event.ts"
import { source } from "../../data/Random.ts"
import { parsed, sendable } from "../../room/Actions.ts"
import type * as Room from "../../room/Room.ts"
import { privateView } from "../../room/Secrets.ts"
import { mayMove } from "../../room/Turns.ts"
import { type Bot, Memories } from "../Bot.ts"
import { attempt, orThrow } from "../faults/TimeLimit.ts"
import type { Bots, LiveRoom } from "../LiveRoom.ts"
import * as Boundary from "./Boundary.ts"

export interface PlayedByBots
  extends Pick<Room.AnyRules, "Action" | "actionBytesMax" | "has" | "parsing" | "PrivateView" | "privateView" | "view">
{
  readonly Input: Schema.Schema.AnyNoContext
  readonly bot?: Bot
}

const emptyTick: ReadonlyArray<Room.Draft> = [{ _tag: "tick", inputs: [] }]

export class Substitutes {
  /** A bot's invalid inputs and actions are dropped, because other nodes would refuse the events. */
  constructor(private readonly game: PlayedByBots) {}

  playIn({ match, suspended }: Room.RoomState): boolean {
    return this.game.bot !== undefined && suspended === undefined && match?.stage === "playing" &&
      match.substituted.length > 0
  }

  /** The bots' actions, followed by the tick with the players' and the bots' inputs. */
  tick(room: LiveRoom, given: ReadonlyArray<AppliedInput>): ReadonlyArray<Room.Draft> {
    const { state } = room
    if (!this.playIn(state)) {
      room.bots = null
      return given.length === 0 ? emptyTick : [{ _tag: "tick", inputs: given }]
    }
    room.bots ??= { memories: new Memories(), chance: source(state.seed + state.clock) }
    const { bots } = room
    return orThrow(attempt(() => this.played(state, bots, given)))
  }

  private played(
    state: Room.RoomState,
    { chance, memories }: Bots,
    given: ReadonlyArray<AppliedInput>
  ): ReadonlyArray<Room.Draft> {
    const bot = this.game.bot!
    const match = state.match!
    const view = this.game.view(state.game)
    const wanted: Array<AppliedInput> = []
    const drafts: Array<Room.Draft> = []
    for (const seat of match.substituted) {
      const own = privateView(this.game, state, seat)
      const thought = bot({
        view,
        privateView: own,
        seat,
        mayMove: mayMove(this.game, state, seat),
        random: chance,
        memory: memories.of(seat)
      })
      const input = thought.input === null ? null : Boundary.input(this.game.Input, thought.input)
      if (input !== null && typeof input !== "string") wanted.push([seat, bySubstitute, input.value])
      if (thought.action === undefined || this.game.Action === undefined) continue
      const checked = sendable(thought.action, this.game)
      if (typeof checked === "string") continue
      drafts.push({ _tag: "actions", by: seat, actions: [parsed(this.game, checked.action)] })
    }
    const inputs = wanted.length === 0 ? given : [...given, ...wanted].sort(([a], [b]) => a - b)
    return [...drafts, { _tag: "tick", inputs }]
  }
}
