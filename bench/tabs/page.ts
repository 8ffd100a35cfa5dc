/** A player that draws nothing, keeps moving, and records each tick. */
import { host } from "hostless/client"
import game from "./game.js"
import type { Probe } from "./Pace.ts"
import { rate } from "./rate.js"

let isLight = false

void host({ game, onStatus: (status) => isLight = Reflect.get(status, "role") === "light" }).then((room) => {
  const probe: Probe = {
    link: room.link,
    firstView: { afterMs: performance.now(), atMs: Date.now() },
    views: [],
    get role() {
      return isLight ? "light" : room.connection.host === room.connection.node ? "host" : "follower"
    },
    get players() {
      return room.players.filter(({ away }) => !away).length
    }
  }
  let shownTick = -1
  let turns = 0
  room.onView(({ tick }) => {
    if (tick !== shownTick) probe.views.push({ atMs: Date.now(), epoch: room.connection.epoch })
    shownTick = tick
  })
  if (rate > 0) setInterval(() => room.setInput(turns++ % 2 === 0 ? 1 : -1), 250)
  Object.assign(window, { probe })
})
