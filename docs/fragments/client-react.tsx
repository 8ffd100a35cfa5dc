import game from "../examples/first-game/game.ts"

import type { GameRoom } from "hostless/client"
import { useMoves, useRoom, useTurn } from "hostless/react"

const Table = ({ room }: { room: GameRoom<typeof game> }) => {
  const isMyTurn = useTurn(room)?.mine
  const { error, moves } = useMoves(room)
  return <button disabled={!isMyTurn} onClick={() => moves.roll(2)}>{error?.message ?? "Roll"}</button>
}

export const App = () => {
  const { error, room } = useRoom({ game })
  return room === null ? <p>{error?.message ?? "Connecting…"}</p> : <Table room={room} />
}
