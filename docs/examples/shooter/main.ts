import { connect } from "hostless/client"
import game, { field, pointsOf, radius } from "./game.ts"

const canvas = document.body.appendChild(Object.assign(document.createElement("canvas"), field))
const context = canvas.getContext("2d")!

const room = await connect({ game, track: pointsOf })
onkeydown = ({ key }) => room.setInput(key === "ArrowLeft" ? -1 : key === "ArrowRight" ? 1 : 0)
onkeyup = () => room.setInput(0)
canvas.onpointerdown = ({ offsetX, offsetY }) => room.moves.fire([offsetX, offsetY]).catch(console.error)

room.onFrame(({ players, points, view }) => {
  context.clearRect(0, 0, field.width, field.height)
  for (const { color, name, seat } of players) {
    const [x, y] = points[seat] ?? []
    if (x === undefined || y === undefined) continue
    context.fillStyle = color
    context.beginPath()
    context.arc(x, y, radius, 0, 2 * Math.PI)
    context.fill()
    context.fillText(`${name}: ${view[seat]?.hits ?? 0}`, x - radius, y - radius - 4)
  }
})
