/** A lobby that lists the open tables, and hands the chosen one to boardgame.io's client. */
import { Client } from "boardgame.io/react"
import { Hostless } from "hostless/boardgame"
import { connect, type GameRoom } from "hostless/client"
import { usePrivateView, useRooms } from "hostless/react"
import { useState } from "react"
import { createRoot } from "react-dom/client"
import { Board } from "./Board.tsx"
import game from "./game.ts"
import { HighCard } from "./HighCard.ts"

type Room = GameRoom<typeof game>

const sitDown = async (room: Room, table: string, name: string, numPlayers: number) => {
  await room.join({ room: table, name })
  await room.moves.create({ numPlayers })
  await room.moves.claim({})
}

const Lobby = ({ room }: { room: Room }) => {
  const [problem, setProblem] = useState("")
  const tables = useRooms(room).filter(({ players }) => players > 0)
  const submit = (form: FormData) =>
    sitDown(room, String(form.get("table")), String(form.get("name")), Number(form.get("players"))).catch((error) => {
      setProblem(error.message)
      if (room.seat !== null) return room.watch()
    })
  return (
    <form action={submit}>
      <label>
        Your name <input name="name" required />
      </label>
      <label>
        Table <input name="table" defaultValue={room.id} required />
      </label>
      <label>
        Players, if it is new <input name="players" type="number" min={2} max={4} defaultValue={2} />
      </label>
      <button>Sit down</button>
      <p role="alert">{problem}</p>
      <ul className="tables">{tables.map(({ id, players }) => <li key={id}>{id}: {players} seated</li>)}</ul>
    </form>
  )
}

const App = ({ room }: { room: Room }) => {
  const playerID = usePrivateView(room)?.playerID
  const [Match] = useState(() =>
    Client({ game: HighCard, board: Board, debug: false, multiplayer: Hostless({ room }) })
  )
  if (playerID === undefined) return <Lobby room={room} />
  return (
    <>
      <Match playerID={playerID} />
      <button onClick={() => room.addBot()}>Add a bot</button> <button onClick={() => room.watch()}>Leave</button>
    </>
  )
}

const root = createRoot(document.body.appendChild(document.createElement("div")))
connect({ game, autoJoin: false }).then(
  (room) => root.render(<App room={room} />),
  (error) => root.render(error.message)
)
