import type { GameRoom } from "hostless/client"
import { useConnection, useMoves, useRoom, useSeat, useView } from "hostless/react"
import { StrictMode } from "react"
import { createRoot } from "react-dom/client"
import game from "./game.ts"

const Table = ({ room }: { readonly room: GameRoom<typeof game> }) => {
  const seat = useSeat(room)
  const total = useView(room, (totals) => totals[seat ?? 0])
  const { node, status } = useConnection(room)
  const { error, moves } = useMoves(room)
  return (
    <>
      <p>seat {seat} has {total}.</p>
      <p>{status} to {node}</p>
      <p>{error?.message}</p>
      <button onClick={() => moves.add(1)}>add</button>
      <button onClick={() => moves.add(-1)}>take</button>
    </>
  )
}

const App = () => {
  const { error, room } = useRoom({ game, url: new URLSearchParams(location.search).get("url") ?? undefined })
  return room === null ? <p>{error && `failed: ${error.reason}`}</p> : <Table room={room} />
}

createRoot(document.querySelector("main")!).render(
  <StrictMode>
    <App />
  </StrictMode>
)
