/** An app that runs a node in its tab, and exposes the room to the test. */
import { host } from "hostless/client"
import { applyVariant } from "./variant.js"

const worker = () => new Worker("worker.js", { type: "module", name: location.search })

Object.assign(window, { joined: host({ game: applyVariant(location.search), name: "Ada", worker }) })
