import type { ContextGame } from "hostless/games"

declare const game: ContextGame<
  ContextGame["~types"],
  { aim: number },
  { ball: { x: number; y: number } },
  { move: "serve" }
>
declare const draw: (view: unknown, points: unknown) => void
declare const show: (message: string) => void

import { connect } from "hostless/client"

const room = await connect({ game, name: "Ada", track: (view) => ({ ball: [view.ball.x, view.ball.y] }) })

room.onFrame(({ points, view }) => draw(view, points))
addEventListener("pointermove", ({ clientX }) => room.setInput({ aim: clientX }))
await room.moves.serve().catch((error) => show(error.message))
