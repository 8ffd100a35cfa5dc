/** A player that draws nothing, keeps moving, and records each tick. */
import { host } from "../../src/client/host.ts"
import game from "./game.js"
import type { Probe } from "./Hostless.ts"

void host({ game }).then((room) => {
  const probe: Probe = { link: room.link, firstViewMs: performance.now(), hosts: false, players: 0, views: [] }
  let shownTick = -1
  room.onView(({ tick }) => {
    if (tick === shownTick) return
    shownTick = tick
    const { epoch, host, node } = room.connection
    probe.hosts = host === node
    probe.players = room.players.filter(({ away }) => !away).length
    probe.views.push({ atMs: Date.now(), epoch })
  })
  let turns = 0
  setInterval(() => room.setInput(turns++ % 2 === 0 ? 1 : -1), 250)
  Object.assign(window, { probe })
})
