/** Connects the page to the game. The client reconnects, changes node and resumes the seat by itself. */
import { showNetworkSliders } from "hostless/client"
import { useMatch, useReload, useRoom } from "hostless/react"
import { StrictMode, useEffect, useState } from "react"
import { createRoot } from "react-dom/client"
import game from "../game.ts"
import { Chat } from "./Chat.tsx"
import { Lobby, Welcome } from "./Lobby.tsx"
import { loading, Notices, queued, Status, updates, updating } from "./Notices.tsx"
import type { RoomProps } from "./props.ts"
import { Table } from "./Table.tsx"

const Room = ({ room }: RoomProps) => {
  const { stage } = useMatch(room)!
  useEffect(() => import.meta.env.DEV ? showNetworkSliders(room) : undefined, [room])
  return (
    <>
      <header>
        <h1>Sly Eights</h1>
        <Status room={room} />
        <Notices room={room} />
      </header>
      <main>{stage === "playing" ? <Table room={room} /> : <Lobby room={room} />}</main>
      <Chat room={room} />
    </>
  )
}

/** A player who arrives during a match, or at a full table, watches until there is a seat. */
const Connect = ({ name, resume }: { name: string; resume?: string }) => {
  const [progress, setProgress] = useState("Connecting…")
  const { error, room } = useRoom({
    game,
    name,
    resume,
    spectate: "if-full",
    roomList: false,
    onProgress: (download) => setProgress(loading(download)),
    onQueue: (queue) => setProgress(queued(queue)),
    onUpdating: () => setProgress(updating)
  })
  const reload = useReload({ error, room })
  if (reload !== null) return <p id="updated" className="sheet" role="status">{updates[reload]}</p>
  if (room !== null) return <Room room={room} />
  return (
    <p className="sheet" role="status">
      {error?.message ?? progress}
      {error && resume && <button onClick={() => location.reload()}>Play another game</button>}
    </p>
  )
}

const App = () => {
  const [name, setName] = useState(sessionStorage.getItem("name"))
  const [resume, setResume] = useState<string>()
  const enter = (given: string, match?: string) => {
    sessionStorage.setItem("name", given)
    setName(given)
    setResume(match)
  }
  return name === null ? <Welcome onEnter={enter} /> : <Connect name={name} resume={resume} />
}

createRoot(document.querySelector("#app")!).render(
  <StrictMode>
    <App />
  </StrictMode>
)
