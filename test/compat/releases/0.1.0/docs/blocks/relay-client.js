import { EventRelayClientTcp } from "hostless/layers"

const [host, port] = process.argv.slice(2)
const relay = EventRelayClientTcp.open({ host, port: Number(port), name: "Ada" })

let x = 0
const loop = setInterval(() => {
  relay.send({ from: "node", x: x++ }, "place")
  for (const event of relay.events()) {
    if (event._tag === "event") console.log("heard", JSON.stringify(event.event))
    if (event._tag === "disconnected") console.log("no relay:", event.detail)
  }
}, 16)

process.once("SIGTERM", () => {
  clearInterval(loop)
  relay.close()
})
