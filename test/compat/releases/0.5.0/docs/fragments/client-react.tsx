import type { AnyGame } from "hostless/games"

declare const game: AnyGame

import type { Room } from "hostless/client"
import { useAction, useRoom, useSeat, useView } from "hostless/react"

const Table = ({ room }: { room: Room<typeof game> }) => {
  const isMyTurn = useView(room, (view) => view.turn) === useSeat(room)
  const { error, send } = useAction(room)
  return <button disabled={!isMyTurn} onClick={() => send({ _tag: "draw" })}>{error?.message ?? "Draw"}</button>
}

export const App = () => {
  const { error, room } = useRoom({ game })
  return room === null ? <p>{error?.message ?? "Connecting…"}</p> : <Table room={room} />
}
