/**
 * Bots that play through `GameClient` like any other client, including the check that their inputs are applied
 * correctly.
 */
import { Effect, Mailbox, Option, Random, Schema, Stream } from "effect"
import { mayMoveIn } from "../../core/client/session/OwnTurn.ts"
import * as SeatInputs from "../../core/client/session/SeatInputs.ts"
import type { Player } from "../../core/client/session/State.ts"
import type { TokenStore } from "../../core/client/session/TokenChain.ts"
import { check, stripped } from "../../core/data/ClientValues.ts"
import { source } from "../../core/data/Random.ts"
import type { BotContext, Thought } from "../../core/host/Bot.ts"
import * as InputLedger from "../../core/room/InputLedger.ts"
import * as Match from "../../core/room/Match.ts"
import { mayIdle } from "../../core/room/Stepless.ts"
import type { Profile, RoomId, SeatId, SeatToken, Seq } from "../../protocol/Ids.ts"
import type { NumberedInput } from "../../protocol/Input.ts"
import type { Renewal } from "../../protocol/SeatTokens.ts"
import type { BotLevel } from "../../protocol/Session.ts"
import { GameClient, type HeldSeat, type SeatError, type ShownView } from "../../services/clients/GameClient.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { DetailedError } from "../../services/node/DetailedError.ts"
import * as Monotonic from "../../services/node/Monotonic.ts"
import { every, repeatedly } from "../../services/node/Supervisor.ts"
import { LocalView } from "./LocalView.ts"
import { freshToken, tokenFor, tokensInMemory } from "./Tokens.ts"

export { freshToken, tokenFor }

/** The game does not define a bot. */
export class NoBotError extends DetailedError<NoBotError>()("NoBotError", {
  /** The game's name. */
  game: Schema.optionalWith(Schema.String, { default: () => "" })
}) {
  constructor(
    { detail, game = "" }: { readonly detail?: string; readonly game?: string },
    options?: Schema.MakeOptions
  ) {
    super({ game, detail: detail ?? `${game} has no bot.` }, options)
  }
}

/** The game's `bot.think` threw an exception, or returned an invalid input or action. */
export class BotFailedError extends DetailedError<BotFailedError>()("BotFailedError", { thrown: Schema.Unknown }) {}

/** An entry in the record of a bot's inputs and their acknowledgements. */
export type BotRecord =
  | { readonly _tag: "seated"; readonly seat: SeatId }
  | { readonly _tag: "input"; readonly seat: SeatId; readonly number: number; readonly input: unknown }
  | {
    readonly _tag: "acknowledged"
    readonly epoch: number
    readonly seat: SeatId
    readonly number: number
    readonly hash: number
    readonly verdict: InputLedger.Verdict
  }
  /** The room switched to another lineage. Later inputs continue from this number and hash. */
  | { readonly _tag: "rebased"; readonly seat: SeatId; readonly number: number; readonly hash: number }

export interface BotOptions {
  /** Called before each move, with the `seq` of the view on which the bot has chosen it. @internal */
  readonly decided?: ((seen: number) => void) | undefined
  readonly room: RoomId
  readonly profile: Profile
  /**
   * The bot's skill. `hard` is the game's bot without any handicap.
   * @default "hard"
   */
  readonly level?: BotLevel
  /**
   * The seat token.
   * @default a new random token
   */
  readonly token?: SeatToken
  /** For a thin client: where to keep the tokens that replace `token`. */
  readonly tokens?: TokenStore | undefined
  /** For a bot on a node: a secret that protects the seat in place of `token`, which then only names it. */
  readonly renewal?: Renewal
  /** Called synchronously, before each input is sent and after each acknowledgement is seen. */
  readonly record?: (entry: BotRecord) => void
}

/**
 * Handicaps that make any game's bot easier: it sees views `lateMs` late, and thinks only every `thinkEveryMs`. A
 * committed game's bot measures time by counting its own `think` calls, so it is instead called less often, by the
 * factor `slower`.
 */
const handicaps: { readonly [level in BotLevel]: Readonly<Record<"lateMs" | "thinkEveryMs" | "slower", number>> } = {
  easy: { lateMs: 500, thinkEveryMs: 350, slower: 3 },
  medium: { lateMs: 150, thinkEveryMs: 120, slower: 1.5 },
  hard: { lateMs: 0, thinkEveryMs: 0, slower: 1 }
}

/** How often a bot repeats a match action that has not taken effect. */
const actEveryMs = 200

/** The maximum number of buffered views. A slow bot skips the oldest. */
const unseenMax = 16

