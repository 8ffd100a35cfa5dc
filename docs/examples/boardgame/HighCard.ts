/** A plain boardgame.io game. Each player lays a card from a secret hand, and the highest card takes the trick. */
import type { Game } from "boardgame.io"
import { INVALID_MOVE } from "boardgame.io/core"

export interface Table {
  hands: Record<string, Array<number>>
  trick: Array<{ playerID: string; card: number }>
  tricks: Record<string, number>
}

const handSize = 5

export const HighCard: Game<Table> = {
  name: "high-card",
  minPlayers: 2,
  maxPlayers: 4,
  setup: ({ ctx, random }) => {
    const deck = random.Shuffle(Array.from({ length: 40 }, (_, at) => at + 1))
    return {
      hands: Object.fromEntries(ctx.playOrder.map((id) => [id, deck.splice(0, handSize)])),
      trick: [],
      tricks: Object.fromEntries(ctx.playOrder.map((id) => [id, 0]))
    }
  },
  playerView: ({ G, playerID }) => ({ ...G, hands: playerID === null ? {} : { [playerID]: G.hands[playerID] } }),
  turn: { minMoves: 1, maxMoves: 1 },
  events: { endGame: false, pass: false, setActivePlayers: false },
  moves: {
    lay: ({ ctx, G, playerID }, card: number) => {
      const hand = G.hands[playerID] ?? []
      if (!hand.includes(card)) return INVALID_MOVE
      hand.splice(hand.indexOf(card), 1)
      if (G.trick.push({ playerID, card }) < ctx.numPlayers) return
      const best = G.trick.reduce((one, other) => other.card > one.card ? other : one)
      G.tricks[best.playerID] = (G.tricks[best.playerID] ?? 0) + 1
      G.trick = []
    }
  },
  endIf: ({ G }) => {
    if (Object.values(G.hands).some((hand) => hand.length > 0)) return
    const most = Math.max(...Object.values(G.tricks))
    return { winners: Object.keys(G.tricks).filter((id) => G.tricks[id] === most) }
  },
  ai: { enumerate: (G, _ctx, playerID) => (G.hands[playerID] ?? []).map((card) => ({ move: "lay", args: [card] })) }
}
