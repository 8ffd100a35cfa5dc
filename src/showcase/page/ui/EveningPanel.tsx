/** The tally of wins since this tab was opened. */
import { useAtomValue } from "@effect-atom/atom-react"
import type { JSX } from "react"
import { roundRect } from "../../diagram/roundRect.ts"
import { type Evening, hosts, tally } from "../play/Evening.ts"
import { displayFonts, sansFonts } from "../scenes/fonts.ts"
import * as state from "../state.ts"
import { theme } from "../theme.ts"
import { words } from "../words/words.ts"
import { Face } from "./marks.tsx"
import { openAtFirst } from "./NodesPanel.tsx"

const width = 1_080
const edge = 72
const rowHeight = 76
const playersMax = 8
const pip = 30

/** Truncates text with an ellipsis to fit `width`. */
const cut = (on: CanvasRenderingContext2D, text: string, width: number): string => {
  if (on.measureText(text).width <= width) return text
  let end = text.length
  while (end > 1 && on.measureText(`${text.slice(0, end)}…`).width > width) end--
  return `${text.slice(0, end)}…`
}

const box = (on: CanvasRenderingContext2D, color: string, x: number, y: number, side: number): void => {
  on.fillStyle = color
  on.beginPath()
  roundRect(on, x, y, side, side, side / 4)
  on.fill()
}

/**
 * Renders a session's results as an image: wins per player, the order of winners, and the hosts. `game` is the game's
 * display name.
 */
const paint = (evening: Evening, game: string, date: string): HTMLCanvasElement => {
  const players = tally(evening).slice(0, playersMax)
  const perLine = Math.floor((width - 2 * edge + 10) / (pip + 10))
  const lines = Math.ceil(evening.length / perLine)
  const canvas = document.createElement("canvas")
  canvas.width = width
  canvas.height = 2 * edge + 150 + players.length * rowHeight + 80 + lines * (pip + 10) + 60
  const on = canvas.getContext("2d")!
  const { field, gold, ink, quiet } = theme()
  on.fillStyle = field
  on.fillRect(0, 0, width, canvas.height)
  const write = (text: string, font: string, color: string, x: number, y: number, room = width - 2 * edge) => {
    on.font = font
    on.fillStyle = color
    on.fillText(cut(on, text, room), x, y)
  }
  let y = edge + 56
  write(words.evening.of(game), `700 76px ${displayFonts}`, ink, edge, y)
  y += 46
  write(date, `28px ${sansFonts}`, quiet, edge, y)
  y += 48
  for (const [place, { color, name, won }] of players.entries()) {
    if (place === 0) box(on, gold, edge - 7, y - 7, 66)
    box(on, color, edge, y, 52)
    write(name, `600 40px ${sansFonts}`, ink, edge + 76, y + 40, width - 2 * edge - 200)
    on.textAlign = "right"
    write(String(won), `700 52px ${displayFonts}`, ink, width - edge, y + 44)
    on.textAlign = "left"
    y += rowHeight
  }
  y += 40
  write(words.evening.order, `28px ${sansFonts}`, quiet, edge, y)
  y += 22
  for (const [i, { winner }] of evening.entries()) {
    box(on, winner.color, edge + (i % perLine) * (pip + 10), y + Math.floor(i / perLine) * (pip + 10), pip)
  }
  y += lines * (pip + 10) + 44
  write(words.evening.hostedBy(hosts(evening).join(" → ")), `28px ${sansFonts}`, quiet, edge, y)
  return canvas
}

/** Downloads the canvas as a PNG file. */
const keep = (canvas: HTMLCanvasElement, name: string): void =>
  canvas.toBlob((blob) => {
    const address = URL.createObjectURL(blob!)
    Object.assign(document.createElement("a"), { href: address, download: name }).click()
    setTimeout(() => URL.revokeObjectURL(address), 60_000)
  })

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
