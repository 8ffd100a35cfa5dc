/** Turns a boardgame.io game into rules: a room holds one match, whose `playerID`s its seats claim. */
import type { AiEnumerate, Game, State } from "boardgame.io"
import { Schema } from "effect"
import { actionBytesCeiling } from "../../core/data/ClientValues.ts"
import type { BotContext } from "../../core/host/Bot.ts"
import type { Lifetime } from "../../core/room/Rules.ts"
import type { Context, PlayerContext } from "../../games/form/Context.ts"
import type { Upgrade } from "../../games/form/Form.ts"
import { game } from "../../games/form/Game.ts"
import { type Anyone, move, moveForEveryone, withoutDraft } from "../../games/form/Marks.ts"
import type { Game as HostlessGame } from "../../games/Game.ts"
import { withGlobals } from "../../games/RuleGlobals.ts"
import { playersMax } from "../../protocol/Match.ts"
import { engine, type ProcessedGame } from "./Engine.ts"
import type { Request } from "./Match.ts"
import * as Match from "./Match.ts"
import { jsonOf, newest, throughJson } from "./Text.ts"
import { checkEngine, checkSignatures } from "./Version.ts"
import { Creator, Player, PrivateView, View } from "./Views.ts"

/** A person may take over from a bot. A bot may take over only from a bot that is gone. */
const mayClaim = (holder: typeof Player.Type | null, isBot: boolean): boolean =>
  holder === null || (holder.isBot && !(isBot && holder.isConnected))

type BotMove =
  | { readonly move: "create"; readonly arg: Record<string, never> }
  | { readonly move: "claim"; readonly arg: { readonly playerID: string } }
  | { readonly move: "play"; readonly arg: Request }

const requestOf = (choice: AiEnumerate[number], stateID: number): Request => {
  const { args = [], name, type } = "payload" in choice
    ? { type: choice.type, name: choice.payload.type, args: choice.payload.args }
    : "move" in choice
    ? { type: "MAKE_MOVE" as const, name: choice.move, args: choice.args }
    : { type: "GAME_EVENT" as const, name: choice.event, args: choice.args }
  return { type, name, args: throughJson(Array.isArray(args) ? args : [args]), stateID }
}

/** A bot that claims a free `playerID`, and picks at random from the game's `ai.enumerate`. */
const botOf =
  ({ flow }: ProcessedGame, ai: NonNullable<Game["ai"]>) =>
  ({ memory, privateView, random, view }: BotContext<View, PrivateView>): BotMove | null => {
    if (view.creator === "nobody") {
      // The game may refuse to start without a person's `setupData`.
      if (memory["hasCreated"] === true) return null
      memory["hasCreated"] = true
      return { move: "create", arg: {} }
    }
    if (privateView === null) {
      // People usually ask for the first ones.
      const free = view.players.findLastIndex((holder) => mayClaim(holder, true))
      return free < 0 ? null : { move: "claim", arg: { playerID: String(free) } }
    }
    const { playerID } = privateView
    const { _stateID, ctx, G }: State = JSON.parse(privateView.state)
    if (ctx.gameover !== undefined || !flow.isPlayerActive(G, ctx, playerID)) return null
    const choices = ai.enumerate(G, ctx, playerID)
    const choice = choices[Math.floor(random() * choices.length)]
    return choice === undefined ? null : { move: "play", arg: requestOf(choice, _stateID) }
  }

/** The options of `fromBoardgameIO`. */
export interface BoardgameOptions {
  /** Saved matches depend on it. @default the game's `name`, in lower case and with `-` for other characters */
  readonly name?: string
  /** Fixes the number of players, which quick match needs. @default the `numPlayers` of the client that creates the match */
  readonly numPlayers?: number
  /** For a match that is created without any. */
  readonly setupData?: unknown
  /** How long an empty room and an absent player's seat last. @default 30 days each */
  readonly lifetime?: Lifetime
  /** Increase it whenever you change a published game. Its matches continue. @default 1 */
  readonly version?: number
  /** `migrations[n]` converts a `G` of version `n` to version `n + 1`. Without one, `G` stays as it is. */
  // oxlint-disable-next-line typescript/no-explicit-any -- the types of earlier versions are not known
  readonly migrations?: { readonly [from: number]: (G: any) => unknown }
}

const Table = Schema.Struct({
  match: Schema.NullOr(Match.Match),
  creator: Creator,
  players: Schema.Array(Schema.NullOr(Player)),
  chat: Schema.Array(Schema.String)
})
type Table = typeof Table.Type

const Creation = Schema.Struct({ numPlayers: Schema.optional(Schema.Int), setupData: Schema.optional(Schema.Unknown) })
const Claim = Schema.Struct({ playerID: Schema.optional(Schema.String) })
const Message = Schema.Struct({ id: Schema.String, payload: Schema.optional(Schema.Unknown) })

