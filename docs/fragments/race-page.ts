import { connect } from "hostless/client"
import game from "./race.ts"

declare const draw: (coin: number, points: unknown) => void

const room = await connect({
  game,
  track: ({ runners }) => Object.fromEntries(Object.entries(runners).map(([seat, { x }]) => [seat, [x, 0]]))
})
onkeydown = ({ key }) => room.setInput(key === "ArrowLeft" ? -1 : key === "ArrowRight" ? 1 : 0)
onkeyup = () => room.setInput(0)
room.onFrame(({ points, view }) => draw(view.coin, points))
