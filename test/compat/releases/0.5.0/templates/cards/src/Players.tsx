/** The list of players. The player who started the game can remove a player, and lock the room against new ones. */
import { useModeration, usePlayers } from "hostless/react"
import { useState } from "react"
import type { RoomProps } from "./props.ts"

export const Players = ({ isOpen, room }: RoomProps & { isOpen: boolean }) => {
  const { isLocked, isModerator } = useModeration(room)
  const [problem, setProblem] = useState<string | null>(null)
  const moderate = (done: Promise<void>) => done.then(() => setProblem(null), (error) => setProblem(error.message))
  return (
    <>
      <ul className="roster">
        {usePlayers(room).map(({ away, color, name, ready, seat, self }) => (
          <li key={seat} style={{ "--color": color }}>
            {name}
            <small>{away ? "away" : ready || !isOpen ? "✓ ready" : "not ready"}</small>
            {isModerator && !self && (
              <button aria-label={`Remove ${name}`} onClick={() => moderate(room.remove(seat))}>Remove</button>
            )}
          </li>
        ))}
      </ul>
      {isModerator && (
        <button onClick={() => moderate(room.lock(!isLocked))}>{isLocked ? "Unlock" : "Lock"} the room</button>
      )}
      {problem && <p role="alert">{problem}</p>}
    </>
  )
}
