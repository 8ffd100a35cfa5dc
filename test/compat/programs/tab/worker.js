import { runNode } from "hostless/worker"
import { tally } from "../tally.js"

runNode(tally(self.name === "committed" ? "committed" : "tick"))
