import { connect } from "hostless/client"
import { Pong as game } from "hostless/games"

declare const auth: { currentToken(): Promise<string> }
declare const button: { hidden: boolean; onclick: () => unknown }

const room = await connect({ game, token: () => auth.currentToken(), keepSeat: true })

room.subscribe(() => {
  button.hidden = !room.connection.isSuperseded
})
button.onclick = () => room.playHere?.()
