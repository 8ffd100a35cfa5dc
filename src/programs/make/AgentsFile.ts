/** The `AGENTS.md` of a new project. Coding assistants read it first, and none of them knows hostless. */

const manual = "node_modules/hostless"

const pages = [
  ["A whole game, step by step", "first-game"],
  ["The state, schemas and determinism", "schemas"],
  ["Moves, turns and timers", "turns"],
  ["Inputs and `step`", "real-time"],
  ["Secret cards and roles", "hidden-information"],
  ["Lobbies, results and absent players", "matches"],
  ["Bots", "bots"],
  ["`connect` and the room", "browser-client"],
  ["React's hooks", "react"],
  ["Every member of `game` and `ctx`", "reference"],
  ["`testRoom`, the inspector and the simulator", "debugging"],
  ["Changing a published game", "updates"],
  ["Publishing without a server", "play-in-tabs"],
  ["Publishing on a server", "ship-a-game"]
]

/** `isApp` is false for the template whose rules are JavaScript, and which the built-in page draws. */
export const agentsFile = (isApp: boolean): string => {
  const rules = isApp ? "game.ts" : "game.js"
  return `# Notes for coding assistants

This multiplayer game uses hostless. The rules are in \`${rules}\`, and ${
  isApp ? "the page is in `src`" : "`scene.js` draws them"
}. Look the API up in the installed
manual instead of guessing it from other frameworks. Run \`npm install\` first.

## The manual

${pages.map(([topic, page]) => `- [${topic}](${manual}/docs/${page}.md)`).join("\n")}
- [All pages](${manual}/llms.txt)

## Rules that are easy to break

- Every node runs the rules and must get the same result. A rule is synchronous, does no I/O, and keeps nothing outside the state.
- Use \`ctx.random\`, \`ctx.now\` and \`ctx.after\` for chance and time, never \`setTimeout\`. Use \`Maths.sin\`, \`Maths.pow\` and so on
  from \`hostless/games\`, because \`Math\` differs between browsers.
- The state is plain data that matches \`State\`: no \`Map\`, \`Set\`, \`Date\` or class instance. Change it in place, and copy a
  constant with \`structuredClone\` before you put it there.
- A player can send any move with any argument. Give the argument a schema, and call \`ctx.refuse(reason)\` if the move is illegal.
- Without \`view\`, every player receives the whole state. Put a player's secrets in \`privateView\`.
- Seats count from 1 and can have gaps. In a game with a lobby, \`room.view\` is null before the first match.
- The page only shows views and sends moves or inputs. The client reconnects and resumes its seat by itself.
- Once the game is published, a change of \`State\` needs a higher \`version\` and a migration.

## Check every change

\`\`\`sh
npm test
npx hostless simulate ${rules} --seeds 1
npm run build:web
\`\`\`

The first tests the rules, the second searches for moves and crashes that break them, and the third builds the site.
\`npm run dev\` starts the game, and runs until you stop it.
`
}
