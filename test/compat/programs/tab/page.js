/** An app that runs a node in its tab, and exposes the room to the test. The query selects the variant of the game. */
import { host } from "hostless/client"
import { gameOf } from "./game.js"

const worker = () => new Worker("worker.js", { type: "module", name: location.search })

Object.assign(window, { joined: host({ game: gameOf(location.search), name: "Ada", worker }) })
