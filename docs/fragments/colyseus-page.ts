import { connect } from "hostless/client"
import game from "./colyseus-port.ts"

declare const draw: (runners: unknown) => void
declare const show: (text: string) => void

const room = await connect({ game }) // was client.joinOrCreate("sprint")
room.onView(({ runners }) => draw(runners)) // was room.onStateChange
room.onEvent(({ cheer }) => show(cheer)) // was room.onMessage("cheer", …)
room.setInput(true) // was room.send("run", true)
await room.moves.cheer("Go!") // was room.send("cheer", "Go!")
