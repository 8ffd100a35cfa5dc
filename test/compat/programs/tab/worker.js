import { runNode } from "hostless/worker"
import { gameOf } from "./game.js"

runNode(gameOf(self.name))