/** The result of `fromBoardgameIO`. */
export type BoardgameRules = HostlessGame<
  { state: Table; lobby: null; options: unknown; playerOptions: unknown; timer: never },
  null,
  View,
  | { readonly move: "create"; readonly arg: typeof Creation.Type }
  | { readonly move: "claim"; readonly arg: typeof Claim.Type }
  | { readonly move: "play"; readonly arg: Match.Request }
  | { readonly move: "chat"; readonly arg: typeof Message.Type },
  PrivateView
>

const dayMs = 24 * 60 * 60 * 1_000
const chatBytesMax = 64 * 1_024
/** For a game without `maxPlayers`. */
const usualPlayersMax = 32

/** Only the game's own names pass, because boardgame.io would also find `constructor` among its moves. */
const requestSchemaOf = ({ flow, moveNames }: ProcessedGame): Schema.Schema<Match.Request> => {
  const stateID = Schema.Int
  const named = <Type extends string>(type: Type, names: ReadonlyArray<string>) =>
    names.length === 0 ? [] : [Schema.Struct({
      type: Schema.Literal(type),
      name: Schema.Literal(...names),
      args: Schema.Array(Schema.Unknown),
      stateID
    })]
  return Schema.Union(
    ...named("MAKE_MOVE", moveNames),
    ...named("GAME_EVENT", flow.eventNames),
    Schema.Struct({ type: Schema.Literal("UNDO", "REDO"), stateID })
  )
}

/** Runs the game's own code. Unlike other rules, it has had these globals in the logs that have no date too. */
const within = <A>(ctx: Context, run: () => A): A =>
  withGlobals({ dateMs: () => ctx.dateMs, random: () => ctx.random.float() }, run)

const playerIdOf = ({ players }: Table, seat: number): string | null => {
  const at = players.findIndex((player) => player?.seat === seat)
  return at < 0 ? null : String(at)
}

const changing = (change: (player: typeof Player.Type, ctx: PlayerContext) => typeof Player.Type | null) =>
  withoutDraft((table: Table, ctx: PlayerContext): Table => ({
    ...table,
    players: table.players.map((player) => player?.seat === ctx.seat ? change(player, ctx) : player)
  }))

const claim = (table: Table, { playerID }: typeof Claim.Type, ctx: PlayerContext): Table => {
  const { players } = table
  if (table.match === null) return ctx.refuse("The match has not been created yet.")
  const own = playerIdOf(table, ctx.seat)
  if (own !== null) return (playerID ?? own) === own ? table : ctx.refuse(`This seat is already player ${own}.`)
  const { away, bot: isBot, name, seat } = ctx.player(ctx.seat)
  const free = players.includes(null) ? players.indexOf(null) : players.findIndex((one) => mayClaim(one, isBot))
  const at = playerID === undefined ? free : players.findIndex((_, id) => String(id) === playerID)
  const holder = players[at]
  if (holder === undefined) {
    return ctx.refuse(
      playerID === undefined
        ? "The match is full."
        : `The playerID must be "0" to "${players.length - 1}" in this match.`
    )
  }
  if (!mayClaim(holder, isBot)) return ctx.refuse(`Player ${at} is already taken by ${holder?.name}.`)
  return {
    ...table,
    creator: isBot ? table.creator : "person",
    players: players.map((player, id) => id === at ? { seat, name, isBot, isConnected: !away } : player)
  }
}

const chat = (table: Table, { id, payload }: typeof Message.Type, ctx: PlayerContext): Table => {
  const sender = playerIdOf(table, ctx.seat) ?? ctx.refuse("Only players can chat.")
  const text = jsonOf({ id, sender, payload })
  if (text.length > chatBytesMax) return ctx.refuse("The message is too long.")
  return { ...table, chat: newest([...table.chat, text], chatBytesMax, ({ length }) => length) }
}

const viewsOf = (processed: ProcessedGame) => {
  /** Many games have never had a spectator, or shown the first state, and their `playerView` fails at those. */
  const ifShown = (text: string | null, playerID: string | null): string | null => {
    try {
      return text && Match.seenBy(processed, text, playerID)
    } catch {
      return null
    }
  }
  const recentOf = (match: Match.Match | null, playerID: string | null): View["recent"] =>
    Object.fromEntries((match?.recent ?? []).flatMap(({ logEnd, state: text, stateID }) => {
      const state = ifShown(text, playerID)
      return state === null ? [] : [[stateID, { state, logEnd }]]
    }))
  return {
    view: ({ chat, creator, match, players }: Table): View => ({
      creator,
      state: ifShown(match?.state ?? null, null),
      initial: ifShown(match?.initial ?? null, null),
      recent: recentOf(match, null),
      players,
      log: match?.log.map(({ text }) => text) ?? [],
      logStart: match?.logStart ?? 0,
      chat
    }),
    privateView: (table: Table, seat: number): PrivateView => {
      const { match } = table
      const playerID = playerIdOf(table, seat)
      return match === null || playerID === null ? null : {
        state: Match.seenBy(processed, match.state, playerID),
        initial: ifShown(match.initial, playerID),
        recent: recentOf(match, playerID),
        playerID,
        log: Object.fromEntries(
          match.log.flatMap(({ own }, at) => own?.playerID === playerID ? [[match.logStart + at, own.text]] : [])
        )
      }
    }
  }
}

