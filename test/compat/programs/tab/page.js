/** An app that runs a node in its tab, and exposes the room to the test. `?committed` selects that ordering. */
import { host } from "hostless/client"
import { tally } from "../tally.js"

const ordering = location.search === "?committed" ? "committed" : "tick"
const worker = () => new Worker("worker.js", { type: "module", name: ordering })

Object.assign(window, { joined: host({ game: tally(ordering), name: "Ada", worker }) })
