/** A room's feed and a client's session, connected by hand. Every view that the client shows must be the room's. */
import { Schema } from "effect"
import { strict as assert } from "node:assert"
import { RoomFeed } from "../../../../src/core/client/session/RoomFeed.ts"
import * as Session from "../../../../src/core/client/session/State.ts"
import { step } from "../../../../src/core/client/session/Step.ts"
import { viewCodec } from "../../../../src/core/client/session/ViewCodec.ts"
import { ViewSender } from "../../../../src/core/client/session/ViewSender.ts"
import * as Room from "../../../../src/core/room/Room.ts"
import { callsBetween, callsMax } from "../../../../src/core/room/Trail.ts"
import { type AnyGame, emit } from "../../../../src/entries/games.ts"
import { RoomView } from "../../../../src/protocol/View.ts"
import { readFromNode } from "../../../../src/protocol/ViewBits.ts"
import type { Play } from "../../../mutation/Mutant.ts"
import { after, opened, seating, ticks } from "../../host/events/hosting.ts"
import { Dust, type Dusty, stirred } from "./dust.ts"

const isView = Schema.is(RoomView)

/** `theirs` is the client's copy of the rules. */
export const streamOf = (game: AnyGame, theirs = game, { isLossy = false } = {}) => {
  const feed = new RoomFeed(viewCodec(game), game.tickRate, { encoded: 0 })
  const sender = Object.assign(new ViewSender(isLossy), { foresees: true })
  const seen = { warnings: [] as Array<string>, requests: -1, clock: 0 }
  let state = opened(game)
  let session: Session.State = {
    ...Session.initial({ sender: "5".repeat(32) as never, isView }),
    isWelcome: true,
    room: state.room
  }
  const put = (input: Session.Input): void => {
    const next = step(session, input, state.clock * 1_000 / game.tickRate)
    session = next.state
    for (const output of next.outputs) {
      if (output._tag === "diverged") seen.warnings.push(output.detail)
      if (output._tag === "viewed") {
        assert.deepEqual(output.shown.view.state, state.game, "inexact: a diverged state is shown")
        seen.clock = state.clock
      }
      if (output._tag !== "send" || output.message._tag !== "resync") continue
      assert.ok(++seen.requests < 10, "endless: the client keeps asking for the state")
      sender.announced(output.message, feed.codec.hash)
      sender.reset()
    }
  }
  /** Makes one view of all these events. */
  const apply = (...drafts: ReadonlyArray<object>): void => {
    state = after(game, state, ...drafts)
    feed.show({ epoch: state.reign.epoch, view: Room.view(game, state) })
  }
  /** Returns the bytes sent. */
  const send = (isLost = false): number => {
    if (!sender.isDue(feed, null)) return 0
    const body = sender.take(feed, 1, null)!
    if (!isLost) put({ _tag: "received", message: readFromNode(body)! })
    return body.length + send()
  }
  const play = (...drafts: ReadonlyArray<object>): number => {
    apply(...drafts)
    return send()
  }
  const press = (input: unknown = 1) => ({ _tag: "tick", inputs: [[1, state.seats[0]!.lastInput + 1, input]] })
  const presses = (length: number) => Array.from({ length }, () => play(press()))
  put({ _tag: "reads", codec: viewCodec(theirs) })
  play()
  return { apply, play, press, presses, seen, send, sender, confirm: () => sender.confirm(session.views.base!.number) }
}

export const acting = (...actions: ReadonlyArray<unknown>) => ({ _tag: "actions", by: 1, actions })

const below = (bytes: number, max: number): void => assert.ok(bytes > 0 && bytes < max, `size: ${bytes} bytes`)

const drifting: AnyGame = { ...Dust, step: (state) => stirred(state, 77) }
const fail = (): never => assert.fail("not here")

const fallsBack = (theirs: AnyGame, requests: number, form: unknown, reason: RegExp): void => {
  const { presses, seen, sender } = streamOf(Dust, theirs)
  presses(100)
  assert.deepEqual([seen.requests, seen.warnings.length, seen.clock, sender.readsBits], [requests, 1, 100, form])
  assert.match(seen.warnings[0]!, reason)
}

