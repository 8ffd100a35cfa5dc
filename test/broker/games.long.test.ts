/** The combinations of game and broker that `games.test.ts` leaves out. */
import { byRaft, gather, pong, through } from "./gamesPlayed.ts"

through({ NATS: [byRaft, pong], RabbitMQ: [gather, byRaft, pong] })
