/** A match that is under way, on the TV and on the phones. */
import { useAction, usePrivateView, useSeat, useView } from "hostless/react"
import { type FormEvent, useState } from "react"
import { rules } from "../settings.ts"
import { Easel, Paper } from "./Paper.tsx"
import { Avatar, Scores } from "./Players.tsx"
import type { RoomProps } from "./props.ts"

const Guess = ({ room }: RoomProps) => {
  const { error, send } = useAction(room)
  const [text, setText] = useState("")
  const submit = (event: FormEvent) => {
    event.preventDefault()
    if (text.trim() !== "") void send({ _tag: "guess", text: text.trim() })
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

const Choosing = ({ room }: RoomProps) => {
  const { drawer, players } = useView(room)
  const choices = usePrivateView(room)?.choices ?? []
  const { send } = useAction(room)
  const player = drawer === null ? undefined : players[drawer]
  return (
    <div className="paper choosing">
      {player && <Avatar avatar={player.avatar} />}
      {player && <h2>{choices.length > 0 ? "Your turn! Pick a word" : `${player.name} is picking a word…`}</h2>}
      {choices.map((word, index) => (
        <button
          key={word}
          className="primary"
          onClick={() => send({ _tag: "choose", index })}
        >
          {word}
        </button>
      ))}
    </div>
  )
}

export const Turn = ({ room }: RoomProps) => {
  const { clue, drawer, guesses, phase, players, round, rounds, seconds } = useView(room)
  const word = usePrivateView(room)?.word
  const seat = useSeat(room)
  const isDrawing = phase === "drawing"
  const own = seat === null || seat === drawer ? undefined : players[seat]
  const doing = word ? "Draw this" : `${players[drawer ?? 0]?.name} is drawing`
  const total = { choosing: rules.chooseSeconds, drawing: rules.drawSeconds }[phase as string] ?? rules.revealSeconds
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
          style={{ "--left": seconds / total }}
        >
          {seconds}
        </b>
      </div>
      <div className="board">
        {isDrawing && word ? <Easel room={room} /> : clue === "" ? <Choosing room={room} /> : <Paper room={room} />}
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
      <Scores room={room} />
    </main>
  )
}
