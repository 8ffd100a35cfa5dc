import { connect } from "hostless/client"
import game from "./game.ts"

const room = await connect({
  game,
  trackPrivate: ({ me, others }) => Object.fromEntries([me, ...others].map(({ seat, x, y }) => [seat, [x, y]]))
})

const held = new Set<string>()
const axis = (less: string, more: string) => held.has(less) ? -1 : held.has(more) ? 1 : 0
const steer = () => room.setInput({ dx: axis("ArrowLeft", "ArrowRight"), dy: axis("ArrowUp", "ArrowDown") })
onkeydown = onkeyup = ({ key, type }) => {
  if (type === "keydown") held.add(key)
  else held.delete(key)
  steer()
}
steer()

const context = document.querySelector("canvas")!.getContext("2d")!
room.onFrame(({ points, privateView, view }) => {
  if (!privateView) return
  const { berries, me, others } = privateView
  const camera = points[me.seat]!
  const disc = ([x, y]: ReadonlyArray<number>, radius: number, color: string) => {
    context.fillStyle = color
    context.beginPath()
    context.arc(240 + x! - camera[0]!, 240 + y! - camera[1]!, radius, 0, 2 * Math.PI)
    context.fill()
  }
  context.clearRect(0, 0, 480, 480)
  for (const { x, y } of berries) disc([x, y], 5, "crimson")
  for (const { seat } of others) disc(points[seat]!, 20, "slategrey")
  disc(camera, 20, "royalblue")
  context.fillText(`Your berries: ${me.score}. Best: ${view.best}.`, 10, 20)
})
