/** The overlay for each stage of a match: ready check, countdown, pause and result. */
import { useAtomValue } from "@effect-atom/atom-react"
import type { JSX, ReactNode } from "react"
import type { MatchPlayer, MatchShown } from "../play/MatchShown.ts"
import * as state from "../state.ts"
import { listed, words } from "../words/words.ts"
import { AddPlayers } from "./AddPlayers.tsx"
import { useController } from "./context.ts"
import { Face } from "./marks.tsx"

interface PlayerShown {
  readonly player: MatchPlayer
  readonly mark: string
  readonly hasWon: boolean
}

const Player = ({ hasWon, mark, player }: PlayerShown): JSX.Element => (
  <li className={`match-player${player.ready ? " match-ready" : ""}${player.away ? " match-away" : ""}`}>
    <Face color={player.color} asleep={player.away} />
    <span className="match-name">{player.name}</span>
    {hasWon && <span className="tag tag-own">{words.match.won}</span>}
    <span className="match-mark">{player.away ? words.match.away : player.ready ? mark : "…"}</span>
  </li>
)

const Players = ({ mark, match }: { readonly match: MatchShown; readonly mark: string }): JSX.Element => (
  <ul className="match-players">
    {match.players.map((player) => (
      <Player key={player.seat} player={player} mark={mark} hasWon={player.seat === match.winner?.seat} />
    ))}
    {Array.from({ length: match.missing }, (_, i) => (
      <li key={`missing-${i}`} className="match-player match-missing">
        <i className="match-gap" aria-hidden="true" />
        <span className="match-name">{words.match.waitingForPlayer}</span>
      </li>
    ))}
  </ul>
)

const Ready = ({ again, match }: { readonly match: MatchShown; readonly again: boolean }): JSX.Element | null => {
  const controller = useController()
  const isQueued = useAtomValue(state.presence).refusal !== null
  if (!match.seated) return <p className="match-note">{isQueued ? words.match.playsNext : words.match.watching}</p>
  const others = match.players.filter(({ away, own, ready }) => !own && !away && !ready)
  const waiting = match.missing > 0
    ? words.match.waitingForPlayers
    : `${words.match.waitingFor(listed(others.map(({ name }) => name)))}.`
  return (
    <>
      <button
        type="button"
        className={match.wants ? "secondary" : "primary"}
        aria-pressed={match.wants}
        onClick={() => controller.wantMatch(!match.wants)}
      >
        {match.wants ? words.match.notYet : again ? words.match.rematch : words.match.iAmReady}
      </button>
      {match.wants && (others.length > 0 || match.missing > 0) && <p className="match-note">{waiting}</p>}
    </>
  )
}

const Missing = ({ match }: { readonly match: MatchShown }): JSX.Element | null =>
  match.missing === 0 ? null : (
    <div className="acts">
      <AddPlayers />
    </div>
  )

const Card = ({ children, title }: { readonly title: string; readonly children: ReactNode }): JSX.Element => (
  <section className="match-card" role="status">
    <h2>{title}</h2>
    {children}
  </section>
)

const Count = ({ from, word }: { readonly from: number; readonly word: string }): JSX.Element => (
  <div className="match-count" role="timer" aria-label={words.match.countdown(word, from)}>
    <span>{word}</span>
    <b key={from}>{from}</b>
  </div>
)

const Panel = ({ match }: { readonly match: MatchShown }): JSX.Element | null => {
  switch (match.stage) {
    case "lobby":
      return (
        <Card title={match.missing > 0 ? words.match.waitingForOpponents : words.match.ready}>
          {match.absent.length > 0 && (
            <p className="match-absent" role="alert">{words.match.absent(listed(match.absent))}</p>
          )}
          <Players match={match} mark={words.match.isReady} />
          <Ready match={match} again={false} />
          <Missing match={match} />
        </Card>
      )
    case "starting":
      return (
        <Card title={words.match.asking}>
          <Players match={match} mark={words.match.isYes} />
        </Card>
      )
    case "countdown":
      return <Count from={match.secondsLeft ?? 0} word={words.match.getReady} />
    case "resuming":
      return <Count from={match.secondsLeft ?? 0} word={words.match.goingOn} />
    case "frozen":
      return (
        <Card title={words.match.waitingFor(listed(match.awaited))}>
          <p className="match-note">{words.match.frozen}</p>
        </Card>
      )
    case "over":
      return (
        <Card title={words.match.another}>
          <Players match={match} mark={words.match.isRematch} />
          <Ready match={match} again />
          <Missing match={match} />
        </Card>
      )
    case "playing":
      return null
  }
}

export const MatchPanel = (): JSX.Element | null => {
  const match = useAtomValue(state.match)
  const { stance } = useAtomValue(state.presence)
  if (match === null || stance === "lobby" || stance === "elsewhere") return null
  return (
    <div className={`match match-${match.stage}`}>
      <Panel match={match} />
    </div>
  )
}
