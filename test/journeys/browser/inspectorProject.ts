/** A game with markup wherever text can be, a deadline, a command and two bugs. */
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { copyTemplate } from "./templatePages.ts"

export const markup = `<img id=x src=x onerror="document.title='run'">`

/** Short enough for a player's name. */
export const markupName = "<i id=x>Al</i>"

const game = `
import { Schema } from "effect"
import { define, refuse, setDeadline } from "hostless/games"

const markup = ${JSON.stringify(markup)}
const say = (state, text) => ({ ...state, chat: [...state.chat, text] })

export default define({
  name: "notes",
  version: 1,
  tickRate: 2,
  ordering: "tick",
  seats: { min: 1, max: 4 },
  State: Schema.Struct({
    chat: Schema.Array(Schema.String),
    notes: Schema.Record({ key: Schema.String, value: Schema.String }),
    things: Schema.Array(Schema.Struct({ id: Schema.Int, x: Schema.Int }))
  }),
  Input: Schema.Null,
  Action: Schema.Union(
    Schema.TaggedStruct("chat", { text: Schema.String }),
    Schema.TaggedStruct("grow", { length: Schema.Int }),
    Schema.TaggedStruct("refuse", {}),
    Schema.TaggedStruct("fail", {})
  ),
  Command: Schema.Struct({ text: Schema.String }),
  initial: () => ({ chat: [], notes: { [markup]: markup }, things: [] }),
  join: (state) => setDeadline(state, 3_600_000),
  leave: (state) => state,
  step: (state) => {
    if (state.chat.includes("jam")) throw new Error("Jammed " + markup)
    return state.things.length === 0 ? state : { ...state, things: state.things.map(({ id, x }) => ({ id, x: x + 1 })) }
  },
  onAction: (state, action) => {
    if (action._tag === "fail") throw new Error(markup)
    if (action._tag === "refuse") return refuse(markup)
    if (action._tag === "grow") return { ...state, things: Array.from(action, (_, id) => ({ id, x: 0 })) }
    return say(state, action.text ?? "mended")
  },
  onDeadline: (state) => say(state, "time is up"),
  onCommand: (state, { text }) => say(state, text),
  view: ({ chat }) => ({ chat }),
  outcome: () => ({ standings: [], winner: null, over: false }),
  bot: { start: null, think: () => ({ input: null, memory: null }) }
})`

const app = `
import { connect } from "hostless/client"
import game from "./game.ts"

const room = await connect({ game, name: ${JSON.stringify(markupName)} })
room.onFrame(({ view }) => document.querySelector("p").textContent = view.chat.join())
document.querySelector("button").onclick = () => room.send({ _tag: "fail" }).catch(() => {})`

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