export const stories = {
  "inputs, actions, joins and absences take a few bytes": () => {
    const { play, press, seen } = streamOf(Dust)
    below(play(press()), 16)
    below(play(acting("yes", "no", "yes")), 30)
    below(play(...ticks(3), seating(3), press(-5), ...ticks(2)), 100)
    for (const _tag of ["away", "back", "left"]) below(play({ _tag, seat: 3, node: seating(3).node }), 30)
    assert.deepEqual(seen, { warnings: [], requests: 0, clock: 7 })
  },

  "a slow client catches up from the inputs, unless it is too far behind": () => {
    const { apply, press, seen, send } = streamOf(Dust)
    for (let tick = 0; tick < 200; tick++) apply(press())
    below(send(), 500)
    for (const tick of ticks(callsMax + 1)) apply(tick)
    assert.ok(send() > 1_000)
    assert.deepEqual(seen, { warnings: [], requests: 0, clock: 201 + callsMax })
  },

  "the difference is sent when it is smaller": () => {
    const game = { ...Dust, onAction: (state: Dusty) => ({ ...state, moves: state.moves + 1 }) }
    const { play, press } = streamOf(game)
    for (let round = 0; round < 3; round++) below(play(acting("long".repeat(200))), 20)
    below(play(press()), 16)
  },

  "the node repeats no step, and seldom looks for the difference": () => {
    let [steps, looks] = [0, 0]
    // A difference reads the previous state, and so does each step's search for undefined fields. The checksum does not.
    const counted: AnyGame["step"] = (state, inputs) => {
      const [{ grains, moves }, own] = [Dust.step(state, inputs), ++steps]
      return Object.defineProperty({ moves }, "grains", {
        enumerable: true,
        get: () => {
          if (own < steps) looks++
          return grains
        }
      })
    }
    streamOf({ ...Dust, step: counted }, Dust).presses(300)
    assert.deepEqual([steps, looks - (steps - 1)], [300, 1])
  },

  "clients get only the result of an action, unless the game has publicActions": () => {
    for (const prediction of [true, { inputDelayTicks: 2 }, { publicActions: false }]) {
      const given: Array<unknown> = []
      const game: AnyGame = { ...Dust, prediction }
      const onAction: AnyGame["onAction"] = (state, word, seat) => {
        given.push(word)
        return game.onAction!(state, word, seat)
      }
      const { play, press, seen } = streamOf(game, { ...game, onAction })
      play(acting("bid"))
      play(press(), acting("bid"), ...ticks(2))
      below(play(press()), 16)
      assert.deepEqual([given, seen.requests, seen.clock], [[], 0, 4], "revealed: an action has reached the client")
    }
  },

  "clients get no account, no refused action and no action with an effect": () => {
    const given: Array<unknown> = []
    const game: AnyGame = {
      ...Dust,
      Effect: Schema.String,
      onAction: (state, word, seat) =>
        word === "code" ? emit(stirred(state, 5), word) : Dust.onAction!(state, word, seat)
    }
    const { play, seen } = streamOf(game, {
      ...game,
      join: fail,
      onAction: (state, word, seat) => {
        given.push(word)
        return game.onAction!(state, word, seat)
      }
    })
    for (const word of ["no", "code", "yes"]) play(acting(word), ...ticks(1))
    play({ ...seating(3), account: { id: "cy", data: null } })
    assert.deepEqual([given, seen.requests], [["yes"], 0], "revealed: a private call has reached the client")
  },

  "a small private change does not cost the whole difference": () => {
    const { play } = streamOf({ ...Dust, join: (state) => ({ ...state, moves: state.moves + 1 }) })
    below(play(...ticks(1), { ...seating(3), account: { id: "cy", data: null } }, ...ticks(1)), 100)
  },

  "a client that diverges now and then gets the state, and then inputs again": () => {
    const rarely: AnyGame["step"] = (state, inputs) => (inputs[0]?.input === 13 ? drifting : Dust).step(state, inputs)
    const { play, press, seen } = streamOf({ ...Dust, tickRate: 1 }, { ...Dust, step: rarely })
    for (let round = 0; round < 4; round++) {
      assert.ok(play(press(13)) > 1_000)
      below(play(press(), ...ticks(60)), 20)
    }
    assert.deepEqual([seen.requests, seen.warnings], [4, []])
  },

  "a client that keeps diverging gets differences": () => fallsBack(drifting, 3, "differences", /differs at tick 3/),
  "so does one whose step throws": () => fallsBack({ ...Dust, step: fail }, 3, "differences", /not here/),
  "one whose view throws gets plain views": () => fallsBack({ ...Dust, view: fail }, 1, false, /not here/),

  "a state of another history has no calls": () => {
    const start = opened(Dust)
    const [one, other] = [after(Dust, start, acting("a")), after(Dust, start, ...ticks(2))]
    assert.deepEqual([callsBetween(one.game, other.game), callsBetween(other.game, start.game)], [null, null])
  }
}

export type Scenario = keyof typeof stories

export const play: Play<Scenario> = (title) => {
  try {
    stories[title]()
    return null
  } catch (error) {
    return (error as Error).message
  }
}
