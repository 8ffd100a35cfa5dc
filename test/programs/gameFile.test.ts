/** Every command takes the game's file in the same ways. */
import { resolve } from "node:path"
import { assert, it } from "vitest"
import { gameFile, withGameInPlace } from "../../program/own.js"

const placed = (line: string): ReadonlyArray<string> => withGameInPlace(line.split(" "))

it.each([
  "play",
  "build",
  "serve",
  "runner",
  "gateway",
  "simulate",
  "rehearse",
  "load",
  "bench failover",
  "replay verify"
])(
  "%s finds the file as an argument and as --game",
  (command) => {
    for (
      const rest of [
        "g.ts --x s.ts",
        "--x s.ts ./g.ts",
        "--x=s.ts g.ts",
        "--x s.ts --game g.ts",
        "--game=g.ts --x s.ts"
      ]
    ) {
      const args = placed(`${command} ${rest}`)
      assert.equal(gameFile(args), resolve("g.ts"), rest)
      assert.equal(args.join(" ").includes("--game"), command !== "play" && command !== "build")
      assert.match(args.join(" "), /--x[ =]s\.ts/)
    }
  }
)

it("takes a built-in game in both ways too", () => {
  assert.deepEqual(placed("serve pong"), ["serve", "--game", "pong"])
  assert.deepEqual(placed("play --headless --game pong"), ["play", "pong", "--headless"])
})

it.each([
  "serve --server server.ts",
  "serve --game a.ts b.ts",
  "play pong --scene scene.js",
  "play --game",
  "replay show final.hostless-replay",
  "replay export latest",
  "meet site.js"
])("leaves %j as it is", (line) => assert.equal(placed(line).join(" "), line))
