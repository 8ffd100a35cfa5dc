/** Command lines and files as people write them. */
import { Command, Options } from "@effect/cli"
import { NodeContext } from "@effect/platform-node"
import { Effect } from "effect"
import { mkdtempSync, rmSync, truncateSync, writeFileSync } from "node:fs"
import { homedir, tmpdir } from "node:os"
import { join } from "node:path"
import { assert, describe, it, onTestFinished } from "vitest"
import * as Arguments from "../../src/programs/cli/Arguments.ts"
import * as InputFile from "../../src/programs/cli/InputFile.ts"
import * as OptionChecks from "../../src/programs/cli/OptionChecks.ts"
import * as Doctor from "../../src/programs/look/Doctor.ts"
import * as Build from "../../src/programs/make/Build.ts"
import * as NodeOptions from "../../src/programs/node/NodeOptions.ts"
import * as RoomSet from "../../src/programs/rules/RoomSet.ts"

const options = {
  ...NodeOptions.all,
  transport: NodeOptions.transport("tcp"),
  room: Options.optional(OptionChecks.room),
  set: RoomSet.set,
  game: NodeOptions.game("play")
}

const root = (handle: (given: object) => void) =>
  Command.withSubcommands(Command.make("hostless"), [
    Command.make("play", options, (given) => Effect.sync(() => handle(given)))
  ])

const parsed = async (...typed: ReadonlyArray<string>): Promise<object> => {
  let result = {}
  const command = root((given) => result = given)
  const { args, errors } = Arguments.clean(command.descriptor, typed)
  assert.isEmpty(errors)
  await Command.run(command, { name: "hostless", version: "0" })(["node", "hostless", ...args]).pipe(
    Effect.provide(NodeContext.layer),
    Effect.runPromise
  )
  assert.isNotEmpty(result)
  return result
}

describe("a command line", () => {
  it("gives the same result for ordinary spellings as for the clean one", async () => {
    const spellings = [
      [["play", "pong"], ["Play", "Pong\r"]],
      [["--data-dir", join(homedir(), "games")], ["--data-dir=~/games"]],
      [["--election", "raft"], ["--Election", "Raft "]],
      [["--wire", "json"], ["--wire=JSON"]],
      [["--share"], ["—share"]],
      [["--transport", "udp"], ["--transport", "'UDP'"]],
      [["--cluster", "café"], ["--cluster", "cafe\u0301"]],
      [["--journal-keep", "2gb"], ["--journal-keep", "2 GB"]],
      [["--http-port", "80"], ["--http-port", "８０"]],
      [["--room", "зал-7"], ["--room", "Зал 7"]],
      [["--peer", "a:1", "--peer", "b:2"], ["--peer", "a:1, b:2"]],
      [["--per-address", "seats=3"], ["--per-address", "Seats = 3"]],
      [["--set", "seats=4"], ["--set=seats = 4"]],
      [["--name", "-Ada"], ["--name=-Ada\r", "\r"]]
    ] as const
    const clean = await parsed(...spellings.flatMap(([spelling]) => spelling))
    const typed = await parsed(...spellings.flatMap(([, spelling]) => spelling))
    assert.deepStrictEqual(typed, clean)
  })

  it.each([
    ["", "--data-dir is empty"],
    ["~ada/games", "--data-dir starts with ~ada,"],
    ["$HOME/games", "--data-dir starts with $HOME,"],
    ["%APPDATA%\\games", "--data-dir starts with %APPDATA%,"]
  ])("names the option and the cause for the path %j", (path, message) => {
    assert.include(Arguments.clean(root(() => {}).descriptor, ["play", "pong", "--data-dir", path]).errors[0], message)
  })
})

describe("a file that the user names", () => {
  const fileOf = (bytes: number): string => {
    const directory = mkdtempSync(join(tmpdir(), "hostless-input-"))
    onTestFinished(() => rmSync(directory, { recursive: true }))
    writeFileSync(join(directory, "file"), "")
    truncateSync(join(directory, "file"), bytes)
    return join(directory, "file")
  }
  const read = (path: string, more: Partial<InputFile.Options> = {}) =>
    Effect.runPromise(Effect.merge(InputFile.read(path, { kind: "a test", megabytesMax: 1, ...more })))

  it("is read up to the limit, and refused beyond it", async () => {
    assert.lengthOf(await read(fileOf(2 ** 20)), 2 ** 20)
    assert.include(await read(fileOf(2 ** 20 + 1)) as string, "larger than 1 MB, the limit for a test")
  })

  it("is not read past a start that is wrong", async () => {
    assert.isBelow((await read(fileOf(2 ** 26), { canStartWith: () => false })).length, 2 ** 17)
  })

  it.skipIf(process.platform === "win32")("is refused at the limit even if it has no size", async () => {
    assert.include(await read("/dev/zero") as string, "larger than 1 MB")
  })
})

describe("an invitation in the wrong option", () => {
  const invitation = `h1-${"7".repeat(56)}`
  const errorsOf = (...typed: ReadonlyArray<string>) =>
    Arguments.clean(root(() => {}).descriptor, ["play", ...typed]).errors

  it.each(["--cluster", "--name", "--peer"])("is refused by %s, without being repeated", (option) => {
    for (const value of [invitation, `https://game.example/#join=${invitation}`]) {
      assert.deepEqual(errorsOf(option, value), [
        `${option} was given an invitation. To join a private game, use --join.`
      ])
    }
  })

  it("is refused without an option", () => {
    for (const before of ["gather", "--private"]) {
      assert.deepEqual(errorsOf(before, invitation), ["An invitation needs --join before it."])
    }
    assert.isEmpty(Arguments.clean(Doctor.command.descriptor, [invitation]).errors)
  })

  it("is not sent to --join by a command that has none", () =>
    assert.deepEqual(Arguments.clean(Build.command.descriptor, ["--relay", invitation]).errors, [
      "--relay was given an invitation. This command does not take one."
    ]))

  it("is not suspected in a short name", () => assert.isEmpty(errorsOf("--cluster", "h1-league")))
})
