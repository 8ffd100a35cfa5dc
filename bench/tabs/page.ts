/** A player of Gather that draws nothing, keeps moving, and records each view. */
import { host } from "../../src/client/host.ts"
import { Gather } from "../../src/games/index.ts"
import type { Probe } from "./Hostless.ts"

const directions = [{ dx: 1, dy: 0 }, { dx: 0, dy: 1 }, { dx: -1, dy: 0 }, { dx: 0, dy: -1 }] as const

void host({ game: Gather }).then((room) => {
  const probe: Probe = { link: room.link, firstViewMs: performance.now(), hosts: false, players: 0, views: [] }
  room.onView(() => {
    const { epoch, host, node } = room.connection
    probe.hosts = host === node
    probe.players = room.players.filter(({ away }) => !away).length
    probe.views.push({ atMs: Date.now(), epoch })
  })
  // The view changes only while somebody moves.
  let turns = 0
  setInterval(() => room.setInput(directions[turns++ % directions.length]!), 250)
  Object.assign(window, { probe })
})
