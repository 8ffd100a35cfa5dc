import type { Player as Seated } from "hostless/client"
import {
  useConnection,
  useMoves,
  useOptions,
  usePlayers,
  usePrivateView,
  useSecondsLeft,
  useTurn,
  useView
} from "hostless/react"
import { useState } from "react"
import { follows, isEight, rules, suitOf, suits } from "../cards.ts"
import type { PrivateView, View } from "../schemas.ts"
import { Card } from "./Card.tsx"
import type { RoomProps } from "./props.ts"

const Player = ({ player, room, view }: RoomProps & { player: Seated; view: View }) => {
  const { away, color, name, seat, self } = player
  const { pointsToWin } = useOptions(room)
  const seconds = useSecondsLeft(room) ?? 0
  const hasTurn = useTurn(room)?.seats?.includes(seat)
  return (
    <li
      className={`player ${self ? "self" : ""} ${hasTurn ? "turn" : ""}`}
      data-seat={seat}
      style={{ "--color": color }}
    >
      <b>{name}{away && " (away)"}</b>
      <span className="backs">
        {Array.from({ length: Math.min(view.handSizes[seat], 8) }, (_, n) => <i key={n} />)} {view.handSizes[seat]}
      </span>
      <small>
        <span className="points">{view.points[seat]}</span> of {pointsToWin} points
      </small>
      <progress aria-label="Time left" max={rules.turnSeconds} value={hasTurn ? seconds : 0} />
    </li>
  )
}

/** Your cards and moves. A card shows at once. If the rules refuse it, it comes back, and `error` has the reason. */
const Hand = ({ hand, room, view }: RoomProps & PrivateView & { view: View }) => {
  const { error, moves, pending } = useMoves(room)
  const turnSeconds = useSecondsLeft(room) ?? 0
  const doubt = useConnection(room).status === "connected" ? "" : "?"
  const pauseSeconds = useSecondsLeft(room, "nextHand") ?? 0
  const turn = useTurn(room)
  const current = usePlayers(room).find(({ seat }) => turn?.seats?.includes(seat))
  const [chosen, choose] = useState<string | null>(null)
  const isMyTurn = turn?.mine === true
  // A refusal can arrive after the turn has passed. It is shown until the next one begins.
  const [[wasMyTurn, stale], setTurn] = useState([isMyTurn, error] as const)
  if (isMyTurn !== wasMyTurn) {
    setTurn([isMyTurn, isMyTurn ? error : stale])
    choose(null)
  }
  const canMove = isMyTurn && !pending
  const play = (card: string) => {
    choose(null)
    void moves.play(card)
  }
  const claim = (card: string, suit: string) => {
    choose(null)
    void moves.claim({ card, suit })
  }
  const isClaiming = isMyTurn && chosen !== null && hand.includes(chosen)
  const prompt = isClaiming
    ? `${isEight(chosen) ? "Play your eight" : `Pass off ${chosen} as an eight`} and ask for`
    : `Your turn (${turnSeconds} s${doubt})${hand.length > 1 ? ". Grey cards are bluffs." : ""}`
  const waiting = current ? `Waiting for ${current.name}…` : `Next hand in ${pauseSeconds}…`
  return (
    <>
      <p className="prompt">{isMyTurn ? prompt : waiting}</p>
      <div className="row">
        {isClaiming
          ? suits.map((suit) => (
            <button
              key={suit}
              className="suit"
              data-suit={suit}
              onClick={() => claim(chosen, suit)}
            >
              {suit}
            </button>
          ))
          : <button disabled={!canMove} onClick={() => moves.draw()}>Draw a card</button>}
        {isMyTurn && !isClaiming && view.suspect !== null && (
          <button
            className="primary"
            disabled={!canMove}
            onClick={() => moves.call()}
          >
            Call the bluff
          </button>
        )}
      </div>
      <p className="error" role="alert">{error !== stale && error?.message}</p>
      <div className="hand" role="group" aria-label="Your hand">
        {hand.map((card) => (
          <span key={card}>
            <Card
              card={card}
              className={isMyTurn && (follows(card, view.top) || isEight(card)) ? "fits" : ""}
              aria-pressed={isClaiming && card === chosen}
              disabled={!canMove}
              onClick={() => follows(card, view.top) ? play(card) : choose(card === chosen ? null : card)}
            />
          </span>
        ))}
      </div>
    </>
  )
}

export const Table = ({ room }: RoomProps) => {
  const view = useView(room)
  const own = usePrivateView(room)
  const seated = usePlayers(room)
  if (view === null) return null
  const players = seated.filter(({ seat }) => seat in view.handSizes)
  return (
    <section className="table">
      <ul className="players">
        {players.map((player) => <Player key={player.seat} room={room} player={player} view={view} />)}
      </ul>
      <div className="piles">
        <Card className="deck" />
        {view.faceDown
          ? (
            <Card key={view.top} className="top">
              <em data-suit={suitOf(view.top)}>{view.top}?</em>
            </Card>
          )
          : <Card key={`${view.top} up`} className="top" card={view.top} />}
      </div>
      <div className="moves" role="log">
        {view.log.slice(-3).map(({ id, name, text }) => (
          <p key={id}>
            <b>{name}</b> {text}
          </p>
        ))}
      </div>
      {own === null
        ? <p className="prompt watching">You are watching, and can join the next match.</p>
        : <Hand room={room} view={view} hand={own.hand} />}
    </section>
  )
}
