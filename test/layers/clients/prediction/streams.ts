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
import { type AnyGame, withoutDraft } from "../../../../src/entries/games.ts"
import { RoomView } from "../../../../src/protocol/View.ts"
import { readFromNode } from "../../../../src/protocol/ViewBits.ts"
import type { Play } from "../../../mutation/Mutant.ts"
import { after, opened, seating, ticks } from "../../hosting/events/hosting.ts"
import { Dust, dustWith, type Dusty, say, saying, State, step as stepDust, stir } from "./dust.ts"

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

export const acting = (...words: ReadonlyArray<string>) => (
  { _tag: "actions", by: 1, actions: words.map((arg) => ({ move: "say", arg })) }
)

const below = (bytes: number, max: number): void => assert.ok(bytes > 0 && bytes < max, `size: ${bytes} bytes`)

const drifting = dustWith({ step: (state) => stir(state, 77) })
const fail = (): never => assert.fail("not here")

/** Moves that list the words which they get. */
const recording = (given: Array<string>, rule = say) =>
  saying((state, word, ctx) => {
    given.push(word)
    rule(state, word, ctx)
  })

const fallsBack = (theirs: AnyGame, requests: number, form: unknown, reason: RegExp): void => {
  const { presses, seen, sender } = streamOf(Dust, theirs)
  presses(100)
  assert.deepEqual([seen.requests, seen.warnings.length, seen.clock, sender.readsBits], [requests, 1, 100, form])
  assert.match(seen.warnings[0]!, reason)
}

export const stories = {
  "inputs, actions, joins and absences take a few bytes": () => {
    // Clients repeat no rule for a player who comes or goes, so they get its changes as a difference.
    const count = (state: Dusty) => state.moves++
    const { play, press, seen } = streamOf(dustWith({ join: count, away: count, back: count, leave: count }))
    below(play(press()), 16)
    below(play(acting("yes", "no", "yes")), 30)
    below(play(...ticks(3), seating(3), ...ticks(1)), 100)
    below(play(...ticks(1), press(-5)), 30)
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
    const game = dustWith(saying((state) => state.moves++))
    const { play, press } = streamOf(game)
    for (let round = 0; round < 3; round++) below(play(acting("long".repeat(200))), 20)
    below(play(press()), 16)
  },

  "the node repeats no step, and seldom looks for the difference": () => {
    let [steps, looks] = [0, 0]
    // A difference reads the previous state, and so does each step's search for undefined fields. The checksum does not.
    const counted = withoutDraft((state: typeof State.Type, inputs: Parameters<typeof stepDust>[1]) => {
      const next = { ...state } as Dusty
      stepDust(next, inputs)
      const { grains, moves } = next
      const own = ++steps
      return Object.defineProperty({ moves }, "grains", {
        enumerable: true,
        get: () => {
          if (own < steps) looks++
          return grains
        }
      }) as Dusty
    })
    streamOf(dustWith({ step: counted }), Dust).presses(300)
    assert.deepEqual([steps, looks - (steps - 1)], [300, 1])
  },

  "clients get only the result of an action, unless the game has publicActions": () => {
    for (const prediction of [true, { inputDelayTicks: 2 }, { publicActions: false }]) {
      const given: Array<string> = []
      const { play, press, seen } = streamOf(dustWith({ prediction }), dustWith({ prediction, ...recording(given) }))
      play(acting("bid"))
      play(press(), acting("bid"), ...ticks(2))
      below(play(press()), 16)
      assert.deepEqual([given, seen.requests, seen.clock], [[], 0, 4], "revealed: an action has reached the client")
    }
  },

  "clients get no account, no refused action and no action with an effect": () => {
    const given: Array<string> = []
    const emitting: typeof say = (state, word, ctx) => {
      say(state, word, ctx)
      if (word === "code") ctx.emit(word)
    }
    const { play, seen } = streamOf(
      dustWith({ Effect: Schema.String, ...saying(emitting) }),
      dustWith({ Effect: Schema.String, join: fail, ...recording(given, emitting) })
    )
    for (const word of ["no", "code", "yes"]) play(acting(word), ...ticks(1))
    play({ ...seating(3), account: { id: "cy", data: null } })
    assert.deepEqual([given, seen.requests], [["yes"], 0], "revealed: a private call has reached the client")
  },

  "a small private change does not cost the whole difference": () => {
    const { play } = streamOf(dustWith({ join: (state) => state.moves++ }))
    below(play(...ticks(1), { ...seating(3), account: { id: "cy", data: null } }, ...ticks(1)), 100)
  },

  "a client that diverges now and then gets the state, and then inputs again": () => {
    const rarely: typeof stepDust = (state, inputs) =>
      inputs[0]?.input === 13 ? stir(state, 77) : stepDust(state, inputs)
    const { play, press, seen } = streamOf(dustWith({ tickRate: 1 }), dustWith({ tickRate: 1, step: rarely }))
    for (let round = 0; round < 4; round++) {
      assert.ok(play(press(13)) > 1_000)
      below(play(press(), ...ticks(60)), 20)
    }
    assert.deepEqual([seen.requests, seen.warnings], [4, []])
  },

  "a client that keeps diverging gets differences": () => fallsBack(drifting, 3, "differences", /differs at tick 3/),
  "so does one whose step throws": () => fallsBack(dustWith({ step: fail }), 3, "differences", /not here/),
  "one whose view throws gets plain views": () => {
    // `game` tries the view of the first state.
    let isDefined = false
    const theirs = dustWith({ View: State, view: (state) => isDefined ? fail() : state })
    isDefined = true
    fallsBack(theirs, 1, false, /not here/)
  },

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
