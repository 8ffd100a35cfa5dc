/** A game through a real broker. `games.long.test.ts` has the rest. */
import { gather, through } from "./gamesPlayed.ts"

through({ NATS: [gather] })
