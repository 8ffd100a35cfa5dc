/** Connects the page to the game. The client reconnects, changes node and resumes the seat by itself. */
import type { ClientError } from "hostless/client"
import { useMatch, usePlayers, useReload, useRoom, useSeat, useView } from "hostless/react"
import { StrictMode, useEffect, useState } from "react"
import { createRoot } from "react-dom/client"
import game from "../game.ts"
import { type Entry, isInvited, savedEntry, saveEntry, startOver, token } from "./entry.ts"
import { Invite } from "./Invite.tsx"
import { Lobby } from "./Lobby.tsx"
import { explain, loading, Notices, queued, updates, updating } from "./Notices.tsx"
import type { RoomProps } from "./props.ts"
import { Turn } from "./Turn.tsx"
import { Logo, Welcome } from "./Welcome.tsx"

const Room = ({ isTv, room }: RoomProps & { isTv: boolean }) => {
  const { secondsLeft, stage } = useMatch(room)!
  const seat = useSeat(room)
  const view = useView(room)
  const isCrowd = usePlayers(room).length > 8
  const [error, setError] = useState<ClientError | null>(null)
  // Notices offers to take back a seat that has moved to another screen.
  useEffect(() => room.onError((failure) => setError(failure.reason === "token" ? null : failure)), [room])
  const leave = () => {
    room.leave()
    startOver()
  }
  if (error !== null && (seat === null || room.connection.status === "closed")) {
    return (
      <main className="welcome">
        <Logo />
        <p className="card" role="alert">{explain(error)}</p>
        <button className="primary" onClick={leave}>Back to the start</button>
      </main>
    )
  }
  const isOpen = stage === "lobby" || stage === "over"
  return (
    <div className={isTv ? "room tv" : "room phone"} data-stage={stage} data-crowd={isCrowd}>
      <header>
        <Logo />
        <button className="quiet" onClick={() => confirm("Leave this game?") && leave()}>Leave</button>
      </header>
      <Notices room={room} />
      {isTv && <Invite room={room} />}
      {isOpen ?
        <Lobby room={room} /> :
        stage === "playing" && view ?
        <Turn room={room} view={view} /> :
        (
          <main className="countdown">
            <h2>Get ready!</h2>
            {stage === "countdown" && <b key={secondsLeft}>{Math.max(1, secondsLeft ?? 1)}</b>}
          </main>
        )}
    </div>
  )
}

const Connect = ({ entry, onEnd }: { entry: Entry; onEnd: (problem: string) => void }) => {
  const [check, setCheck] = useState<{ pictures: string; words?: string } | null>(null)
  const isTv = entry.name === null
  const [progress, setProgress] = useState("Connecting…")
  const { error, room } = useRoom({
    game,
    name: entry.name ?? "TV",
    spectate: isTv,
    roomList: false,
    resume: entry.resume,
    code: entry.code,
    unlisted: entry.code === undefined && !entry.invited,
    onCheck: (pictures, words) => setCheck({ pictures, words }),
    onProgress: (download) => setProgress(loading(download)),
    onQueue: (queue) => setProgress(queued(queue)),
    onUpdating: () => setProgress(updating),
    token,
    key: import.meta.env.VITE_GAME_KEY
  })
  const reload = useReload({ error, room })
  useEffect(() => void (error && !error.isOutdated && onEnd(explain(error))), [error, onEnd])
  if (room !== null && reload === null) return <Room room={room} isTv={isTv} />
  return (
    <main className="welcome">
      <Logo />
      <div className="card" role="status">
        {reload !== null ? <p id="updated">{updates[reload]}</p> : check === null ? <p>{progress}</p> : (
          <>
            <p className="check" aria-hidden>{check.pictures}</p>
            <p>{check.words}</p>
            <p>If the TV shows the same three pictures, ask someone to let you in there.</p>
          </>
        )}
      </div>
      <button className="quiet" onClick={startOver}>Cancel</button>
    </main>
  )
}

const App = () => {
  const [entry, setEntry] = useState(savedEntry)
  const [failed, setFailed] = useState<{ entry: Entry; problem: string } | null>(null)
  const enter = (next: Entry | null) => {
    saveEntry(next)
    setEntry(next)
  }
  if (entry === null) {
    return <Welcome isInvited={isInvited} last={failed?.entry} problem={failed?.problem} onEnter={enter} />
  }
  const end = (problem: string) => {
    setFailed({ entry, problem })
    enter(null)
  }
  return <Connect entry={entry} onEnd={end} />
}

createRoot(document.querySelector("#app")!).render(
  <StrictMode>
    <App />
  </StrictMode>
)
