/** One room at a host, with a backend that changes it. */
import { Schema } from "effect"
import { strict as assert } from "node:assert"
import type { RuleRunner } from "../../../src/core/host/faults/RuleRunner.ts"
import { LiveRoom } from "../../../src/core/host/LiveRoom.ts"
import { Sequencer } from "../../../src/core/host/sequencer/Sequencer.ts"
import { listingOf } from "../../../src/core/host/sequencer/Sleep.ts"
import { ownState } from "../../../src/core/room/context/OwnState.ts"
import * as Room from "../../../src/core/room/Room.ts"
import { hashToken, tokenOfAccount } from "../../../src/core/room/SeatTokens.ts"
import type { AnyGame, Context } from "../../../src/entries/games.ts"
import { Event, RoomSnapshot } from "../../../src/protocol/Event.ts"
import { encodeBody } from "../../../src/protocol/Frame.ts"
import { bodyReader } from "../../../src/protocol/Reading.ts"
import type { RoomChange } from "../../../src/protocol/RoomChange.ts"
import { exactGuard } from "../../../src/protocol/Validation.ts"
import { ClusterConfig } from "../../../src/services/node/ClusterConfig.ts"
import { fail, gameWith, note, type Notes, supervisorOf } from "../faults/supervised.ts"
import { reignOf, room } from "../logs.ts"

export const dayMs = 86_400_000
const reign = reignOf(1)
const [readEvent, isSnapshot] = [bodyReader(Event), exactGuard(RoomSnapshot)]

export const match = {
  players: { min: 1, max: 2 },
  Options: Schema.Struct({ size: Schema.Int }),
  defaults: { size: 8 }
}

const onCommand = (notes: Notes, command: string, ctx: Context): void => {
  if (command === "throw") fail()
  if (command === "spend" && !notes.includes("earn")) ctx.refuse("No coins.")
  notes.push(command)
  if (command === "time") ctx.after(dayMs, "deadline")
  if (command === "pay") ctx.emit(command)
  if (command === "close" || command === "win") ctx.end({ winner: command === "win" ? 1 : null })
  if (command === "close") ctx.close()
}

const rules = {
  lifetime: { roomMs: 30 * dayMs },
  Command: Schema.String,
  onCommand,
  deadline: note("deadline"),
  step: (notes: Notes) => notes.includes("poison") && fail(),
  scores: () => [{ seat: 1, score: 3 }]
}

export class Backend {
  readonly game: AnyGame
  readonly ruleRunner: RuleRunner
  readonly failures: Array<string> = []
  private readonly sequencer: Sequencer
  state: Room.RoomState = null as never
  expired: Room.RoomState | undefined
  ms = 1_000_000

  constructor(changes: object = {}, private readonly seed = 1) {
    const now = () => this.ms
    this.game = gameWith({ ...rules, ...changes })
    this.ruleRunner = supervisorOf(this.game, {
      rules: { version: 1, oldest: 1 },
      nowMs: now,
      wallMs: now,
      failed: ({ result, rule }) => this.failures.push(`${rule} ${result}`)
    })
    this.sequencer = new Sequencer(this.game, ClusterConfig.defaults, now, this.ruleRunner)
  }

  get notes() {
    return ownState(this.state.game) as Notes
  }

  get listing() {
    return listingOf(this.game, this.state)
  }

  get pending() {
    return this.state.outbox!.pending
  }

  /** Also checks that a follower gets the same, valid state from the encoded events. */
  order(drafts: ReadonlyArray<Room.Draft>) {
    if (drafts.length === 0) return null
    const verdict = this.ruleRunner.judge([{ room, state: this.state, drafts, reign }])[0]!
    const followed = verdict.events.reduce(
      (state, event) => Room.apply(this.game, state, readEvent(encodeBody(event, "msgpack"))!, reign) as never,
      this.state
    )
    this.state = verdict.state!
    if (this.state !== null) assert.ok(isSnapshot(this.state) && Room.hash(followed) === Room.hash(this.state))
    return verdict
  }

  /** Returns "applied", "repeat", or the reason and field of a rejection. */
  change(change: RoomChange): string {
    const { expired, seed, state } = this
    const plan = this.sequencer.change(
      state ?? { room, seeds: { seed, salt: `${seed}`.repeat(32), secret: `${seed}`.repeat(32) }, expired },
      change
    )
    const answer = plan.answer(this.order(plan.drafts))
    if (answer === null) return this.change(change)
    if (answer._tag === "applied") return answer.isRepeat ? "repeat" : "applied"
    return `${answer.reason} ${answer.field ?? ""}`.trim()
  }

  create(more: object = {}) {
    return this.change({ _tag: "create", seats: [{ account: "ada" }, { account: "bo", name: "Bo" }], ...more })
  }

  send(command: unknown, key = String(command)) {
    return this.change({ _tag: "command", key, command })
  }

  /** Returns the reason for refusing a seat, or null. */
  request(request: object) {
    const decision = this.sequencer.request(new LiveRoom(this.state), reign.host, request as never)
    if (typeof decision === "string") return decision
    this.order(decision)
    return null
  }

  enter(id: string) {
    const [account, profile] = [{ id, data: null }, { name: id.toUpperCase(), color: "#123456" }]
    const tokenHash = hashToken(tokenOfAccount(account))
    return this.request({ _tag: "take-seat", tokenHash, profile, account, node: reign.host, next: { hash: tokenHash } })
  }

  /** Lets this time pass, and then three ticks. */
  pass(ms = 0): void {
    this.ms += ms
    for (let left = 3; left > 0; left--) this.order(this.sequencer.tick(new LiveRoom(this.state), this.ms += 100))
  }
}

export const created = (changes?: object, more?: object): Backend => {
  const backend = new Backend(changes)
  assert.equal(backend.create(more), "applied")
  return backend
}
