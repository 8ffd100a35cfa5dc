import { useMatch, useOptions, usePlayers, useResult, useSeat } from "hostless/react"
import { useState } from "react"
import { rules } from "../cards.ts"
import game from "../game.ts"
import { Card } from "./Card.tsx"
import { Players } from "./Players.tsx"
import type { RoomProps } from "./props.ts"
import { Replay } from "./Replay.tsx"
import { SavedMatches } from "./SavedMatches.tsx"

export const Welcome = ({ onEnter }: { onEnter: (name: string, resume?: string) => void }) => (
  <form
    className="sheet"
    action={(form) => onEnter(String(form.get("player")).trim())}
  >
    <div className="fan">
      <Card card="Q♠" />
      <Card />
      <Card card="8♥" />
    </div>
    <h1>Sly Eights</h1>
    <p>Crazy Eights for liars, with two to five players.</p>
    <SavedMatches onResume={({ id, name }) => onEnter(name ?? "", id)} />
    <input name="player" aria-label="Your name" placeholder="Your name" maxLength={16} pattern=".*\S.*" required />
    <button className="primary">Play</button>
  </form>
)

export const Lobby = ({ room }: RoomProps) => {
  const match = useMatch(room)!
  const players = usePlayers(room)
  const seat = useSeat(room)
  const result = useResult(room)
  const { pointsToWin } = useOptions(room)
  const [replay, watch] = useState<string>()
  if (replay !== undefined && replay === result?.replay) return <Replay id={replay} onClose={() => watch(undefined)} />
  const isOpen = match.stage === "lobby" || match.stage === "over"
  const winner = result?.players.find((player) => player.seat === result.winner)
  const title = winner ? `${winner.name} wins with ${winner.score} points` : "Waiting for players"
  return (
    <section className="sheet">
      <h2>{isOpen ? title : `Dealing in ${match.secondsLeft ?? 3}…`}</h2>
      <Players room={room} isOpen={isOpen} />
      {isOpen && seat !== null && (
        <div className="row">
          <button className="primary" onClick={() => room.setReady(!match.ready)}>
            {match.ready ? "Not ready" : "Ready"}
          </button>
          <button disabled={players.length >= game.seats.max} onClick={() => room.addBot("hard")}>Add a bot</button>
        </div>
      )}
      {result?.replay && <button onClick={() => watch(result.replay)}>Watch again</button>}
      <ul className="help">
        <li>
          Match the top card's suit or rank, or draw. A <b>2</b> makes the next player draw two, and a <b>queen</b>{" "}
          skips them.
        </li>
        <li>
          <b>Eights</b> are wild and go face down. So does any card that you pass off as one.
        </li>
        <li>
          The next player may <b>call</b>. A liar draws {rules.caughtDraws} cards, and a wrong caller{" "}
          {rules.wrongCallDraws}.
        </li>
        <li>Go out to score a point for each card in the largest hand left. {pointsToWin} points win.</li>
      </ul>
    </section>
  )
}
