/**
 * "Play on from here": a local room that continues from a replay's state. A person plays one seat and the game's bot
 * plays the others.
 */
import type { InputNumber, SeatId } from "../../../protocol/Ids.ts"
import type { NumberedInput } from "../../../protocol/Input.ts"
import { source } from "../../data/Random.ts"
import { Memories } from "../../host/Bot.ts"
import { InputBuffer } from "../../host/InputBuffer.ts"
import type { PlayedByBots } from "../../host/sequencer/Substitutes.ts"
import { parsed } from "../../room/Actions.ts"
import * as Match from "../../room/Match.ts"
import { after, type RecordedGame } from "../../room/Recorded.ts"
import * as Room from "../../room/Room.ts"
import { mayMove } from "../../room/Turns.ts"

/** The parts of a `Game` that a sequel needs. */
export interface PlayableGame extends RecordedGame, Pick<PlayedByBots, "bot"> {
  /** Set for the built-in games, whose players may know the whole state. */
  readonly hidesNothing?: true
}

const inputsPerTick = 4

export class Sequel {
  private readonly inputs = new InputBuffer()
  private readonly memories = new Memories()
  private readonly chance: () => number

  constructor(private readonly game: PlayableGame, public state: Room.RoomState, readonly seat: SeatId) {
    // Nothing handles the effects of this play, so they must not pile up.
    const { outbox: _, ...rest } = state
    this.state = rest
    this.chance = source(state.clock + 1)
    for (const { awaySince, node, seat } of state.seats) {
      if (awaySince !== null) this.append({ _tag: "back", seat, node })
    }
  }

  append(draft: Room.Draft): void {
    this.state = after(this.game, this.state, Room.numbered(draft, this.state))
  }

  /** Queues the person's inputs. */
  offer(inputs: ReadonlyArray<NumberedInput>): void {
    this.inputs.offer(this.seat, this.state.seats.find(({ seat }) => seat === this.seat)!.lastInput, inputs)
  }

  /** Runs one tick. Throws if the game's `view` or bot does. */
  tick(): void {
    const { bot } = this.game
    const { game, match, seats } = this.state
    const view = this.game.view(game)
    for (const { lastInput, seat } of seats.filter((record) => record.seat !== this.seat)) {
      const due = match && Match.due(match, seat, true)
      if (due !== null) this.append({ _tag: "acted", seat, ...due })
      if (bot === undefined || (match !== null && match.stage !== "playing")) continue
      const { action, input } = bot({
        view,
        privateView: null,
        seat,
        mayMove: mayMove(this.game, this.state, seat),
        random: this.chance,
        memory: this.memories.of(seat)
      })
      if (action !== undefined) this.append({ _tag: "actions", by: seat, actions: [parsed(this.game, action)] })
      if (input !== null) this.inputs.offer(seat, lastInput, [[lastInput + 1 as InputNumber, input]])
    }
    this.append({ _tag: "tick", inputs: this.inputs.take(inputsPerTick) })
  }
}
