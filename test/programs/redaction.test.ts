/** Errors do not repeat a secret, wherever on the command line it was given. */
import { Console, Effect, Logger, Redacted } from "effect"
import { assert, describe, it } from "vitest"
import { gameFile } from "../../program/own.js"
import * as Logging from "../../src/programs/cli/Logging.ts"
import { hiding, onStandardError } from "../../src/programs/cli/Redaction.ts"
import * as Invitation from "../../src/protocol/Invitation.ts"

const made = Invitation.create((length) => Uint8Array.from({ length }, (_, at) => 37 * at + 11))
const [invitation, playerKey] = [Redacted.value(made), Redacted.value(Invitation.playerKeyOf(made))]
const key = "00112233445566778899aabbccddeeff"

describe("a secret is hidden", () => {
  const slips: ReadonlyArray<readonly [args: ReadonlyArray<string>, secret: string]> = [
    [[invitation], invitation.slice(3)],
    [[invitation.toUpperCase().replace(/(?<=-.*)(\w{4})/g, "$1 ")], invitation.slice(3, 7).toUpperCase()],
    [["--join-file", invitation.slice(0, -2)], invitation.slice(3)],
    [[`--jion=${invitation}`], invitation.slice(3)],
    [["--name", playerKey], playerKey.slice(3)],
    [[`https://game.example/pong/#join=${invitation}`], invitation.slice(3)],
    [[`http://127.0.0.1:8080/#key=${key}`], key],
    [["--game", key], key],
    [["--ip", "amqp://ada:s3\"cr/et@broker:5672"], "s3"],
    [["--storage", "postgres:/ada:hunter22@db/game"], "hunter22"],
    [["--storage", "host=db password=hunter22"], "hunter22"],
    [["--broker", "ada:hunter22@broker"], "hunter22"],
    [["--ip", "nats://t0k3n-of-nats@broker"], "t0k3n"],
    [["--stun", "turn:ada:hunter22@relay.example"], "hunter22"],
    [["--operator-token-file", "an-Operator+token/0123"], "an-Operator"],
    [["--operator-tokn", "x", "--operator-token", "an-Operator+token/0123"], "an-Operator"]
  ]
  it.each(slips)("in %j, however a message quotes it", (args, secret) => {
    const hide = hiding(["play", ...args], {})
    const given = args.at(-1)!
    for (const quoted of [given, JSON.stringify(given), given.toLowerCase(), given.slice(0, 60), `/cwd/${given}`]) {
      const shown = hide(`Unknown ${quoted}. Try again.`)
      assert.notInclude(shown.toLowerCase(), secret.slice(0, 8).toLowerCase())
      assert.match(shown, /^Unknown .*\*\*\*.*\. Try again\.$/)
    }
  })

  it("in a variable", () =>
    assert.equal(hiding([], { GAME_JOIN_FILE: invitation })(`No file ${invitation}.`), "No file h1-***."))

  it("in errors and log lines, but not in results", () => {
    const lines: Array<string> = []
    const write = (stream: string) => (text: string) => void lines.push(`${stream} ${text.replace(/.*message=/, "")}`)
    Effect.all([Console.error(invitation), Effect.logWarning(invitation), Console.log(invitation)]).pipe(
      Effect.provide(Logger.replace(Logger.defaultLogger, Logging.toStandardError)),
      onStandardError(hiding([invitation], {})),
      Console.withConsole({
        error: (text: string) => Effect.sync(() => write("err")(text)),
        log: (text: string) => Effect.sync(() => write("out")(text)),
        unsafe: { error: write("err") }
      } as never),
      Effect.runSync
    )
    assert.deepEqual(lines, ["err h1-***", "err h1-***", `out ${invitation}`])
  })
})

it("ordinary arguments, and words that equal a password, are shown", () => {
  const args = ["--join-file", "/run/secrets/invitation", "--data-dir", "p1-data", "postgres://game:game@db:5432/game"]
  const text = "Cannot read /run/secrets/invitation or p1-data. The game cannot reach postgres://db:5432/game."
  assert.equal(hiding(args, { HOME: key })(`${text} ${key}`), `${text} ${key}`)
})

it("the launcher, which hides nothing, does not take a link for a game's file", () => {
  for (const link of [`https://game.example/#join=${invitation}`, "ada:hunter22@db/game", `./${invitation}`]) {
    assert.isNull(gameFile(["play", link]))
  }
  assert.isNotNull(gameFile(["play", "./@me/missing.js"]))
})
