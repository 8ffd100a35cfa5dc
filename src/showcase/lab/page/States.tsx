/** Each node's role, timer and log at the selected moment. */
import type { CSSProperties, JSX } from "react"
import { colorOf, termColorOf } from "../../diagram/Palette.ts"
import { usePalette } from "../../diagram/useCanvas.ts"
import { type Card, cardsAt } from "../Cards.ts"
import { lanes } from "../Scenario.ts"
import type { WithPlayer } from "./Player.ts"
import "./states.css"

const Log = ({ cells, commit, isApart }: Card): JSX.Element => {
  const palette = usePalette()
  const entries = cells.filter(({ term }) => term).map(({ index, term }) => `${index} in ${term}`)
  return (
    <div className="log">
      <div className="cells" role="img" aria-label={`Entries: ${entries.join(", ")}`}>
        {cells.map(({ index, isCommitted, term }) =>
          term === undefined ? <span key={index}>{isApart && "···"}</span> : (
            <span
              key={index}
              className={isCommitted ? "committed" : "open"}
              style={{ "--term": term === 0 ? palette.field : termColorOf(palette, term) } as CSSProperties}
            >
              <b>{term || "·"}</b>
              {index < 10_000 ? index : `…${`${index}`.slice(-2)}`}
            </span>
          )
        )}
      </div>
      <span className="commit">{commit}</span>
    </div>
  )
}

export const States = ({ player }: WithPlayer): JSX.Element => {
  const { outlook, runs, side, tape } = player
  const palette = usePalette()
  const isRaft = runs[side]!.name === "raft"
  return (
    <section className="states" aria-label="The nodes' states">
      <header className="row">
        <h2>State{runs.length > 1 && `: ${runs[side]!.name}`}</h2>
        <span className="quiet">
          Cell: <b>{isRaft ? "term" : "epoch"}</b>, index. Dashed: {isRaft ? "uncommitted" : "not shown yet"}.
        </span>
      </header>
      <ul>
        {cardsAt(tape, outlook.nowMs, outlook.show.includes("input")).map((card) => (
          <li key={card.lane} className={card.isStill ? "still" : undefined}>
            <b className="name" style={{ color: colorOf(palette, card.lane) }}>{lanes[card.lane]}</b>
            <p>
              <b className={`role ${card.role}`}>{card.role}</b> {card.facts}
            </p>
            {card.cells.length > 0 && <Log {...card} />}
            {card.timer && (
              <p className="timer" style={{ "--share": `${100 * card.timer.share}%` } as CSSProperties}>
                {card.timer.text}
              </p>
            )}
            {card.progress && <p className="match">{card.progress}</p>}
          </li>
        ))}
      </ul>
    </section>
  )
}
