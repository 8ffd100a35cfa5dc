import { useAtomValue } from "@effect-atom/atom-react"
import type { JSX } from "react"
import { isMuted } from "../play/Measures.ts"
import type { ScoreLine } from "../play/ScoreLines.ts"
import * as state from "../state.ts"
import { words } from "../words/words.ts"
import { AddPlayers } from "./AddPlayers.tsx"
import { Face } from "./marks.tsx"
import { ModeratorDialog } from "./ModeratorDialog.tsx"

const Score = ({ most, score }: { readonly score: number; readonly most: number | null }): JSX.Element =>
  most === null
    ? <span className="score-number">{score}</span>
    : (
      <span className="pips" role="img" aria-label={words.scores.points(score, most)}>
        {Array.from(
          { length: most },
          (_, index) => <i key={index} className={index < score ? "pip pip-full" : "pip"} />
        )}
      </span>
    )

const Line = ({ hasWinners, line, most, pauses }: {
  readonly line: ScoreLine
  readonly most: number | null
  /** Whether anyone has won a round or match yet, which adds a column for wins. */
  readonly hasWinners: boolean
  readonly pauses: boolean
}): JSX.Element => (
  <li className={`line${line.own ? " line-own" : ""}${line.away ? " line-away" : ""}`}>
    <Face color={line.color} asleep={line.away} />
    <span className="line-name">
      <span className="line-text">{line.name}</span>
      {line.own && <span className="tag tag-own">{words.scores.you}</span>}
      {line.hosts && <span className="tag" title={words.scores.hostsTitle}>{words.scores.hosts}</span>}
      {line.bot === true && <span className="tag">{words.scores.bot}</span>}
      {pauses && <span className="tag">{words.scores.pauses}</span>}
      {line.away && <span className="tag">{words.scores.away}</span>}
    </span>
    {line.score !== null && <Score score={line.score} most={most} />}
    {hasWinners && (
      <span className={line.gamesWon === 0 ? "line-won line-won-none" : "line-won"}>
        {line.gamesWon}
        <span className="only-heard">{words.scores.roundsWon(line.gamesWon)}</span>
      </span>
    )}
  </li>
)

export const Scoreboard = (): JSX.Element => {
  const lines = useAtomValue(state.scores)
  const goal = useAtomValue(state.goal)
  const moderation = useAtomValue(state.moderation)
  const match = useAtomValue(state.match)
  const most = useAtomValue(state.scoreMax)
  const players = useAtomValue(state.players)
  const isEmpty = useAtomValue(state.hasView) && players.length === 0
  const isDemo = useAtomValue(state.demoUrl) !== null
  // A count that only marks this match's winner would contradict the tally of all matches.
  const hasWinners = lines.some(({ gamesWon, seat }) => gamesWon > (seat === match?.winner?.seat ? 1 : 0))
  return (
    <section className="scores" aria-labelledby="scores-title">
      <div className="scores-head">
        <h2 id="scores-title">{words.scores.title}</h2>
        {hasWinners && <span aria-hidden="true">{words.scores.won}</span>}
      </div>
      {lines.length === 0
        ? isEmpty && <p className="quiet">{words.scores.nobody}</p>
        : (
          <ol>
            {lines.map((line) => (
              <Line
                key={line.seat}
                line={line}
                most={most}
                hasWinners={hasWinners}
                pauses={isMuted(moderation ?? undefined, line.seat)}
              />
            ))}
          </ol>
        )}
      <div className="acts">
        {match === null && <AddPlayers />}
        {!isDemo && <ModeratorDialog />}
      </div>
      {goal !== null && goal !== "" && <p className="goal">{goal}</p>}
    </section>
  )
}