/** What a bot sees of one event, and when that arrived. */
interface Seen {
  readonly mayMove: boolean
  readonly game: unknown
  readonly own: unknown
  readonly seq: Seq
  readonly atMs: number
}

/** Sends a bot's actions one at a time. After each, the bot must not think until it sees a view with the result. */
const turnOf = Effect.fnUntraced(function*(held: HeldSeat, failure: (detail: string) => BotFailedError) {
  const actions = yield* Mailbox.make<readonly [action: unknown, seen: Seq]>()
  let latestSeq = 0
  let neededSeq = 0
  let isActing = false
  const actOnce = Effect.gen(function*() {
    const [action, seen] = yield* Effect.orDie(actions.take)
    const result = yield* Effect.either(held.action(action, seen))
    if (result._tag === "Left" && result.left.reason === "invalid") return yield* failure(result.left.detail)
    neededSeq = latestSeq
    isActing = false
  })
  return {
    run: repeatedly(actOnce),
    viewed: ({ view }: ShownView): void => void (latestSeq = view.seq),
    act: (action: unknown, seen: Seq): void => void (isActing = actions.unsafeOffer([action, seen])),
    mayThink: (seq: number): boolean => !isActing && seq >= Math.min(neededSeq, latestSeq)
  }
})

/** A token that the caller has chosen must stay valid, unless the caller also stores its replacements. */
const playerOf = ({ profile, renewal, token, tokens }: BotOptions, fresh: SeatToken): Player => ({
  token: token ?? fresh,
  tokens: tokens ?? (token === undefined ? tokensInMemory() : undefined),
  profile: { ...profile, bot: true },
  ...renewal && { renewal }
})

/** The views that a bot has yet to see. An idle room sends none, so `repeating` adds the latest one in each tick. */
const viewQueue = Effect.gen(function*() {
  const game = yield* CurrentGame
  const unseen = yield* Mailbox.make<ShownView>({ capacity: unseenMax, strategy: "sliding" })
  let latest: ShownView | null = null
  let ticks = 0
  const repeat = Effect.sync(() => {
    ticks++
    if (latest !== null) unseen.unsafeOffer(latest)
  })
  return {
    offer: (shown: ShownView): void => {
      latest = shown
      unseen.unsafeOffer(shown)
    },
    take: Effect.orDie(unseen.take),
    tickOf: ({ view }: ShownView): number => mayIdle(game) ? ticks : view.clock,
    repeating: mayIdle(game) ? every(1000 / game.tickRate, repeat) : Effect.void
  }
})

/**
 * Plays one seat until interrupted, and then gives it up. Fails with `SeatError` if it cannot get a seat or loses it.
 *
 * @example
 * ```ts
 * const bot = BotsPlaying.play({ room: mainRoom, profile: { name: "Robo", color: "#3366ff" }, level: "easy" })
 * ```
 */
