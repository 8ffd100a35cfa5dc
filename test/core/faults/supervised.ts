/** One room at a host, with a clock that the test sets. */
// oxlint-disable typescript/no-explicit-any -- each test has its own rules and states
import { Schema } from "effect"
import { strict as assert } from "node:assert"
import { type Dependencies, type Halt, RuleRunner } from "../../../src/core/host/faults/RuleRunner.ts"
import type { Failure } from "../../../src/core/host/faults/Trial.ts"
import { LiveRoom } from "../../../src/core/host/LiveRoom.ts"
import { rulesOf } from "../../../src/core/host/RulesId.ts"
import { Sequencer } from "../../../src/core/host/sequencer/Sequencer.ts"
import { ownState } from "../../../src/core/room/context/OwnState.ts"
import * as Room from "../../../src/core/room/Room.ts"
import { type AnyGame, type Context, game as gameOf, move, type PlayerContext } from "../../../src/entries/games.ts"
import { RoomSnapshot } from "../../../src/protocol/Event.ts"
import { exactGuard } from "../../../src/protocol/Validation.ts"
import { ClusterConfig } from "../../../src/services/node/ClusterConfig.ts"
import { reignOf, room } from "../logs.ts"

const reign = reignOf(1)
export const acting = (arg: string) => ({ move: "act", arg })
const isSnapshot = exactGuard(RoomSnapshot)

/** By default, any failure fails the test. */
export const supervisorOf = (game: AnyGame, changes: Partial<Dependencies> = {}) =>
  new RuleRunner(game, {
    self: reign.host,
    rules: rulesOf(game),
    hasOperator: false,
    isStored: true,
    nowMs: () => 0,
    wallMs: () => 0,
    failed: ({ thrown }) => assert.fail(String(thrown)),
    failedAlone: () => {},
    requestHalt: () => {},
    reportSlow: () => {},
    resumed: () => {},
    ...changes
  })

export class Host {
  readonly failures: Array<Failure> = []
  readonly loops: Array<Halt> = []
  readonly ruleRunner: RuleRunner
  private readonly sequencer: Sequencer
  private readonly live: LiveRoom
  ms: number

  /** With `before`, this is a new process that takes over that host's room. */
  constructor(private readonly game: AnyGame, before?: Host, changes: Partial<Dependencies> = {}) {
    const now = () => this.ms
    this.ms = before?.ms ?? 1_000_000
    this.ruleRunner = supervisorOf(game, {
      nowMs: now,
      wallMs: now,
      failed: (failure) => this.failures.push(failure),
      requestHalt: (loop) => this.loops.push(loop),
      ...changes
    })
    this.sequencer = new Sequencer(game, ClusterConfig.defaults, now, this.ruleRunner)
    this.live = new LiveRoom(before?.state ?? { room } as never)
    this.state = before?.state ?? null as never
    if (before === undefined) this.order({ _tag: "opened", room, seed: 1, salt: "a".repeat(32), options: {} })
  }

  get state(): Room.RoomState {
    return this.live.state
  }

  set state(state: Room.RoomState) {
    this.live.state = state
  }

  get notes(): Notes {
    return ownState(this.state.game) as Notes
  }

  /** Also checks that a follower gets the same, valid state from the logged events. */
  order(...drafts: ReadonlyArray<object>) {
    const verdict = this.ruleRunner.judge([{ room, state: this.state, drafts: drafts as never, reign }])[0]!
    const followed = verdict.events.reduce(
      (state, event) => Room.apply(this.game, state, event, reign) as never,
      this.state
    )
    assert.equal(Room.hash(followed), Room.hash(this.state = verdict.state!))
    assert.ok(isSnapshot(this.state))
    return verdict
  }

  request(request: object) {
    const decision = this.sequencer.request(this.live, reign.host, request as never)
    return this.order(...typeof decision === "string" ? [] : decision)
  }

  seat(number: number) {
    const profile = { name: `P${number}`, color: "#123456" }
    return this.request({ _tag: "take-seat", tokenHash: `${number}`.repeat(64), profile, node: reign.host })
  }

  /** Returns the indexes of the refused moves. A string is the argument of the move `act`. */
  act(...moves: ReadonlyArray<unknown>) {
    const actions = moves.map((one) => typeof one === "string" ? acting(one) : one)
    const { seq } = this.state
    this.request({ _tag: "actions", by: 1, sender: "f".repeat(64), number: seq, since: seq, actions })
    return this.state.receipts!.kept.find(({ number }) => number === seq)?.refusals.map(([index]) => index)
  }

  tick(count = 1): this {
    for (let left = count; left > 0; left--) {
      this.ms += 1_000 / this.game.tickRate
      const drafts = this.sequencer.tick(this.live, this.ms)
      if (drafts.length > 0) this.order(...drafts)
    }
    return this
  }
}

export type Notes = Array<unknown>

/** A rule that notes its name, and its player's seat if it has one. */
export const note = (name: string) => (notes: Notes, ...rest: ReadonlyArray<unknown>): void =>
  void notes.push(`${name} ${(rest.at(-1) as PlayerContext).seat ?? ""}`.trim())
export const fail = (): never => {
  throw new Error("a typo")
}

const noteAndEmit = (notes: Notes, text: string, ctx: Context): void => {
  notes.push(text)
  ctx.emit(text)
}

/** `act` is the rule of the only move, and `deadline` that of the only timer. */
export const gameWith = ({ act = noteAndEmit, deadline, ...changes }: Record<string, any> = {}): AnyGame =>
  gameOf({
    name: "notes",
    tickRate: 10,
    players: { max: 2 },
    State: Schema.Array(Schema.Unknown),
    Effect: Schema.String,
    setup: () => [],
    ...Object.fromEntries(["join", "leave", "away", "back"].map((name) => [name, note(name)])),
    step: () => {},
    moves: { act: move(Schema.String, act) },
    ...deadline && { timers: { deadline } },
    onAnswer: (notes: Notes, effect: string) => notes.push(`answer ${effect}`),
    ...changes
  })

export const seated = (changes?: object, count = 1) => {
  const host = new Host(gameWith(changes))
  for (let number = 1; number <= count; number++) host.seat(number)
  return host
}
