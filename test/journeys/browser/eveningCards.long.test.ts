import { join } from "node:path"
import { soaked } from "../../setup/soak.ts"
import { complete } from "../process/commands.ts"
import { node, program } from "../process/nodes.ts"
import { evening, everyOrder } from "./evening.ts"
import { copyTemplate, say, sitDown } from "./templatePages.ts"

let lines = 0

// `cards.journey.test.ts` and `nextDay.long.test.ts` have the returns that lose nothing.
evening("cards", soaked([], everyOrder), {
  build: async (relay) => {
    const project = copyTemplate("cards")
    await complete(project, node, program, "build", "./game.ts", "--relay", relay)
    return join(project, "dist-web")
  },
  greet: sitDown,
  play: async (page) => {
    const line = `line ${++lines}.`
    await say(page, line)
    await page.getByText(line).waitFor()
    return async (other) => await other.getByText(line).count() === 1
  },
  notice: "#rollback"
})
