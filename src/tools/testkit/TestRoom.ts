/** Applies the events that a host would log, and throws at the mistakes that would suspend a room. */
import * as Random from "../../core/data/Random.ts"
import { forTest } from "../../core/data/SecretRandom.ts"
import { asStored } from "../../core/data/StoredForm.ts"
import { summaryOf } from "../../core/host/backend/Summaries.ts"
import { Memories } from "../../core/host/Bot.ts"
import { parsed, sendable } from "../../core/room/Actions.ts"
import { eventOf } from "../../core/room/Announcing.ts"
import * as CommandKeys from "../../core/room/CommandKeys.ts"
import { ownState, withOwnState } from "../../core/room/context/OwnState.ts"
import { playerOptionsProblem } from "../../core/room/context/PlayerOptions.ts"
import { timersIn } from "../../core/room/context/RoomFacts.ts"
import { isTimer } from "../../core/room/context/TimerKeys.ts"
import * as Match from "../../core/room/Match.ts"
import { pendingIn } from "../../core/room/Outbox.ts"
import { areCounted } from "../../core/room/Pauses.ts"
import { phaseOf } from "../../core/room/Phase.ts"
import { playProblem } from "../../core/room/Playable.ts"
import { playerColors } from "../../core/room/PlayerColors.ts"
import { idOf } from "../../core/room/queue/Lineups.ts"
import { withEdition } from "../../core/room/results/EarlierResults.ts"
import { endOf } from "../../core/room/results/Winners.ts"
import * as Room from "../../core/room/Room.ts"
import { type Answer, optionRulesOf } from "../../core/room/Rules.ts"
import * as Seats from "../../core/room/Seats.ts"
import { digest } from "../../core/room/SeatTokens.ts"
import { hasJoined, hasSecrets } from "../../core/room/Secrets.ts"
import { mayMove, moversOf, turnIn } from "../../core/room/Turns.ts"
import { movesOf } from "../../games/form/Moves.ts"
import type { AnyGame, Outcome } from "../../games/Game.ts"
import { gameProblem } from "../../games/Given.ts"
import * as RuleWarnings from "../../games/RuleWarnings.ts"
import { type AppliedInput, currentEdition, type EventOf, type SeatRecord } from "../../protocol/Event.ts"
import { Epoch, type InputNumber, mainRoom, PeerId, type SeatId, type Seq, type TokenHash } from "../../protocol/Ids.ts"
import type { RoomOptions, Stage } from "../../protocol/Match.ts"
import { type Envelope, turnTimer } from "../../protocol/RuleEnvelope.ts"
import { stampOf } from "../../protocol/Stamps.ts"
import { checkSleep, matching, sleptMsMin, StateGuard, valid, warn } from "./Checks.ts"
import { replayed } from "./Recorded.ts"
import { migratedRoom } from "./Saved.ts"
import { TestPlayers } from "./TestPlayers.ts"
import type { TestRoom, TestRoomOptions } from "./Types.ts"

const node = PeerId.make("00000000-0000-4000-8000-000000000000")
const reign = { epoch: Epoch.make(1), host: node }
const salt = "0".repeat(32)
const sender = "0".repeat(64) as TokenHash

const tokenHashOf = (seat: number): TokenHash => digest(String(seat)) as TokenHash

type Account = { readonly id: string; readonly data?: unknown; readonly saved?: unknown }

class LocalRoom {
  events: ReadonlyArray<unknown> = []
  private room: Room.RoomState
  /** Sees the events that the rules announce. A room keeps only the recent ones. */
  private readonly rules: AnyGame
  private readonly guard: StateGuard
  private readonly announced: Array<
    { readonly event: unknown; readonly to: number | undefined; readonly seq: number }
  > = []
  private readonly seatedAt = new Map<number, number>()
  private readonly bots = new Set<number>()
  private readonly memories = new Memories()
  private readonly inputs: Array<readonly [seat: SeatId, input: unknown]> = []
  private readonly random: () => number
  private readonly delaysMs = new Map<number, number>()
  private readonly remembered: TestPlayers | null
  private seq = 1

