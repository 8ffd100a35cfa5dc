import { connect, type MatchEnd } from "hostless/client"
import game from "./results-game.ts"

const room = await connect({ game })

const describe = ({ players, winners }: MatchEnd) => {
  const gone = players.find(({ exit }) => exit === "left")
  if (!winners.includes(room.seat!)) return winners.length === 0 ? "A draw" : "You lose"
  return gone ? `${gone.name} left, so you win` : "You win"
}

room.subscribe(({ result }) => document.title = result === null ? "" : describe(result))
