/** boardgame.io games that together use its features. Each is a function, because boardgame.io changes a game's object. */
// oxlint-disable typescript/no-explicit-any -- These games are written as in JavaScript.
import type { Game, Plugin } from "boardgame.io"
import { ActivePlayers, INVALID_MOVE, PlayerView, Stage, TurnOrder } from "boardgame.io/core"
import { PluginPlayer } from "boardgame.io/plugins"

export type AnyGame = Game<any, any, any>

/** Phases with hooks, turn orders, limits on moves, `endIf` and nested `setupData`. */
export const market = (): AnyGame => ({
  name: "market",
  seed: "market",
  validateSetupData: (data) => data?.stock?.goods?.length > 0 ? undefined : "The market needs goods.",
  setup: ({ ctx }, { stock }) => ({
    goods: stock.goods,
    coins: Object.fromEntries(ctx.playOrder.map((id) => [id, stock.coins.each])),
    order: [...ctx.playOrder].reverse(),
    owners: {},
    high: null,
    history: []
  }),
  events: { endGame: false },
  phases: {
    bid: {
      start: true,
      next: ({ G }) => G.high === null ? "rest" : "trade",
      onBegin: ({ G }) => void (G.high = null),
      onEnd: ({ G }) => void G.history.push("bid"),
      turn: { order: TurnOrder.ONCE, minMoves: 1, maxMoves: 1 },
      moves: {
        bid: ({ G, playerID }, coins) => {
          if (typeof coins !== "number" || coins > G.coins[playerID]) return INVALID_MOVE
          if (coins > (G.high?.coins ?? 0)) G.high = { playerID, coins }
        }
      }
    },
    trade: {
      next: "bid",
      endIf: ({ G }) => G.high === null,
      turn: { order: TurnOrder.CUSTOM_FROM("order"), onBegin: ({ ctx, G }) => void G.history.push(ctx.turn) },
      moves: {
        buy: ({ events, G, playerID }) => {
          if (G.high?.playerID !== playerID) return void events.endTurn()
          const { name } = G.goods.pop()
          G.coins[playerID] -= G.high.coins
          // The order of the keys is part of the state.
          G.owners = { [name]: playerID, ...G.owners }
          G.high = null
        }
      }
    },
    rest: { next: "bid", turn: { endIf: ({ ctx }) => ctx.numMoves === 2 }, moves: { nap: ({ G }) => G } }
  },
  endIf: ({ G }) => G.goods.length === 0 ? { owners: G.owners } : undefined,
  onEnd: ({ G }) => void G.history.push("end")
})

export const marketData = {
  stock: {
    goods: ["tea", "süß", "constructor", "🎲"].map((name) => ({ name, tags: [{ rare: true }] })),
    coins: { each: 9 }
  }
}

/** Stages, several active players, secret state, dice, and redacted, server-only and stale moves. */
export const raid = (): AnyGame => ({
  name: "raid",
  seed: 7,
  setup: ({ ctx, random }) => ({
    secret: { deck: random.Shuffle(Array.from({ length: 30 }, (_, at) => `card-${at}`)) },
    players: Object.fromEntries(ctx.playOrder.map((id) => [id, { hand: [`gift-${id}`] }])),
    rolls: []
  }),
  playerView: PlayerView.STRIP_SECRETS,
  events: { endGame: false, setActivePlayers: false },
  moves: {
    draw: { client: false, move: ({ G, playerID }) => void G.players[playerID].hand.push(G.secret.deck.pop() ?? "") },
    roll: ({ G, random }) => void G.rolls.push(random.D6(2)),
    attack: ({ events }) => events.setActivePlayers({ others: "discard", minMoves: 1, maxMoves: 2, revert: true }),
    muster: ({ events }) => events.setActivePlayers(ActivePlayers.ALL_ONCE)
  },
  turn: {
    activePlayers: { currentPlayer: Stage.NULL },
    stages: {
      discard: {
        next: "mourn",
        moves: {
          discard: {
            redact: true,
            ignoreStaleStateID: true,
            move: ({ G, playerID }, at) => void G.players[playerID].hand.splice(Number(at) || 0, 1)
          }
        }
      },
      mourn: { moves: { sigh: ({ events }) => events.endStage() } }
    }
  }
})

/** Counts moves, hides half of its data and refuses a tower that is too high. It has no `flush`. */
const referee = (): Plugin<any, any> => ({
  name: "referee",
  setup: () => ({ limit: 6, password: "swordfish" }),
  api: ({ data }) => ({ limit: () => data.limit }),
  playerView: ({ data }) => ({ limit: data.limit }),
  fnWrap: (rule, kind) => (context, ...args) => {
    const G = rule(context, ...args)
    return kind === "MOVE" && G !== INVALID_MOVE ? { ...G, moves: G.moves + 1 } : G
  },
  isInvalid: ({ data, G }) => G.height > data.limit && "The tower is too high."
})

/** Undo and redo, plugins, log metadata, and values that JSON lacks. */
export const tower = (): AnyGame => ({
  name: "Tower",
  seed: "tower",
  deltaState: true,
  plugins: [
    referee(),
    PluginPlayer({ setup: () => ({ stones: 0 }), playerView: (players, id) => ({ [id]: players[id] }) })
  ],
  setup: () => ({ height: 0, moves: 0, lowest: Infinity, slots: [undefined, undefined], note: "\u0000undefined" }),
  events: { endGame: false, setPhase: false },
  moves: {
    stack: ({ G, log, player }, stones) => {
      G.height += Number(stones) || 1
      if (G.height <= 6) log.setMetadata({ height: G.height })
      player.set({ stones: player.get().stones + 1 })
    },
    shake: {
      undoable: false,
      move: ({ G, random }) => {
        G.height = Math.max(0, G.height - random.D6())
        G.lowest = Math.min(G.lowest, G.height + 1)
      }
    },
    mark: {
      noLimit: true,
      undoable: ({ G }) => G.height % 2 === 0,
      move: ({ G, referee }, value) => {
        const free = G.slots.indexOf(undefined)
        if (free < 0) G.slots = [undefined, `${G.note}${referee.limit()}`]
        else G.slots[free] = value
      }
    }
  },
  turn: { maxMoves: 5 }
})

/** No undo, every event enabled, and a bot. */
export const race = (): AnyGame => ({
  name: "race",
  seed: "race",
  disableUndo: true,
  minPlayers: 2,
  maxPlayers: 3,
  setup: ({ ctx }) => ({ places: ctx.playOrder.map(() => 0) }),
  moves: { run: ({ G, playerID, random }, extra) => void (G.places[playerID] += random.D4() + (extra === 1 ? 1 : 0)) },
  turn: { maxMoves: 2 },
  endIf: ({ G }) => G.places.some((place: number) => place >= 30) ? { winner: "somebody" } : undefined,
  ai: {
    enumerate: (_G, _ctx, playerID) => [
      { move: "run" },
      { event: "endTurn" },
      { type: "MAKE_MOVE", payload: { type: "run", args: [1], playerID, credentials: "" } }
    ]
  }
})