const migrationsOf = ({ migrations = {}, version = 1 }: BoardgameOptions): Record<number, Upgrade> => {
  const stray = Object.keys(migrations).find((from) => !(Number(from) >= 1 && Number(from) < version))
  if (stray !== undefined) throw new TypeError(`fromBoardgameIO: migrations[${stray}] needs a version above ${stray}.`)
  const upgrade = (from: number) => (table: Table, ctx: Context): Table => {
    const { match } = table
    const convert = migrations[from]
    return match && convert ? { ...table, match: within(ctx, () => Match.migrate(match, convert)) } : table
  }
  return Object.fromEntries(Array.from({ length: version - 1 }, (_, at) => [at + 1, upgrade(at + 1)]))
}

const optionNames: ReadonlyArray<string> = ["name", "numPlayers", "setupData", "lifetime", "version", "migrations"]

const check = (original: Game, options: BoardgameOptions): void => {
  checkEngine()
  if (typeof original !== "object" || original === null || "State" in original) {
    throw new TypeError("fromBoardgameIO needs a boardgame.io game: the object with setup and moves.")
  }
  checkSignatures(original)
  const unknown = Object.keys(options).find((name) => !optionNames.includes(name))
  if (unknown !== undefined) {
    throw new TypeError(`fromBoardgameIO has no option "${unknown}". It takes ${optionNames.join(", ")}.`)
  }
}

/**
 * Makes hostless rules of a boardgame.io game, which its own reducer runs. Export the result from the game's file.
 * @example
 * ```ts
 * import { fromBoardgameIO } from "hostless/boardgame"
 *
 * export default fromBoardgameIO({ name: "count", setup: () => ({ count: 0 }), moves: { add: ({ G }) => void G.count++ } })
 * ```
 */
// oxlint-disable-next-line typescript/no-explicit-any -- each game has its own state, plugins and setup data
export const fromBoardgameIO = (original: Game<any, any, any>, options: BoardgameOptions = {}): BoardgameRules => {
  check(original, options)
  const processed = engine.ProcessGameConfig(original)
  const min = options.numPlayers ?? processed.minPlayers ?? 1
  const max = Math.min(playersMax, options.numPlayers ?? processed.maxPlayers ?? Math.max(min, usualPlayersMax))

  const create = (table: Table, given: typeof Creation.Type, ctx: Anyone<PlayerContext>): Table => {
    const isBot = ctx.seat !== null && ctx.player(ctx.seat).bot
    if (table.match !== null && (isBot || table.creator === "person")) return table
    const { numPlayers = Math.min(Math.max(2, min), max), setupData = options.setupData } = given
    if (numPlayers < min || numPlayers > max) {
      return ctx.refuse(`The game is for ${min === max ? min : `${min} to ${max}`} players, not ${numPlayers}.`)
    }
    const seed = Array.from({ length: 4 }, () => ctx.random.int(0, 0xffff_ffff)).join("-")
    const match = within(ctx, () => Match.create(processed, numPlayers, setupData, seed))
    if (typeof match === "string") return ctx.refuse(match)
    const players = Array.from({ length: numPlayers }, () => null)
    return { match, creator: isBot ? "bot" : "person", players, chat: [] }
  }

  const play = (table: Table, request: Match.Request, ctx: PlayerContext): Table => {
    const { match } = table
    const playerID = playerIdOf(table, ctx.seat)
    if (match === null || playerID === null) return ctx.refuse("This seat has not claimed a playerID.")
    const next = within(ctx, () => Match.apply(processed, match, playerID, request))
    if (typeof next === "string") return ctx.refuse(next)
    return { ...table, match: ctx.logFormat === "current" ? Match.withRecent(match, next, ctx.dateMs) : next }
  }

  return game({
    name: options.name ?? (String(processed.name).replace(/[^A-Za-z0-9]+/g, "-").toLowerCase().slice(0, 48) || "game"),
    version: options.version ?? 1,
    migrations: migrationsOf(options),
    lifetime: options.lifetime ?? { roomMs: 30 * dayMs },
    players: { max },
    actionBytesMax: actionBytesCeiling,
    State: Table,
    View,
    PrivateView,
    setup: () => ({ match: null, creator: "nobody", players: [], chat: [] }),
    moves: {
      create: moveForEveryone(Creation, withoutDraft(create)),
      claim: move(Claim, withoutDraft(claim)),
      play: move(requestSchemaOf(processed), withoutDraft(play)),
      chat: move(Message, withoutDraft(chat))
    },
    away: changing((player) => ({ ...player, isConnected: false })),
    back: changing((player) => ({ ...player, isConnected: true })),
    onSignIn: changing((player, { name }) => ({ ...player, name })),
    leave: changing(() => null),
    ...viewsOf(processed),
    ...processed.ai && { bot: botOf(processed, processed.ai) }
  }) as BoardgameRules
}
