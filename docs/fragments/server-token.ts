import { connect } from "hostless/client"
import game from "./readme-game.ts"

declare const auth: { currentToken(): Promise<string> }

const room = await connect({ game, token: () => auth.currentToken() })
room.close()