export const play = (
  options: BotOptions
): Effect.Effect<never, NoBotError | BotFailedError | SeatError, GameClient | CurrentGame> =>
  Effect.scoped(Effect.gen(function*() {
    const client = yield* GameClient
    const { Action, bot, Input, name, ordering, privateView, tickRate } = yield* CurrentGame
    const isCommitted = ordering === "committed"
    if (bot === undefined) return yield* new NoBotError({ game: name })
    const nowMs = yield* Monotonic.reader
    // Each bot has its own random sequence, so that bots on one node behave differently.
    const chance = source(yield* Random.nextIntBetween(1, 0x7fffffff))

    const held = yield* client.take(options.room, playerOf(options, yield* freshToken))
    yield* Effect.addFinalizer(() => held.leave)
    let inputs: SeatInputs.SeatInputs | null = null
    let memory: BotContext["memory"] = {}
    /** Views held back by the handicap, and the view that the bot currently sees. Both are empty until it is seated. */
    let coming: Array<Seen> = []
    let newest: Seen | null = null
    let thoughtAtMs = -Infinity
    let thoughtAtClock = -1
    const { lateMs, slower, thinkEveryMs } = handicaps[options.level ?? "hard"]
    const queue = yield* viewQueue
    let actedAtMs = -Infinity
    let placedAt: number | undefined
    const failure = (thrown: unknown) =>
      new BotFailedError({ detail: `The bot of ${name} failed: ${String(thrown)}`, thrown })
    const turn = yield* turnOf(held, failure)

    const onView = Effect.fnUntraced(function*(shown: ShownView) {
      const { view } = shown
      const seat = held.within(shown)
      if (seat !== (inputs?.seat ?? null)) {
        inputs = seat === null ? null : SeatInputs.of(seat)
        newest = null
        coming = []
        if (seat !== null) options.record?.({ _tag: "seated", seat })
      }
      if (seat === null || inputs === null) return
      const before = inputs.ledger?.acknowledged[0] ?? Infinity
      const [heard, verdict] = SeatInputs.viewed(inputs, shown)
      inputs = heard
      if (heard.ledger === null || verdict === "none") return
      const [number, hash] = heard.ledger.acknowledged
      if (verdict === "rebased" || verdict === "disputed") {
        options.record?.({ _tag: "rebased", seat, number, hash })
        for (const [number, input] of heard.ledger.pending) options.record?.({ _tag: "input", seat, number, input })
      }
      if ((verdict === "ok" && number > before) || verdict === "disputed") {
        options.record?.({ _tag: "acknowledged", epoch: shown.epoch, seat, number, hash, verdict })
      }
      if (verdict === "disputed") yield* client.dispute(options.room, seat, `number ${number} with hash ${hash}`)
      const { paused, placed } = LocalView.stateOf(shown) ?? {}
      // The bot's memory is of play that the inspector may have undone.
      if (placed?.seq !== placedAt) {
        placedAt = placed?.seq
        memory = {}
        newest = null
        coming = []
      }
      if (paused !== undefined) return
      if (view.match !== null) {
        const due = Match.due(view.match, seat, true)
        if (due !== null && nowMs() - actedAtMs >= actEveryMs) {
          actedAtMs = nowMs()
          yield* held.act(due.act, due.ballot)
        }
        // An input from before the pause may still be unacknowledged.
        if (view.match.stage !== "playing") return yield* sendDue
      }
      coming.push({
        mayMove: mayMoveIn(shown, seat),
        game: view.game,
        own: privateView && held.privateView(shown),
        seq: view.seq,
        atMs: nowMs()
      })
      // Actions produce views between ticks. A bot that thought on each of them would act as fast as the network allows.
      const isSameTick = Action !== undefined && queue.tickOf(shown) === thoughtAtClock
      thoughtAtClock = queue.tickOf(shown)
      if (!isCommitted && !isSameTick) yield* think
    })

    const think = Effect.suspend((): Effect.Effect<void, BotFailedError> => {
      const now = nowMs()
      while (coming.length > 0 && now - coming[0]!.atMs >= lateMs) newest = coming.shift()!
      if (inputs?.ledger == null || newest === null) return Effect.void
      const { seat } = inputs
      if (turn.mayThink(newest.seq) && (isCommitted || now - thoughtAtMs >= thinkEveryMs)) {
        thoughtAtMs = now
        let thought: Thought
        try {
          thought = bot({
            view: newest.game,
            privateView: newest.own ?? null,
            seat,
            mayMove: newest.mayMove,
            random: chance,
            memory
          })
        } catch (thrown) {
          return failure(thrown)
        }
        if (thought.action !== undefined) {
          options.decided?.(newest.seq)
          turn.act(thought.action, newest.seq)
        }
        if (thought.input !== null) {
          const checked = check("input", stripped(Input, thought.input), Input)
          if (typeof checked === "string") return failure(checked)
          const [pushed, number] = InputLedger.push(inputs.ledger, checked.value)
          inputs = { ...inputs, ledger: pushed }
          if (number !== null) options.record?.({ _tag: "input", seat, number, input: checked.value })
        }
      }
      return sendDue
    })

    const sendDue = Effect.suspend((): Effect.Effect<void> => {
      if (inputs?.ledger == null) return Effect.void
      const due = InputLedger.due(inputs.ledger, nowMs())
      if (due === null) return Effect.void
      inputs = { ...inputs, ledger: InputLedger.sent(inputs.ledger, nowMs()) }
      return held.input(due as ReadonlyArray<NumberedInput>)
    })

    // A committed game only produces a view after a commit, so without a timer no bot would make the first move.
    const thinking = isCommitted ? every(slower * 1000 / tickRate, think) : queue.repeating
    yield* client.follow(options.room, (shown) => {
      turn.viewed(shown)
      queue.offer(shown)
    })
    const views = repeatedly(Effect.flatMap(queue.take, onView))
    const playing = Effect.all([thinking, views, Stream.runDrain(held.seats), turn.run], { concurrency: "unbounded" })
    // The caller receives every failure of these fibers, so Effect must not also log them as unhandled.
    yield* Effect.withUnhandledErrorLogLevel(playing, Option.none())
    return yield* Effect.never
  }))
