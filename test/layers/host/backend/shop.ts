/** A game that uses everything a server file and a lobby offer. */
import { Schema } from "effect"
import { fatal } from "../../../../src/core/host/faults/Revision.ts"
import {
  type AnyGame,
  define,
  emit,
  lockRoom,
  refuse,
  removePlayer,
  setOptions
} from "../../../../src/entries/games.ts"

const Strings = Schema.Record({ key: Schema.String, value: Schema.String })
const State = Schema.Struct({
  ids: Strings,
  teams: Strings,
  log: Schema.Array(Schema.String),
  sales: Schema.Int,
  winner: Schema.NullOr(Schema.Int)
})
const Action = Schema.Union(
  Schema.TaggedStruct("buy", { item: Schema.Int, times: Schema.optional(Schema.Int) }),
  Schema.TaggedStruct("team", { team: Schema.String }),
  Schema.TaggedStruct("size", { size: Schema.Int }),
  Schema.TaggedStruct("kick", { seat: Schema.Int, wins: Schema.optional(Schema.Boolean) }),
  Schema.TaggedStruct("lock", { on: Schema.Boolean }),
  Schema.TaggedStruct("win", {}),
  Schema.TaggedStruct("throw", {})
)

export const shop = define({
  name: "shop",
  version: 1,
  tickRate: 10,
  ordering: "tick",
  seats: { min: 1, max: 8 },
  State,
  Input: Schema.Null,
  Action,
  actionBytesMax: 15_360,
  Effect: Schema.Struct({ seat: Schema.Int, item: Schema.Int, sale: Schema.Int }),
  Answer: Schema.Int,
  AccountData: Schema.NullOr(Schema.Struct({ rank: Schema.Int })),
  match: {
    Options: Schema.Struct({ size: Schema.Int.pipe(Schema.between(1, 8)) }),
    defaults: { size: 2 },
    players: ({ size }) => ({ min: Math.min(2, size), max: size }),
    absence: () => "forfeit",
    pauseWhenAway: false,
    lateJoin: true
  },
  initial: (_seed, _options, _secret, lobby) => ({
    ids: {},
    teams: lobby?.teams ?? {},
    log: [],
    sales: 0,
    winner: null
  }),
  join: (state, seat, _, account) => ({
    ...state,
    ids: { ...state.ids, [seat]: `${account?.id}/${account?.data?.rank}` }
  }),
  leave: (state, seat) => ({
    ...state,
    ids: Object.fromEntries(Object.entries(state.ids).filter(([one]) => +one !== seat))
  }),
  step: (state) => state,
  onAction: (state, action, seat) => {
    switch (action._tag) {
      case "buy": {
        const sales = Array.from(
          { length: action.times ?? 1 },
          (_, at) => ({ seat, item: action.item, sale: state.sales + at })
        )
        return emit({ ...state, sales: state.sales + sales.length }, ...sales)
      }
      case "team":
        return { ...state, teams: { ...state.teams, [seat]: action.team } }
      case "kick":
        return removePlayer(action.wins ? { ...state, winner: seat } : state, action.seat)
      case "lock":
        return lockRoom(state, action.on)
      case "win":
        return { ...state, winner: seat }
      case "throw":
        throw fatal("a mistake that ends the room")
      default:
        return refuse("The match has begun.")
    }
  },
  onLobbyAction: (state, action, seat, { seats }) =>
    action._tag === "team"
      ? { ...state, teams: { ...state.teams, [seat]: action.team } }
      : action._tag === "size" && seat === seats[0]
      ? setOptions(state, { size: action.size })
      : refuse("Not now."),
  onAnswer: (state, { item }, answer) => (
    { ...state, log: [...state.log, `${item}: ${answer.ok ? answer.value : answer.reason}`].slice(-8) }
  ),
  view: (state) => state,
  outcome: ({ ids, winner }) => ({
    standings: Object.keys(ids).map((seat) => ({ seat: +seat, score: +seat === winner ? 1 : 0, gamesWon: 0 })),
    winner,
    over: winner !== null
  }),
  bot: {
    start: null,
    think: (view, _seat, memory, random) => ({
      input: null,
      memory,
      action: view.sales > 40
        ? { _tag: "win" }
        : random() < 0.3
        ? { _tag: "buy", item: Math.floor(random() * 1e6) }
        : undefined
    })
  }
})

const { match, onLobbyAction: _, ...rest } = shop

/** The shop without matches. */
export const market = (ordering: "tick" | "committed"): AnyGame =>
  define({
    ...rest,
    ordering,
    bot: {
      start: null,
      think: (_view: unknown, _seat: number, memory: null, random: () => number) => (
        { input: null, memory, action: random() < 0.3 ? { _tag: "buy", item: Math.floor(random() * 1e6) } : undefined }
      )
    }
  } as AnyGame)

/** The shop with a seat for every simulated player. */
export const mall: AnyGame = { ...shop, match: { ...match, defaults: { size: 8 } } }
