/** A small project with accounts. Its rule `step` fails once a player has picked 0. */
import { join } from "node:path"
import { projectWith } from "../process/gameFile.ts"
import { eventually, type Launcher, node, Run } from "../process/nodes.ts"

export const [bug, fix] = ["prizes[pick - 1]!.points", "(prizes[pick - 1]?.points ?? 0)"]

export const game = `import { Schema } from "effect"
import { game, move } from "hostless/games"

const prizes: ReadonlyArray<{ points: number }> = [{ points: 10 }, { points: 20 }]

export default game({
  name: "prizes", version: 1, tickRate: 5, players: { max: 4 },
  State: Schema.Struct({ total: Schema.Int, picks: Schema.Array(Schema.Int), ids: Schema.Array(Schema.String) }),
  View: Schema.Struct({ total: Schema.Int }),
  PrivateView: Schema.NullOr(Schema.String),
  setup: () => ({ total: 0, picks: [], ids: [] }),
  join: (state, ctx) => state.ids.push(ctx.account(ctx.seat)!.id),
  moves: { pick: move(Schema.Int, (state, pick) => state.picks.push(pick)) },
  step: (state) => {
    const pick = state.picks.shift()
    if (pick !== undefined) state.total += ${bug}
  },
  view: ({ total }) => ({ total }),
  privateView: ({ ids }, seat) => ids[seat - 1] ?? null
})
`

const server = `import { defineServer, refuse } from "hostless/server"
export default defineServer({ onAuth: ({ token }) => /^[a-z]+$/.test(token ?? "") ? { id: token } : refuse("Sign in.") })
`

const main = `import { connect, host } from "hostless/client"
import game from "./game.ts"
const query = new URLSearchParams(location.search)
const token = query.get("user")
localStorage.visits = Number(localStorage.getItem("visits")) + 1
const enter = query.has("tabs") ? host : connect
enter({ game, token, name: token ?? undefined, room: "table", timeoutMs: 60_000 }).then((room) => {
  window.room = room
  for (const button of document.querySelectorAll("button")) button.onclick = () => room.moves.pick(Number(button.value))
  room.subscribe(({ connection, id, privateView, seat, view }) => {
    document.querySelector("p").textContent =
      \`\${privateView} in seat \${seat} of \${id}, \${connection.status}, total \${view.total}.\`
  })
}, (error) => document.querySelector("p").textContent = error.message)
`

export const devProject = (): string =>
  projectWith({
    "package.json": `{"type":"module"}`,
    "game.ts": game,
    "server.js": server,
    "main.js": main,
    "index.html": `<!doctype html><link rel="icon" href="data:,"><p></p><script type="module" src="/main.js"></script>`
      + [0, 1, 2].map((pick) => `<button value="${pick}">Pick ${pick}</button>`).join(""),
    // Vite bundles an installed hostless by itself, but not a linked one.
    "vite.config.js": `import { hostless } from "hostless/vite"
export default {
  plugins: [hostless({ game: "game.ts", server: "server.js", rulesOutput: "out/game.js", serverOutput: "out/server.js" })],
  optimizeDeps: { include: ["effect", "hostless/client", "hostless/games"] }
}`
  }, "vite")

export const runVite = (project: string, args: ReadonlyArray<string>, launcher: Launcher = [node]): Run =>
  new Run([join(project, "node_modules/vite/bin/vite.js"), ...args, project], { NODE_ENV: "" }, launcher)

/** The address that follows `label` in Vite's output. */
export const printed = (vite: Run, label: string): Promise<string> =>
  eventually(label, async () => new RegExp(`${label} +(http\\S+)`).exec(vite.stdout)?.[1] ?? null, {
    timeoutMs: 90_000
  })
