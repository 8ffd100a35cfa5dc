/** The tally of wins since this tab was opened. */
import { useAtomValue } from "@effect-atom/atom-react"
import type { JSX } from "react"
import { tally } from "../play/Evening.ts"
import { keep, paint } from "../play/EveningPicture.ts"
import * as state from "../state.ts"
import { words } from "../words/words.ts"
import { Face } from "./marks.tsx"
import { openAtFirst } from "./NodesPanel.tsx"

export const EveningPanel = (): JSX.Element | null => {
  const evening = useAtomValue(state.evening)
  const node = useAtomValue(state.node)
  if (evening.length === 0 || node === null) return null
  const game = node.game[0]!.toUpperCase() + node.game.slice(1)
  const save = (): void => {
    const date = new Date()
    keep(paint(evening, game, date.toLocaleDateString(words.locale, { dateStyle: "full" })), `${node.game}-evening.png`)
  }
  return (
    <details className="nodes" open={openAtFirst}>
      <summary>
        <h2>{words.evening.title}</h2>
        <span className="nodes-count">{words.evening.won(evening.length)}</span>
      </summary>
      <div className="nodes-body">
        <ol className="evening-players">
          {tally(evening).map(({ color, name, won }) => (
            <li key={name}>
              <Face color={color} />
              <span className="line-text">{name}</span>
              <b aria-label={words.evening.won(won)}>{won}</b>
            </li>
          ))}
        </ol>
        <button type="button" className="secondary" onClick={save}>{words.evening.keep}</button>
      </div>
    </details>
  )
}
