import type { AnyGame } from "hostless/games"

declare const game: AnyGame
declare const show: (message: string) => void

import { host } from "hostless/client"

// Joins the game in the page's URL, or starts a new one.
const room = await host({ game, name: "Ada", onStatus: ({ stage }) => show(stage) })
show(`Invite your friends: ${room.link}`)

const own = await host({
  game,
  worker: () => new Worker(new URL("./node.js", import.meta.url), { type: "module" }),
  relays: ["wss://relay.example"]
})
own.close()
