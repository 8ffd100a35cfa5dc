import { Board } from "../examples/boardgame/Board.tsx"
import game from "../examples/boardgame/game.ts"
import { HighCard } from "../examples/boardgame/HighCard.ts"

import { Client } from "boardgame.io/react"
import { Hostless } from "hostless/boardgame"

const Match = Client({ game: HighCard, board: Board, multiplayer: Hostless({ game, name: "Ada" }) })

export const App = () => <Match matchID="friday" playerID="0" />
