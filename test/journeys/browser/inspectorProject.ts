/** A game with markup wherever text can be, a deadline, a command and two bugs. */
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { copyTemplate } from "./templatePages.ts"

export const markup = `<img id=x src=x onerror="document.title='run'">`

/** Short enough for a player's name. */
export const markupName = "<i id=x>Al</i>"

const game = `
import { Schema } from "effect"
import { game, move } from "hostless/games"

const markup = ${JSON.stringify(markup)}
const Text = Schema.Struct({ text: Schema.String })

export default game({
  name: "notes",
  version: 1,
  tickRate: 2,
  players: { max: 4 },
  State: Schema.Struct({
    chat: Schema.Array(Schema.String),
    notes: Schema.Record({ key: Schema.String, value: Schema.String }),
    things: Schema.Array(Schema.Struct({ id: Schema.Int, x: Schema.Int }))
  }),
  Command: Text,
  setup: () => ({ chat: [], notes: { [markup]: markup }, things: [] }),
  join: (_, ctx) => ctx.after(3_600_000, "end"),
  step: (state) => {
    if (state.chat.includes("jam")) throw new Error("Jammed " + markup)
    for (const thing of state.things) thing.x++
  },
  moves: {
    chat: move(Text, (state, { text }) => state.chat.push(text)),
    grow: move(Schema.Struct({ length: Schema.Int }), (state, size) => {
      state.things = Array.from(size, (_, id) => ({ id, x: 0 }))
    }),
    refuse: (_, ctx) => ctx.refuse(markup),
    fail: (state) => {
      throw new Error(markup)
      state.chat.push("mended")
    }
  },
  timers: { end: (state) => state.chat.push("time is up") },
  onCommand: (state, { text }) => state.chat.push(text),
  view: ({ chat }) => ({ chat }),
  bot: () => null
})`

const app = `
import { connect } from "hostless/client"
import game from "./game.ts"

const room = await connect({ game, name: ${JSON.stringify(markupName)} })
room.onFrame(({ view }) => document.querySelector("p").textContent = view.chat.join())
document.querySelector("button").onclick = () => room.moves.fail().catch(() => {})`

/** Returns the project's directory. */
export const notesProject = (): string => {
  const project = copyTemplate("duel")
  const files = {
    "game.ts": game,
    "app.js": app,
    "server.js": `export default { onAuth: ({ token }) => ({ id: token }) }`,
    "index.html": `<!doctype html><button>Fail</button><p></p><script type="module" src="/app.js"></script>`
  }
  for (const [name, text] of Object.entries(files)) writeFileSync(join(project, name), text)
  return project
}
