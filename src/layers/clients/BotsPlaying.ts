/**
 * Players that the program plays at this node, through `GameClient` like any screen. They check what becomes of their
 * inputs as a screen does.
 */
import { Clock, Effect, Mailbox, Random, Schema, Stream } from "effect"
import * as InputLedger from "../../core/InputLedger.ts"
import * as Match from "../../core/Match.ts"
import { source } from "../../core/Random.ts"
import * as SeatInputs from "../../core/screen/SeatInputs.ts"
import type { Profile, RoomId, SeatId, SeatToken } from "../../protocol/Ids.ts"
import type { NumberedInput } from "../../protocol/Input.ts"
import type { BotLevel } from "../../protocol/Session.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { GameClient, type SeatError, type ShownView } from "../../services/GameClient.ts"
import { every, repeatedly } from "../../services/Organs.ts"
import { Told } from "../../services/Told.ts"

/** The game has no bot. */
export class NoBotError extends Told<NoBotError>()("NoBotError", {}) {}

/** The game's bot threw when it was to think. */
export class BotFailedError extends Told<BotFailedError>()("BotFailedError", { thrown: Schema.Unknown }) {}

/** What a bot did, for whoever keeps an account of it. */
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
  /** Another lineage goes on, in which the seat stands here; what is sent from now on follows on that. */
  | { readonly _tag: "rebased"; readonly seat: SeatId; readonly number: number; readonly hash: number }

export interface BotOptions {
  readonly room: RoomId
  readonly profile: Profile
  /** Default: `hard`, as well as the game's bot can. */
  readonly level?: BotLevel
  /** Default: one of its own. */
  readonly token?: SeatToken
  /** Called synchronously, before the input is sent and after the acknowledgement is seen. */
  readonly record?: (entry: BotRecord) => void
}

/**
 * Whoever plays badly sees late, and thinks slowly; that makes a beginner of any game's bot. Milliseconds behind what is shown,
 * and from one thought to the next. The bot of a committed game has no other clock than its thoughts: there it is so many times `slower`.
 */
const handicaps: { readonly [level in BotLevel]: Readonly<Record<"lateMs" | "thinkEveryMs" | "slower", number>> } = {
  easy: { lateMs: 500, thinkEveryMs: 350, slower: 3 },
  medium: { lateMs: 150, thinkEveryMs: 120, slower: 1.5 },
  hard: { lateMs: 0, thinkEveryMs: 0, slower: 1 }
}

/** How often a bot says again what was not heard. */
const actEveryMs = 200

/** A bot that is slow misses the oldest of more views than this. */
const unseenMax = 16

/** 128 random bits. */
export const freshToken: Effect.Effect<SeatToken> = Effect.map(
  Effect.replicateEffect(Random.nextIntBetween(0, 0x10000), 8),
  (parts) => parts.map((part) => part.toString(16).padStart(4, "0")).join("") as SeatToken
)

/** Plays one seat until interrupted; then gives it up. Fails when there is no seat for it, or not any more. */
export const play = (
  options: BotOptions
): Effect.Effect<never, NoBotError | BotFailedError | SeatError, GameClient | CurrentGame> =>
  Effect.scoped(Effect.gen(function*() {
    const client = yield* GameClient
    const { bot, name, ordering, tickRate } = yield* CurrentGame
    const isCommitted = ordering === "committed"
    if (bot === undefined) return yield* new NoBotError({ detail: `${name} has no bot.` })
    const clock = yield* Clock.clockWith(Effect.succeed)
    const nowMs = () => Number(clock.unsafeCurrentTimeNanos()) / 1e6
    // A sequence of the bot's own, so that bots of one node do not think alike.
    const chance = source(yield* Random.nextIntBetween(1, 0x7fffffff))

    const token = options.token ?? (yield* freshToken)
    const held = yield* client.take(options.room, { token, profile: { ...options.profile, bot: true } })
    yield* Effect.addFinalizer(() => held.leave)
    let inputs: SeatInputs.SeatInputs | null = null
    let memory = bot.start
    /** The game's views that it has not seen yet, and the one that it sees; once the seat is in it. */
    let coming: Array<{ readonly game: unknown; readonly atMs: number }> = []
    let newest: unknown = null
    let thoughtAtMs = -Infinity
    const { lateMs, slower, thinkEveryMs } = handicaps[options.level ?? "hard"]
    let actedAtMs = -Infinity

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
      if (view.match !== null) {
        const due = Match.due(view.match, seat, true)
        if (due !== null && nowMs() - actedAtMs >= actEveryMs) {
          actedAtMs = nowMs()
          yield* held.act(due.act, due.ballot)
        }
        if (view.match.stage !== "playing") return
      }
      coming.push({ game: view.game, atMs: nowMs() })
      if (!isCommitted) yield* think
    })

    const think = Effect.suspend((): Effect.Effect<void, BotFailedError> => {
      const now = nowMs()
      while (coming.length > 0 && now - coming[0]!.atMs >= lateMs) newest = coming.shift()!.game
      if (inputs?.ledger == null || newest === null) return Effect.void
      const { seat } = inputs
      let { ledger } = inputs
      if (isCommitted || now - thoughtAtMs >= thinkEveryMs) {
        thoughtAtMs = now
        let thought: ReturnType<typeof bot.think>
        try {
          thought = bot.think(newest, seat, memory, chance)
        } catch (thrown) {
          return new BotFailedError({ detail: `The bot of ${name} has failed: ${String(thrown)}`, thrown })
        }
        memory = thought.memory
        if (thought.input !== null) {
          const [pushed, number] = InputLedger.push(ledger, thought.input)
          ledger = pushed
          if (number !== null) options.record?.({ _tag: "input", seat, number, input: thought.input })
        }
      }
      const due = InputLedger.due(ledger, now)
      inputs = { ...inputs, ledger: due === null ? ledger : InputLedger.sent(ledger, now) }
      return due === null ? Effect.void : held.input(due as ReadonlyArray<NumberedInput>)
    })

    // Views come only when something was committed: without being asked in between no bot would ever begin.
    const thinking = isCommitted
      ? every(slower * 1000 / tickRate, think)
      : Effect.void
    const unseen = yield* Mailbox.make<ShownView>({ capacity: unseenMax, strategy: "sliding" })
    yield* client.follow(options.room, (shown) => unseen.unsafeOffer(shown))
    const views = repeatedly(Effect.flatMap(Effect.orDie(unseen.take), onView))
    yield* Effect.all([thinking, views, Stream.runDrain(held.seats)], { concurrency: "unbounded", discard: true })
    return yield* Effect.never
  }))