  constructor(private readonly game: AnyGame, given: TestRoomOptions) {
    const { lobby = [], options, playerOptions = [], players = [], recording, saved, seed = 1, start = true } = given
    this.random = Random.source(seed)
    this.guard = new StateGuard(game)
    this.remembered = game.remembers === undefined ? null : new TestPlayers(game.remembers)
    this.rules = { ...game, run: this.listening }
    if (recording !== undefined) {
      const room = withEdition(replayed(game, recording), currentEdition)
      const dated = room.dated ?? { dateMs: 0, clock: 0 }
      this.room = { ...room, dated, outbox: room.outbox ?? { salt, count: 0, pending: [], leavers: [] } }
      this.startClock()
      return
    }
    const opened = this.opened(seed, options)
    this.room = this.guard.after(
      "setup",
      undefined,
      () => Room.apply(this.rules, null, opened, reign) as Room.RoomState
    )
    if (saved !== undefined) {
      this.room = migratedRoom(
        game,
        saved,
        this.room,
        players.map((name, at) => this.seated(at + 1, name, undefined, playerOptions[at]))
      )
    }
    this.startClock()
    if (saved !== undefined) return
    if (given.queued) this.lineUp(players.length)
    players.forEach((name, at) => this.seat(name, undefined, playerOptions[at], given.savedData?.[at]))
    for (const [seat, action] of lobby) {
      const reason = this.send(seat, action)
      if (reason !== null) throw new Error(`The lobby has refused a move of seat ${seat}: ${reason}`)
    }
    if (start && game.match !== undefined) this.start()
  }

  get state(): unknown {
    return ownState(this.room.game)
  }

  set state(state: unknown) {
    const game = asStored(withOwnState(this.room.game, state))
    this.room = { ...this.room, game: this.guard.checked("The state", matching("The state", game, this.game.State)) }
  }

  get view(): unknown {
    return matching(
      "The view",
      this.game.view(this.room.game) ?? this.game.lobbyView?.(this.options) ?? null,
      this.game.View
    )
  }

  get outcome(): Outcome {
    const { scores: _, ...outcome } = this.game.outcome(this.room.game)
    const { result } = this.room
    if (result === undefined) return outcome
    return { standings: outcome.standings, ...endOf(result.winners, result.data), over: outcome.over }
  }

  get result(): unknown {
    return this.game.contextView(this.room).result
  }

  get turn(): ReadonlyArray<number> | null {
    const turn = turnIn(this.game, this.room)
    return turn === undefined ? null : moversOf(turn)
  }

  get lobby(): unknown {
    return (this.room.game as Envelope).lobby
  }

  get options(): RoomOptions {
    return { ...optionRulesOf(this.game)?.defaults, ...this.room.options }
  }

  get stage(): Stage {
    return this.room.match?.stage ?? (this.outcome.over ? "over" : "playing")
  }

  get effects(): ReadonlyArray<unknown> {
    return pendingIn(this.room).flatMap((one) => one._tag === "effect" ? [one.effect] : [])
  }

  get seats(): ReadonlyArray<number> {
    return this.room.seats.map(({ seat }) => seat)
  }

  get isLocked(): boolean {
    return this.room.moderation?.isLocked === true
  }

  get isClosed(): boolean {
    return !phaseOf(this.room).isOpen
  }

  get deadlineInMs(): number | null {
    const [first] = timersIn(this.room)
    return first === undefined ? null : this.timeLeft(first.name, first.key)
  }

  timeLeft(name: string = turnTimer, key: unknown = null): number | null {
    const timer = timersIn(this.room).find((one) => isTimer(one, name, key))
    return timer === undefined ? null : Math.max(0, Math.round(timer.atMs - this.room.time!.elapsedMs))
  }

