import { connect } from "hostless/client"
import game from "./field.ts"

declare const draw: (points: unknown) => void

const room = await connect({
  game,
  track: (view) => Object.fromEntries(Object.entries(view).map(([seat, { x }]) => [seat, [x, 0]]))
})
room.onFrame(({ points }) => draw(points))
