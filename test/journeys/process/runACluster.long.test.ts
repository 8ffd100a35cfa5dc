/** Runs the commands of docs/run-a-cluster.md verbatim, on four network namespaces. */
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { assert, describe, onTestFinished, test } from "vitest"
import type { Status } from "../../../src/protocol/Status.ts"
import { complete, isRootWith, root } from "./commands.ts"
import { linesOf, machines } from "./documented.ts"
import { eventually, program, Run, temporaryDirectory } from "./nodes.ts"
import { hasPostgres, postgres } from "./postgres.ts"

const servers = ["one", "two", "three"]

const setUp = async () => {
  const { enter, remove } = await machines({ one: "10.0.0.1", two: "10.0.0.2", three: "10.0.0.3", edge: "10.0.0.9" })
  onTestFinished(remove)
  const directory = temporaryDirectory()
  const token = "an-operator-token"
  const exported: Array<string> = [`GAME_OPERATOR_TOKEN=${token}`]
  const running: Array<Run> = []
  const commandOf = (machine: string, line: string) => [
    enter(machine),
    "env",
    `--chdir=${directory}`,
    "--unset=GAME_IP",
    `XDG_STATE_HOME=${directory}/${machine}`,
    "no_proxy=*",
    ...exported,
    ...line.replace(/^hostless/, `node ${program}`).replace("$GAME_OPERATOR_TOKEN", token).split(" ")
  ]
  const at = (machine: string, line: string) => complete(directory, "nsenter", ...commandOf(machine, line))
  /** The output of the commands that exit. */
  const follow = async (heading: string): Promise<string> => {
    let said = ""
    for (const [prompt, line] of linesOf("run-a-cluster.md", heading)) {
      for (const machine of prompt === "each" ? servers : [prompt]) {
        if (line.startsWith("export ")) exported.push(line.slice("export ".length))
        else if (!line.endsWith(" &")) said += await at(machine, line)
        else {
          await running[running.push(new Run(commandOf(machine, line.slice(0, -2)), {}, ["nsenter"])) - 1]
            .firstLine()
        }
      }
    }
    return said
  }
  const statusOf = async (machine: string, port = 8080): Promise<Status> =>
    JSON.parse(await at(machine, `hostless status --json --url localhost:${port}`))
  const until = (machine: string, holds: (status: Status) => unknown, port?: number) =>
    eventually(`${machine}: ${holds}`, async () => holds(await statusOf(machine, port)) || null)
  const ready = async () => {
    for (const machine of [...servers, "edge"]) {
      await until(machine, ({ sharding }) => sharding!.isReady && sharding!.runners.length === 3)
    }
  }
  return { at, directory, enter, follow, ready, running, statusOf, until }
}

describe.skipIf(!isRootWith("ip", "curl") || !hasPostgres)(
  "a cluster (skipped without root, curl and PostgreSQL)",
  () => {
    test("on one machine", async () => {
      const { enter, follow, until } = await setUp()
      await postgres("10.0.0.9", ["nsenter", enter("edge")])
      await follow("Try it on one machine")
      await until("one", ({ sharding }) => sharding!.isReady, 8081)
    })

    test("on three machines", async () => {
      const { at, enter, follow, ready, running, statusOf, until } = await setUp()
      await postgres("10.0.0.9", ["nsenter", enter("edge")])
      await follow("Install on three machines")
      await ready()
      const said = await follow("Monitor")
      assert.match(said, /standby for[^]*hostless_runner_rooms/)
      const { room } = JSON.parse(await follow("Rooms"))
      assert.match(await follow("Restart"), /is drained/)
      running[0].signal("SIGTERM")
      assert.equal((await running[0].end()).code, 0)
      await until("two", ({ sharding }) => sharding!.runners.length === 2)
      assert.include(
        [...(await statusOf("two")).rooms, ...(await statusOf("three")).rooms].map((one) => one.room),
        room
      )
      await at("edge", `curl -sf --oauth2-bearer $GAME_OPERATOR_TOKEN -X DELETE localhost:8080/api/rooms/${room}`)
    })

    test("with two versions of a game", async () => {
      const { at, directory, enter, follow, until } = await setUp()
      await postgres("10.0.0.9", ["nsenter", enter("edge")])
      const rules = readFileSync(join(root, "program/templates/tick/game.js"), "utf8")
      for (const version of [1, 2]) {
        writeFileSync(
          join(directory, `game-${version}.mjs`),
          rules.replace("version: 1", `version: ${version}, startsAfreshAt: ${version}`)
        )
      }
      mkdirSync(join(directory, "node_modules"))
      symlinkSync(root, join(directory, "node_modules/hostless"))
      symlinkSync(join(root, "node_modules/effect"), join(directory, "node_modules/effect"))
      await follow("Upgrade the game")
      await until("one", ({ sharding }) => !sharding!.isReady && sharding!.runners.length === 2, 8081)
      await until("two", ({ sharding }) => sharding!.isReady, 8081)
      assert.match(
        await at("one", "curl -s --oauth2-bearer $GAME_OPERATOR_TOKEN -X POST localhost:8081/api/rooms"),
        /no longer opens rooms/
      )
      await at("two", "curl -sf --oauth2-bearer $GAME_OPERATOR_TOKEN -X POST localhost:8081/api/rooms")
      await until("two", ({ rooms }) => rooms.length === 1)
    })
  }
)
