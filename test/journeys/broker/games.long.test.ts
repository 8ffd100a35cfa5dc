/** With `games.ci.test.ts`, each broker and each kind of cluster goes through an outage. */
import { byRaft, gather, pong, through } from "./gamesPlayed.ts"

through({ NATS: [byRaft, pong], RabbitMQ: [gather] })
