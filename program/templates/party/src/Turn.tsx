/** A match that is under way, on the TV and on the phones. */
import { useConnection, useMoves, useOptions, usePrivateView, useSeat, useSecondsLeft } from "hostless/react"
import { type FormEvent, useState } from "react"
import { rules } from "../settings.ts"
import { Easel, Paper } from "./Paper.tsx"
import { Avatar, Scores } from "./Players.tsx"
import type { MatchProps, RoomProps } from "./props.ts"

const Guess = ({ room }: RoomProps) => {
  const { error, moves } = useMoves(room)
  const [text, setText] = useState("")
  const submit = (event: FormEvent) => {
    event.preventDefault()
    if (text.trim() !== "") void moves.guess(text.trim())
    setText("")
  }
  return (
    <form className="guess" onSubmit={submit}>
      <input
        aria-label="Your guess"
        placeholder="What is it?"
        value={text}
        onChange={({ target }) => setText(target.value)}
        maxLength={rules.guessLength}
        autoCapitalize="none"
        autoComplete="off"
        enterKeyHint="send"
      />
      <button className="primary">Guess</button>
      {error && <p className="problem" role="alert">{error.message}</p>}
    </form>
  )
}

const Choosing = ({ room, view: { drawer, players } }: MatchProps) => {
  const choices = usePrivateView(room)?.choices ?? []
  const { moves } = useMoves(room)
  const player = drawer === null ? undefined : players[drawer]
  return (
    <div className="paper choosing">
      {player && <Avatar avatar={player.avatar} />}
      {player && <h2>{choices.length > 0 ? "Your turn! Pick a word" : `${player.name} is picking a word…`}</h2>}
      {choices.map((word, index) => (
        <button
          key={word}
          className="primary"
          onClick={() => moves.choose(index)}
        >
          {word}
        </button>
      ))}
    </div>
  )
}

export const Turn = ({ room, view }: MatchProps) => {
  const { clue, drawer, guesses, phase, players, round, strokes } = view
  const { rounds } = useOptions(room)
  const seconds = useSecondsLeft(room) ?? 0
  const isUncertain = useConnection(room).status !== "connected"
  const word = usePrivateView(room)?.word
  const seat = useSeat(room)
  const isDrawing = phase === "drawing"
  const own = seat === null || seat === drawer ? undefined : players[seat]
  const doing = word ? "Draw this" : `${players[drawer ?? 0]?.name} is drawing`
  return (
    <main className="turn" data-phase={phase}>
      <div className="prompt">
        <div>
          <small>Round {round} of {rounds}{isDrawing ? ` · ${doing}` : phase === "reveal" && " · The word was"}</small>
          <h2 className={isDrawing && !word ? "word clue" : "word"}>{word || clue}</h2>
        </div>
        <b
          className="timer"
          role="timer"
          data-urgent={isDrawing && seconds <= 10}
          style={{ "--left": phase === "waiting" ? 0 : seconds / rules.seconds[phase] }}
        >
          {seconds}
          {isUncertain && "?"}
        </b>
      </div>
      <div className="board">
        {isDrawing && word
          ? <Easel room={room} view={view} />
          : clue === ""
          ? <Choosing room={room} view={view} />
          : <Paper strokes={strokes} />}
        {own && own.gained > 0 && <p className="cheer">You got it! +{own.gained}</p>}
        {own?.gained === 0 && isDrawing && <Guess room={room} />}
      </div>
      <ul className="guesses" aria-label="Guesses" aria-live="polite">
        {[...guesses].reverse().map(({ id, name, text }) => (
          <li key={id} data-done={text === null}>
            <b>{name}</b> {text ?? "got it!"}
          </li>
        ))}
      </ul>
      <Scores room={room} view={view} />
    </main>
  )
}