  eventsFor(seat: number): ReadonlyArray<unknown> {
    const since = this.seatedAt.get(seat) ?? 0
    return this.announced.filter(({ seq, to = seat }) => to === seat && seq >= since).map(({ event }) => event)
  }

  privateView(seat: number): unknown {
    const { PrivateView, privateView } = this.game
    if (privateView === undefined) throw new TypeError("This game defines no privateView.")
    if (!hasJoined(this.room, this.taken(seat).seat)) return null
    return matching("The private view", privateView(this.room.game, seat), PrivateView)
  }

  summary(seat: number): unknown {
    if (this.game.Summary === undefined) throw new TypeError("This game defines no Summary.")
    return summaryOf(this.game, this.room.game, this.taken(seat).seat)
  }

  saved(seat: number): unknown {
    return this.storage.saved(seat)
  }

  rating(seat: number): number {
    return this.storage.rating(seat)
  }

  leaderboard(name: string): unknown {
    return this.storage.leaderboard(name)
  }

  private get storage(): TestPlayers {
    if (this.remembered === null) throw new TypeError("This game defines neither Saved nor a rated queue.")
    return this.remembered
  }

  /** The players take turns to join the teams, as in a room that they have opened themselves. */
  private lineUp(count: number): void {
    const { game: { bot, queue }, room } = this
    if (queue === undefined) throw new TypeError("queued requires the game to define queue.")
    const seats = Seats.limit(this.game, room.options)
    if (count < seats && (count === 0 || bot === undefined || queue.botsAfterMs === null)) {
      throw new RangeError(`The queue makes matches of ${seats} players. With fewer, it needs botsAfterMs.`)
    }
    const parties = Array.from({ length: count }, (_, at) => ({
      members: [idOf(tokenHashOf(at + 1))],
      ...queue.teams !== null && { team: at % queue.teams + 1 },
      from: mainRoom,
      sinceMs: 0
    }))
    this.apply("setup", { _tag: "matched", request: { _tag: "line-up", lineup: { atMs: 0, parties } } })
    for (let seat = count + 1; seat <= seats; seat++) this.bots.add(seat)
  }

  join(name: string, account?: Account, options?: RoomOptions): number {
    return this.seat(name, account, options, account?.saved)
  }

  private seat(name: string, account: Account | undefined, options: RoomOptions | undefined, saved: unknown): number {
    const { match, nextSeat, seats } = this.room
    if (this.isClosed) throw new RangeError("The room is closed.")
    if (this.isLocked) throw new RangeError("The room is locked.")
    if (seats.length >= Seats.limit(this.game, this.room.options)) {
      throw new RangeError(`All ${seats.length} seats are taken.`)
    }
    if (match !== null && !Match.isOpen(match) && this.game.match?.lateJoin !== true) {
      throw new RangeError("The match has started, and the game has no lateJoin.")
    }
    this.seatedAt.set(nextSeat, this.room.seq + 1)
    this.apply("join", this.seated(nextSeat, name, account, options, saved))
    return nextSeat
  }

  leave(seat: number): void {
    this.apply("leave", { _tag: "left", seat: this.taken(seat).seat })
  }

  away(seat: number): void {
    this.apply("away", { _tag: "away", seat: this.taken(seat).seat })
  }

  back(seat: number): void {
    this.apply("back", { _tag: "back", seat: this.taken(seat).seat, node })
    this.skipCountdown()
  }

  ready(seat: number): void {
    this.apply("setup", { _tag: "acted", seat: this.taken(seat).seat, act: "ready", ballot: 0 })
    this.skipCountdown()
  }

