/** The "Play now" page, and the built-in games as static sites below it. */
import { execFileSync } from "node:child_process"
import { join } from "node:path"
import { root } from "./documents.js"

/** @typedef {{ relays: ReadonlyArray<string>, stun: ReadonlyArray<string> }} Servers */

const games = {
  Gather: "Collect gems, and dash into the others to steal theirs. Players can join at any time.",
  Pong: "Matches for two or more players, or against a bot.",
  Raftian: "Attack the other cities. Every move is committed with Raft, so the game needs a majority of its tabs."
}

/** @param {string} directory @param {Servers} servers */
export const buildGames = (directory, { relays, stun }) => {
  const servers = [...relays.flatMap((url) => ["--relay", url]), ...stun.flatMap((url) => ["--stun", url])]
  for (const name of Object.keys(games).map((title) => title.toLowerCase())) {
    const args = [join(root, "bin/hostless.js"), "build", name, "--out", join(directory, name), ...servers]
    execFileSync(process.execPath, args, { stdio: "pipe" })
  }
}

/** @param {Servers} servers */
const reachOf = ({ relays, stun }) => {
  if (relays.length === 0) {
    return "This copy of the site has no relay, so **only windows of this browser can join your game**. To play with friends, "
      + "[publish a game with a meeting server](/guide/play-in-tabs.md)."
  }
  const contacted = [...relays, ...stun].map((url) => `\`${url}\``).join(", ")
  return `Send the link to friends${
    stun.length === 0 ? " on your network" : ""
  }. To find them, the game contacts ${contacted}. `
    + "Those servers and the other players can see your IP address."
}

/** @param {Servers} servers */
export const playNowPage = (servers) => `---
sidebar: false
aside: false
---

# Play now

These games run entirely in your browser. There is no game server: every tab is a node, and one of them hosts.

${
  Object.entries(games).map(([title, about]) =>
    `- <a href="./play/${title.toLowerCase()}/index.html" target="_self"><strong>${title}</strong></a>. ${about}`
  ).join("\n")
}

${reachOf(servers)}

## Close the host

1. Open a game and press **Start a game**.
2. Open its link in a second window, and join in both. For Raftian, use three.
3. Close the first window. The game continues in the other one.
4. Open the link again, and you are back in your seat.

To publish your own game like this, follow [the guide](/guide/play-in-tabs.md).
`
