/** What a backend can rely on, whichever engine hosts the room. */
import { Schema } from "effect"
import { deepStrictEqual as same, ok } from "node:assert"
import * as Replay from "../../../src/core/diagnosis/replay/Replay.ts"
import { verify } from "../../../src/core/diagnosis/replay/Verify.ts"
import { RuleTimeout } from "../../../src/core/host/faults/TimeLimit.ts"
import { isEmpty } from "../../../src/core/host/sequencer/Lifecycle.ts"
import { ownRoom } from "../../../src/core/host/sequencer/Sleep.ts"
import * as CommandKeys from "../../../src/core/room/CommandKeys.ts"
import { withOwnState } from "../../../src/core/room/context/OwnState.ts"
import { hash } from "../../../src/core/room/Room.ts"
import type { PlayerContext } from "../../../src/entries/games.ts"
import { migrate } from "../../../src/games/Migrate.ts"
import type { KeyPage } from "../../../src/protocol/BackendRecord.ts"
import { accountsOf } from "../../../src/protocol/Listing.ts"
import type { Play } from "../../mutation/Mutant.ts"
import { fail, type Notes } from "../faults/supervised.ts"
import { Backend, created, dayMs, match } from "./Backend.ts"

const suspended = (changes?: object): Backend => {
  const room = created(changes, { start: true })
  room.send("poison")
  room.pass()
  same(room.listing.status, "suspended")
  return room
}