  start(): void {
    if (this.room.match === null) throw new TypeError("This game has no lobby, so it has started already.")
    for (const { awaySince, seat } of this.room.seats) {
      if (awaySince === null && Match.isOpen(this.room.match)) this.ready(seat)
    }
    // The start may be waiting for a player who is away.
    while (Match.isOpen(this.room.match) && this.room.match.until !== null) this.step()
    this.skipCountdown()
    const { min } = this.game.match!.players(this.options)
    if (this.room.match.stage !== "playing" && this.room.seats.filter((one) => one.awaySince === null).length < min) {
      throw new RangeError(
        `A match needs ${min} players. Pass their names as players, or stay in the lobby with start: false.`
      )
    }
  }

  moves(from: number | string): Readonly<Record<string, (arg?: unknown) => string | null>> {
    return movesOf(this.game, (action) => this.send(from, action))
  }

  predicted(seat: number): Readonly<Record<string, (arg?: unknown) => unknown>> {
    const { game } = this
    if (game.predictMove === undefined) throw new TypeError("This game defines no predictMoves.")
    return movesOf(game, (action) => {
      const own = game.privateView ? this.privateView(seat) : null
      const { privateView, view } = game.predictMove!(this.view, this.parsed(action), this.taken(seat).seat, own)
      return { view, privateView }
    })
  }

  private parsed(given: unknown): unknown {
    const checked = this.game.Action === undefined ? "This game has no moves." : sendable(given, this.game)
    if (typeof checked === "string") throw new TypeError(checked)
    return parsed(this.game, checked.action)
  }

  private send(from: number | string, given: unknown): string | null {
    const action = this.parsed(given)
    if (this.isClosed) return "The room is closed."
    const by = typeof from === "string" ? from : this.taken(from).seat
    if (typeof by === "string" && !this.game.has.spectatorMoves) {
      return "Spectators cannot act in this game."
    }
    const stamp = this.stampOf(by)
    const move = (action as { readonly move: string }).move
    this.apply(`the move ${move}`, {
      _tag: "actions",
      by,
      actions: [stamp === null ? action : { ...action as object, at: stamp }],
      batch: { sender: typeof by === "string" ? digest(by) as TokenHash : sender, number: this.room.seq }
    })
    const [refusal] = this.room.receipts!.kept.at(-1)!.refusals
    this.skipCountdown()
    return refusal?.[1] ?? null
  }

  delay(seat: number, ms: number): void {
    if (this.game.rewind === undefined) throw new TypeError("This game defines no rewind.")
    if (!(ms >= 0)) throw new RangeError(`A delay is a number of milliseconds, but got ${ms}.`)
    this.delaysMs.set(this.taken(seat).seat, ms)
  }

  private stampOf(by: number | string): number | null {
    const delayMs = this.delaysMs.get(by as number)
    return delayMs === undefined ? null : stampOf(this.room.clock - delayMs * this.game.tickRate / 1_000)
  }

  input(seat: number, given: unknown): void {
    const input = valid("input", given, this.game.Input)
    const stamp = this.stampOf(seat)
    this.inputs.push([this.taken(seat).seat, stamp === null ? input : { "~at": stamp, input }])
    if (this.game.ordering === "committed") this.step()
  }

  command(given: unknown): string | null {
    if (this.game.Command === undefined) throw new TypeError("This game defines no Command.")
    if (this.isClosed) return "The room is closed."
    const command = valid("command", given, this.game.Command)
    const mark = CommandKeys.markOf(String(this.room.seq), command)
    this.apply("onCommand", { _tag: "commanded", command, mark, atMs: 0 })
    return (CommandKeys.find(this.room.backend!.keys!, mark) as { readonly refusal: string | null }).refusal
  }

  erase(account: string): void {
    if (!this.game.has.onErase) throw new TypeError("This game defines no onErase.")
    const seat = this.room.seats.find((record) => record.account?.id === account)?.seat ?? null
    this.apply("onErase", { _tag: "removed", seat, account, erases: true })
  }

  answer(answer: Answer<unknown>): void {
    const pending = pendingIn(this.room).find(({ _tag }) => _tag === "effect")
    if (pending === undefined) throw new RangeError("No effect is waiting for an answer.")
    const { Answer } = this.game
    const checked = answer.ok
      ? { ok: true, value: Answer ? valid("answer", answer.value, Answer) : null } as const
      : answer
    this.apply("onAnswer", { _tag: "settled", key: pending.key, answer: checked })
  }

