// boardgame.io on PostgreSQL, with the game of `../stored/game.mjs`. It sends a move to the players before it has stored it.
import { createRequire } from "node:module"
import { pieces } from "./boardgamePieces.mjs"

const require = createRequire(import.meta.url)
const { PostgresStore } = require("bgio-postgres")
const { Server } = require("boardgame.io/server")

const db = new PostgresStore(process.argv[2], { logging: false })
// It logs its port, and the benchmark reads the first line.
const { log } = console
console.log = () => {}
const { appServer } = await Server({ games: [pieces], db, origins: false }).run(0)
log(`boardgame://127.0.0.1:${appServer.address().port}`)
