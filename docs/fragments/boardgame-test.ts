import { testRoom } from "hostless/testkit"
import game from "../examples/boardgame/game.ts"

const room = testRoom(game, { players: ["Ada"] })
room.moves(1).create({ numPlayers: 2 })
room.moves(1).claim({ playerID: "0" })
const { _stateID, G } = JSON.parse(room.privateView(1)!.state)
room.moves(1).play({ type: "MAKE_MOVE", name: "lay", args: [G.hands[0][0]], stateID: _stateID })