  addBot(seat: number): void {
    if (this.game.bot === undefined) throw new TypeError("This game defines no bot.")
    this.bots.add(this.taken(seat).seat)
  }

  tick(count = 1): void {
    for (let tick = 0; tick < count && !this.isClosed && this.stage !== "over"; tick++) {
      for (const seat of this.bots) this.think(seat)
      if (this.game.ordering === "tick") this.step()
    }
  }

  sleep(ms: number): void {
    checkSleep(ms)
    if (this.room.time === undefined) return this.tick(Math.round(ms * this.game.tickRate / 1_000))
    const endMs = this.room.time.elapsedMs + ms
    while (!this.isClosed) {
      const { deadlineMs, elapsedMs, originMs } = this.room.time
      // A context rounds the time to milliseconds. A paused match moves its timers along.
      const isDue = deadlineMs !== null && deadlineMs <= endMs + 1 && this.stage !== "frozen"
      if (!isDue && endMs - elapsedMs < 0.5) return
      const untilMs = isDue ? deadlineMs : endMs
      if (untilMs - elapsedMs < sleptMsMin) this.step()
      else this.apply("a timer", { _tag: "timed", atMs: Math.ceil(originMs! + untilMs) })
      this.skipCountdown()
    }
  }

  /** A host logs this first. */
  private startClock(): void {
    const { ended, time } = this.room
    if (time === undefined || time.originMs !== null || ended) return
    this.apply("setup", { _tag: "timed", atMs: Math.ceil(time.elapsedMs), countsPauses: areCounted(this.game) })
  }

  private opened(seed: number, chosen: RoomOptions | undefined): EventOf<"opened"> {
    const rules = optionRulesOf(this.game)
    if (rules === undefined && chosen !== undefined) throw new TypeError("This game defines no Options.")
    const options = rules && matching("The choice of options", { ...rules.defaults, ...chosen }, rules.Options)
    const secret = hasSecrets(this.game) && { secret: forTest(seed).key }
    return {
      _tag: "opened",
      seq: 1 as Seq,
      room: mainRoom,
      seed,
      salt,
      dateMs: 0,
      edition: currentEdition,
      ...secret,
      ...options && { options }
    }
  }

  private seated(
    seat: number,
    name: string,
    given?: Account,
    options?: RoomOptions,
    saved?: unknown
  ): Omit<EventOf<"seated">, "seq"> {
    const problem = options && playerOptionsProblem(this.game, options)
    if (problem) throw new TypeError(problem)
    const own = given && { id: given.id, data: valid("account's data", given.data ?? null, this.game.AccountData) }
    const { id, data } = own ?? { id: `guest:${seat}`, data: null }
    const account = this.remembered === null && saved === undefined
      ? own
      : { id, data, record: this.storage.join(seat, name, id, saved) }
    return {
      _tag: "seated",
      seat: seat as SeatId,
      tokenHash: tokenHashOf(seat),
      profile: { name, color: playerColors[(seat - 1) % playerColors.length]! },
      node,
      ...account && { account },
      ...options && { options }
    }
  }

  private think(seat: number): void {
    if (!this.seats.includes(seat) || this.stage !== "playing" || !hasJoined(this.room, seat as SeatId)) return
    const { memories, random, view } = this
    const privateView = this.game.privateView ? this.privateView(seat) : null
    const { action, input } = this.game.bot!({
      view,
      privateView,
      seat,
      mayMove: mayMove(this.game, this.room, seat),
      random,
      memory: memories.of(seat)
    })
    if (input !== null) this.input(seat, input)
    if (action !== undefined) this.send(seat, action)
  }

