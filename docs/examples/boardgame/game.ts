import { fromBoardgameIO } from "hostless/boardgame"
import { HighCard } from "./HighCard.ts"

export default fromBoardgameIO(HighCard)