export const scenarios = {
  "a room is created once, in one event": () => {
    const room = created()
    same([room.state.seq, room.notes], [1, ["join 1", "join 2", "away 1", "away 2"]])
    same([room.create(), room.create({ isOpen: true }), room.state.seq], ["repeat", "conflict id", 1])
  },
  "a creation that fails leaves nothing, and names its field": () => {
    const room = new Backend({ ...match, join: (_: Notes, { seat }: PlayerContext) => seat === 2 && fail() })
    const seats = (...ids: Array<string>) => room.create({ seats: ids.map((account) => ({ account })) })
    same(
      [seats(), seats("a", "b", "c"), seats("a", "a")],
      ["invalid seats", "invalid seats", "invalid seats.1.account"]
    )
    for (const options of [{ size: "big" }, { sise: 3 }]) same(room.create({ options }), "invalid options")
    same([room.create({ start: true }), room.state], ["failed", null])
    same(new Backend({ AccountData: Schema.Int }).create(), "invalid seats.0.data")
  },
  "only its accounts get seats": () => {
    const room = created({ players: { max: 3 } })
    same(["cy", "bo", "ada"].map((id) => room.enter(id)), ["locked", null, null])
    same(room.state.seats.map(({ awaySince, profile }) => [awaySince, profile.name]), [[null, "ADA"], [null, "Bo"]])
    same(created({ players: { max: 3 } }, { isOpen: true }).enter("cy"), null)
    same(created({ lifetime: undefined }, { isOpen: true }).enter("cy"), "full")
  },
  "a room waits for its players": () => {
    const room = created({ ...match, lifetime: undefined, deadline: undefined })
    room.enter("ada")
    room.request({ _tag: "act", seat: 1, act: "ready", ballot: 0 })
    const after = (minutes: number) => {
      room.state = { ...room.state, clock: minutes * 600 as never }
      room.pass()
      return [room.state.seats.length, room.state.match!.stage]
    }
    same([after(59), after(61), room.notes], [[2, "lobby"], [1, "starting"], null])
    const open = created({}, { seats: [], isOpen: true })
    ok(!isEmpty(open.game, open.state))
  },
  "a key is applied once, even after a migration": () => {
    const room = created()
    same([room.send("pay"), room.send("pay"), room.send("other", "pay")], ["applied", "repeat", "conflict key"])
    same([room.send(7), room.pending.length], ["invalid command", 1])
    const next = new Backend({ version: 2, Command: Schema.Int, migrations: { 1: (old: Notes) => old } })
    next.state = migrate(next.game, 1, room.state) as never
    same(next.send("pay"), "repeat")
  },
  "a refusal spends its key": () => {
    const room = created()
    same([room.send("spend"), room.send("earn"), room.send("spend")], ["refused", "applied", "refused"])
  },
  "a command that throws changes nothing, and a loop suspends the room": () => {
    const room = created()
    same([room.send("throw", "key"), room.send("earn", "key")], ["failed", "applied"])
    same(room.failures, ["onCommand refused"])
    const looping = created({
      onCommand: () => {
        throw new RuleTimeout()
      }
    })
    same([looping.send("a"), looping.send("a"), looping.failures], ["failed", "suspended", ["onCommand suspended"]])
  },
  "no key is forgotten early": () => {
    const room = created()
    let keys: ReadonlyArray<KeyPage> = []
    for (let key = 0; key < CommandKeys.keysMax; key++) {
      keys = CommandKeys.including(keys, CommandKeys.markOf(`${key}`, "a"), key === 1 ? "No." : null, room.ms)
    }
    room.state = { ...room.state, backend: { keys } }
    room.ms += 7 * dayMs - 1
    same([room.send("a"), room.send("a", "0"), room.send("a", "1")], ["limit", "repeat", "refused"])
    room.ms++
    same([room.send("a"), room.send("a", "100")], ["applied", "repeat"])
  },
  "a deadline that has passed comes before a command": () => {
    const room = created()
    room.send("time")
    room.ms += 2 * dayMs
    room.send("late")
    same(room.notes.slice(-2), ["deadline", "late"])
    room.ms += 30 * dayMs
    same(room.send("expired"), "busy")
  },
  "a removed player stays out, and can still be erased": () => {
    const room = created()
    const answers = ["bo", "bo", 2, 9, "cy", "cy"].map((player) => room.change({ _tag: "remove", player }))
    same(answers, ["applied", "repeat", "repeat", "not-found player", "applied", "repeat"])
    same([room.enter("bo"), room.notes.at(-1), accountsOf(room.listing)], ["removed", "leave 2", ["ada", "bo"]])
    const { former: _, ...asInEarlierReleases } = room.state
    same(hash(room.state), hash(asInEarlierReleases))
  },
  "a match ends once": () => {
    for (const room of [suspended(match), created(match), created(match, { start: true })]) {
      const end = (key: string, winner: string) =>
        room.change({ _tag: "end", key, winner, scores: [{ player: 2, score: 1 }] })
      same(
        [end("a", "cy"), end("b", "bo"), end("c", "bo"), end("d", "ada")],
        ["invalid winner", "applied", "repeat", "conflict winner"]
      )
      room.pass()
      const results = room.pending.map((one) =>
        one._tag === "result" && [one.result.round, one.result.winner, one.result.players[1]!.score]
      )
      same([results, room.listing.stage], [[[1, 2, 1]], "over"])
      room.state = { ...room.state, match: { ...room.state.match!, stage: "playing", round: 2, players: [1, 2] } }
      same(end("b", "bo"), "repeat")
    }
  },
  "a game without matches stays over": () => {
    const room = created()
    room.send("time")
    same(room.change({ _tag: "end", key: "a" }), "applied")
    room.send("poison")
    room.pass(2 * dayMs)
    same([room.listing.status, room.notes.at(-1), room.pending], ["over", "poison", []])
  },
  "a repaired state is checked, and applied once": () => {
    const room = suspended({ view: (notes: Notes) => notes.includes("blind") ? fail() : notes })
    const resume = (key: string, state: unknown) => room.change({ _tag: "resume", key, state })
    same([room.send("a"), resume("a", 7), resume("a", ["blind"])], ["suspended", "invalid state", "invalid state"])
    same([resume("a", ["fixed"]), room.send("b"), resume("a", ["fixed"])], ["applied", "applied", "repeat"])
    same([resume("b", []), room.notes], ["conflict state", ["fixed", "b"]])
  },
  "an expired room gets a new lifetime": () => {
    for (const { state } of [created(), suspended()]) {
      const room = Object.assign(new Backend({}, 2), { expired: state, ms: 33 * dayMs })
      same(room.change({ _tag: "resume", key: "a", state: ["fixed"] }), "applied")
      room.pass(29 * dayMs)
      same([room.state.seats.length, room.notes, room.listing.status], [2, ["fixed"], undefined])
      room.pass(2 * dayMs)
      same(room.state.why, "expired")
    }
  },
  "an import repeats no effect or command": () => {
    const [old, room] = [created(), new Backend({}, 2)]
    old.enter("ada")
    for (const key of ["a", "b"]) old.send("pay", key)
    old.send("time")
    old.request({ _tag: "settle", key: old.pending[0]!.key, answer: { ok: true, value: null } })
    const load = (more: object = {}) => room.change({ _tag: "import", snapshot: { ...old.state, ...more } })
    same([
      load({ game: withOwnState(old.state.game, 7) }),
      load(),
      load(),
      load({ game: withOwnState(old.state.game, []) })
    ], [
      "invalid snapshot",
      "applied",
      "repeat",
      "conflict id"
    ])
    same(
      [room.state.seed, room.notes, room.listing.deadlineAtMs],
      [2, [...old.notes, "away 1"], old.listing.deadlineAtMs]
    )
    same([room.send("pay", "a"), room.send("pay", "c"), room.enter("cy")], ["repeat", "applied", "locked"])
    same(room.pending.map(({ key, seq }) => [key.slice(-3), seq]), [["1-2", 1], ["2-3", 2]])
  },
  "a room that closes itself delivers its result": () => {
    const room = created(match, { start: true })
    same([room.send("close"), room.send("close"), room.send("a")], ["applied", "repeat", "not-found"])
    same([room.state.ended, room.listing.waitingEffects, accountsOf(room.listing)], [false, 1, ["ada", "bo"]])
    room.request({ _tag: "settle", key: room.pending[0]!.key, answer: { ok: true, value: null } })
    same([room.state.ended, room.state.why], [true, "closed"])
  },
  "a player gets only their own summary, and one that fails is left out": () => {
    const summary = (notes: Notes, seat: number) => notes.includes("long") ? "x".repeat(300) : `for ${seat}`
    const room = created({ Summary: Schema.String, summary })
    const listed = () => JSON.stringify(ownRoom(room.state.room, room.listing, "bo")).match(/for \d|xx/g)
    same([listed(), room.send("long"), listed(), room.failures], [["for 2"], "applied", null, ["summary ignored"]])
  },
  "the replay of a created or imported room verifies": () => {
    const imported = new Backend({}, 2)
    imported.change({ _tag: "import", snapshot: created().state })
    for (const room of [created(), created(match, { start: true }), imported]) {
      const { game, state: before } = room
      const event = room.order([{ _tag: "tick", inputs: [] }])!.events[0]!
      same(verify(game, Replay.encode(game, Replay.of(game, [{ before, event, state: room.state }]))), null)
    }
  },
  "a suspended room is over once the backend has ended it": () => {
    for (const room of [suspended(), suspended(match)]) {
      same([room.change({ _tag: "end", key: "a", winner: "bo" }), room.listing.status], ["applied", "over"])
    }
  },
  "a game without matches keeps the winner that its rules have declared": () => {
    const room = created()
    room.send("win")
    const answers = ["bo", null, "ada"].map((winner) => room.change({ _tag: "end", key: "a", winner }))
    same(answers, ["conflict winner", "conflict winner", "applied"])
  },
  "a room does not resume while its deadline still fails": () => {
    // The deadline comes at a tick, or during sleep.
    for (const ms of [dayMs - 250, 2 * dayMs]) {
      const room = created({ deadline: (notes: Notes) => notes.includes("time") ? fail() : notes.push("deadline") })
      room.send("time")
      room.pass(ms)
      room.pass(dayMs)
      same([room.change({ _tag: "resume", key: "a" }), room.listing.status], ["failed", "suspended"])
      same(room.change({ _tag: "resume", key: "a", state: [] }), "applied")
      room.pass()
      same(room.notes, ["deadline"])
    }
  }
}

export type Scenario = keyof typeof scenarios

export const play: Play<Scenario> = (scenario) => {
  try {
    scenarios[scenario]()
    return null
  } catch (thrown) {
    return String(thrown)
  }
}