  private step(): void {
    const waiting = this.inputs.splice(0)
    const inputs = this.room.seats.flatMap(({ lastInput, seat }) =>
      waiting.filter(([from]) => from === seat).map((
        [, input],
        at
      ): AppliedInput => [seat, lastInput + at + 1 as InputNumber, input])
    )
    this.apply("step", { _tag: "tick", inputs })
  }

  /** Votes as the players' clients would. The first tick of play follows at once, as it does on a node. */
  private skipCountdown(): void {
    const { match } = this.room
    if (match?.stage === "starting") {
      for (const seat of match.players) this.apply("setup", { _tag: "acted", seat, act: "vote", ballot: match.ballot })
    }
    while (!this.isClosed && (this.stage === "countdown" || this.stage === "resuming")) {
      const { clock, match: now } = this.room
      // The last tick of a countdown would run `step`, and a test expects the state that `setup` has left.
      if (clock + 1 < now!.until!) this.apply("step", { _tag: "tick", inputs: [] })
      else this.room = playing(this.room, this.game.tickRate)
    }
  }

  private taken(seat: number): SeatRecord {
    const record = this.room.seats.find((one) => one.seat === seat)
    if (record !== undefined) return record
    throw new RangeError(`Seat ${seat} is empty. The players have ${this.seats.join(", ") || "none"}.`)
  }

  private apply(cause: string, draft: Room.Draft): void {
    if (this.room.ended) throw new RangeError("The room is closed.")
    const event = Room.numbered(draft, this.room)
    this.seq = event.seq
    this.room = this.guard.after(
      cause,
      this.room.game,
      () => Room.apply(this.rules, this.room, event, reign) as Room.RoomState
    )
    const pending = pendingIn(this.room).find((one) => one._tag !== "effect")
    if (this.remembered === null || pending === undefined) return
    const value = this.remembered.handle(pending, this.room)
    this.apply(cause, { _tag: "settled", key: pending.key, answer: { ok: true, value } })
  }

  private readonly listening: AnyGame["run"] = (...given) => {
    const result = this.game.run(...given)
    for (const command of result.commands) {
      if (command._tag !== "announce") continue
      const event = eventOf(this.game, command)
      if (command.to === undefined) this.events = [...this.events, event]
      this.announced.push({ event, to: command.to, seq: this.seq })
    }
    return result
  }
}

/** The room one tick later, at the end of its countdown. The timers wait out the countdown that ends a pause. */
const playing = ({ time, ...room }: Room.RoomState, tickRate: number): Room.RoomState => {
  const periodMs = 1_000 / tickRate
  const heldMs = room.match!.stage === "resuming" ? periodMs : 0
  return {
    ...room,
    clock: room.match!.until!,
    match: { ...room.match!, stage: "playing", until: null },
    ...time &&
      {
        time: { ...time, elapsedMs: time.elapsedMs + periodMs, deadlineMs: time.deadlineMs && time.deadlineMs + heldMs }
      }
  }
}

/**
 * Starts a room with these players. Inputs, moves, states and views are checked against the game's schemas. For a game with
 * `prepare`, await `prepare(game)` first.
 */
export const testRoom = <G extends AnyGame>(game: G, options: TestRoomOptions = {}): TestRoom<G> => {
  const { lobby = [], options: chosen, players = [], recording, saved } = options
  const problem = gameProblem("testRoom()", game) ?? playProblem(game)
  if (problem !== null) throw new TypeError(problem)
  if (!Array.isArray(players)) throw new TypeError("players takes the names of the players, such as [\"Ada\", \"Bo\"].")
  if (recording !== undefined && ((chosen ?? saved) !== undefined || lobby.length + players.length > 0)) {
    throw new TypeError("A recording has its own players, options and state.")
  }
  if (saved !== undefined && (chosen !== undefined || lobby.length > 0)) {
    throw new TypeError("A saved match has its own options, and no lobby.")
  }
  return new LocalRoom(RuleWarnings.warning(game, warn), options) as never
}
