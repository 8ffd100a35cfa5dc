/** Scenarios in which a check that skips unchanged objects could miss something. Each throws if it does. */
// oxlint-disable typescript/no-explicit-any -- The states are mistreated on purpose.
import { Schema } from "effect"
import { strict as assert } from "node:assert"
import { RoomFeed } from "../../../../src/core/client/session/RoomFeed.ts"
import { viewCodec } from "../../../../src/core/client/session/ViewCodec.ts"
import { ViewSender } from "../../../../src/core/client/session/ViewSender.ts"
import { Failed } from "../../../../src/core/host/faults/TimeLimit.ts"
import { ownState } from "../../../../src/core/room/context/OwnState.ts"
import { digestOf, matchesDigest } from "../../../../src/core/room/Digests.ts"
import * as Room from "../../../../src/core/room/Room.ts"
import { viewAround } from "../../../../src/core/room/RoomViews.ts"
import { privateView as privateViewOf } from "../../../../src/core/room/Secrets.ts"
import { type AnyGame, withoutDraft } from "../../../../src/entries/games.ts"
import type { SeatId } from "../../../../src/protocol/Ids.ts"
import { checked } from "../../../../src/tools/simulation/oracles/Rules.ts"
import { Host } from "../../../core/faults/supervised.ts"
import { after, opened, ticks } from "../events/hosting.ts"
import { worldOf } from "./world.ts"

const first = 1 as SeatId

export const watched = (game: AnyGame, seats = 1) => {
  const host = new Host(game)
  for (let seat = 1; seat <= seats; seat++) host.seat(seat)
  host.ruleRunner.views.watch(host.state.room)
  return { host, views: host.ruleRunner.views }
}

/** An object of a checked view gains a secret in place, and then a client is sent more views. */
const leakThrough = (part: "shared" | "private") => () => {
  for (const isLate of [true, false]) {
    for (const readsBits of [false, true]) {
      const game = worldOf().gameWith(part === "shared" ? { privateView: () => [] } : { view: () => [] })
      const { host, views } = watched(game)
      const feed = new RoomFeed(viewCodec(game), 10, { encoded: 0 })
      const sender = Object.assign(new ViewSender(false), { readsBits })
      sender.own.viewer = () => ({ seat: first, ack: [0 as never, 0], privateView: views.own(host.state, first) })
      const send = (): string => {
        const view = views.shared(host.tick().state)
        if (view instanceof Failed) return ""
        feed.show({ epoch: 1 as never, view: viewAround(game, host.state, view) })
        return Buffer.from(sender.take(feed, 1, first) ?? []).toString()
      }
      assert.ok(send() && send())
      Object.assign((ownState(host.state.game) as any).things[202], { card: "the ace" })
      if (isLate) sender.reset()
      assert.ok(!(send() + send() + send()).includes("the ace"), "leak: a client was sent the secret")
      if (isLate) assert.match(String(host.failures[0]?.thrown), /card/, "unreported: no failure names the field")
    }
  }
}

/** What the simulator's oracle says of a large game, one of whose rules also does this at tick 5. */
export const findingOf = (rule: "step" | "privateView", mistake: (state: any) => unknown, kind?: "record"): string => {
  const world = worldOf(kind)
  const findings: Array<string> = []
  const faulty = (state: any, seat: any): any => world[rule](state.tick === 5 && mistake(state) || state, seat)
  const mistaken = world.gameWith(rule === "step" ? { step: withoutDraft(faulty) } : { privateView: faulty })
  const { finish, game } = checked(mistaken, (detail) => findings.push(detail))
  let state = opened(game)
  for (const tick of ticks(9)) {
    if (findings.length > 0) break
    privateViewOf(game, state, first)
    state = after(game, state, tick)
  }
  finish()
  return findings[0] ?? ""
}

const finds = (expected: RegExp, ...given: Parameters<typeof findingOf>) => () =>
  assert.match(findingOf(...given), expected, `missed: ${expected}`)

/** Compares a host's digests with copies of its states, as a follower that has just joined would. */
const digests = (change: (game: any) => void = () => {}) => {
  const { host } = watched(worldOf("list", 2_000).game)
  return Array.from({ length: 5 }, () => {
    change(ownState(host.tick().state.game))
    const digest = digestOf(host.state)
    assert.ok(matchesDigest(structuredClone(host.state), digest), "desync: an equal state does not match")
    const other: any = structuredClone(host.state)
    const { things } = ownState(other.game) as any
    things[700].x++
    assert.ok(!matchesDigest(other, digest), "missed: a different state matches")
    return digest === Room.hash(host.state)
  })
}

export const rules = {
  "a mutated object does not leak through the shared view": leakThrough("shared"),
  "a mutated object does not leak through a private view": leakThrough("private"),
  "an object that has passed one schema is checked against another": () => {
    const PrivateView = Schema.Array(Schema.Struct({ id: Schema.Int }).pipe(Schema.filter(() => true)))
    const { host, views } = watched(worldOf().gameWith({ PrivateView, privateView: ({ things }) => things }))
    for (let tick = 0; tick < 3; tick++) {
      views.shared(host.tick().state)
      assert.ok(views.own(host.state, first) === null, "leak: the view has a field that its schema lacks")
    }
  },
  "an object is checked again when it returns to a view": () => {
    const privateView = ({ things, tick }: any) => things.slice(tick % 2)
    const { host, views } = watched(worldOf().gameWith({ privateView }))
    for (let tick = 0; tick < 3; tick++) assert.ok(views.own(host.tick().state, first))
    Object.assign((ownState(host.state.game) as any).things[0], { card: "the ace" })
    assert.ok(views.own(host.tick().state, first) === null, "leak: the view has the secret")
  },
  "nodes compare large states by their checksums": () => assert.deepEqual(digests(), [true, true, false, false, false]),
  "rules that keep mutating cause no desync": () => void digests(({ things }) => things[0].x++),
  "the simulator finds a write": finds(/^step mutated state.things.3.x in place, at /, "step", (state) => {
    state.things[3].x++
  }),
  "the simulator finds a write to bytes": finds(/^privateView mutated state.map/, "privateView", (state) => {
    state.map[0] = 1
  }),
  "the simulator finds a silent write to an object that stays": finds(/mutated state.things.3.x/, "step", (state) => {
    Reflect.set(state.things[3], "x", -1)
  }),
  "the simulator finds a silent write to an object that leaves": finds(/mutated state.things.10.x/, "step", (state) => {
    Reflect.set(state.things[10], "x", -1)
  })
}

export type Scenario = keyof typeof rules

export const play = (scenario: Scenario): string | null => {
  try {
    rules[scenario]()
    return null
  } catch (error) {
    return (error as Error).message
  }
}
