/** Which server `hostless serve` runs for each option and variable. */
import { Command } from "@effect/cli"
import { NodeContext } from "@effect/platform-node"
import { ConfigProvider, Effect, Redacted, Struct } from "effect"
import { assert, describe, it } from "vitest"
import * as OwnPeers from "../../src/programs/host/OwnPeers.ts"
import { modeOf } from "../../src/programs/host/ServeMode.ts"
import { type Asked, options } from "../../src/programs/host/ServeOptions.ts"
import * as Invitations from "../../src/programs/node/Invitations.ts"
import type { Chosen } from "../../src/programs/rules/OwnGame.ts"
import * as Invitation from "../../src/protocol/Invitation.ts"
import { games } from "../../src/showcase/games/BuiltIn.ts"

const own: Chosen = { game: games["gather"]!, file: "game.ts" }
const postgres = "--storage postgres://db/game"
const invitation = Redacted.value(Invitation.create())

/** Parses options and `NAME=value` variables. */
const parse = async (line: string, chosen: Chosen): Promise<Asked> => {
  const words = line.split(" ").filter(Boolean)
  const variables = words.filter((word) => word.startsWith("GAME_"))
  let result!: Asked
  const command = Command.make(
    "serve",
    Struct.omit(options, "game"),
    (asked) => Effect.sync(() => void (result = { ...asked, game: chosen }))
  )
  const args = words.filter((word) => !variables.includes(word))
  await Command.run(command, { name: "serve", version: "0" })(["node", "serve", ...args]).pipe(
    Effect.withConfigProvider(
      ConfigProvider.fromMap(new Map(variables.map((one) => one.split("=") as [string, string])))
    ),
    Effect.provide(NodeContext.layer),
    Effect.runPromise
  )
  return result
}

/** The server for these options, or the reason why there is none. */
const served = async (line: string, chosen: Chosen = own): Promise<string> => {
  const mode = modeOf(await parse(line, chosen), chosen)
  if (mode._tag === "stored") return mode.storage === "embedded" ? "embedded" : "PostgreSQL"
  return mode._tag === "peers" ? "peers" : mode.detail
}

/** Without `--storage`, with PostgreSQL and with the embedded storage. A refusal must name the option. */
const onEach = (option: string): Promise<ReadonlyArray<string>> =>
  Promise.all(["", postgres, "--storage embedded"].map(async (storage) => {
    const result = await served(`${option} ${storage}`)
    return result.includes(option.split(/[ =]/)[0]!) ? "refused" : result
  }))

describe("your own game", () => {
  it.each([
    "--quiet",
    "--cluster staging --name one --data-dir data --journal-sync ack --max-rooms 5000 --undo-version 2",
    "--discovery-port 50001 --client-port 0 --http-port 0 --hz 10 --no-trace --wire msgpack --quiet",
    "--ip 127.0.0.2 --origin http://localhost:3000/ --allow-origin https://game.example",
    "--share --trust-proxy --origin https://game.example/ --data-dir data"
  ])("runs on a storage with: %s", async (option) => {
    assert.deepEqual(await onEach(option), ["embedded", "PostgreSQL", "embedded"])
  })

  it.each([
    "--election bully",
    "--election raft",
    "--quorum",
    "--peer 10.0.0.1",
    "GAME_PEERS=10.0.0.1",
    "--transport udp",
    "GAME_TRANSPORT=nats://broker",
    "--no-preempt",
    "--textbook",
    "--wire json",
    "--journal-keep 30d",
    "--relay wss://relay.example",
    "--relay-only",
    "--stun stun:stun.example",
    "--turn turn:turn.example",
    "--turn-user ada",
    "--turn-password secret",
    "--turn-credentials https://example.org/turn",
    `--join https://game.example/#join=${invitation}`
  ])("runs only among peers with %s", async (option) => {
    assert.deepEqual(await onEach(option), ["peers", "refused", "refused"])
  })

  it.each(["--control-port 5000", "--control-port 0", "--transport tcp", "--journal-sync off"])(
    "does not run on the embedded storage with %s",
    async (option) => {
      assert.deepEqual(await onEach(option), ["peers", "PostgreSQL", "refused"])
    }
  )

  it.each(["--advertise 10.0.0.1", "GAME_ADVERTISE=10.0.0.1"])("needs PostgreSQL for %s", async (option) => {
    assert.deepEqual(await onEach(option), ["refused", "PostgreSQL", "refused"])
  })

  it.each(["--private", `--join ${invitation}`, `GAME_JOIN=${invitation}`])("is private with %s", async (option) => {
    assert.deepEqual(await onEach(option), ["peers", "PostgreSQL", "embedded"])
  })

  it.each([
    "--share",
    "--ip 0.0.0.0",
    "GAME_IP=192.168.1.5",
    "--origin https://game.example/",
    "--trust-proxy",
    "--proxy-ip 10.0.0.0/8",
    "GAME_PROXY_HOPS=1",
    "--proxy-header X-Real-IP"
  ])("needs a lasting place for its rooms with %s", async (option) => {
    assert.deepEqual(await onEach(option), ["refused", "PostgreSQL", "embedded"])
    assert.match(await served(option), /\n {2}hostless serve game\.ts .*--data-dir DIR\n {2}hostless serve .*postgres:/)
    assert.equal(await served(`${option} --data-dir data`), "embedded")
  })

  it("takes its storage from GAME_STORAGE", async () => {
    assert.equal(await served("--share GAME_STORAGE=postgres://db/game"), "PostgreSQL")
  })
})

it.each<[string, Chosen]>([
  ["built-in", { game: games["gather"]! }],
  ["committed", { game: games["raftian"]!, file: "game.ts" }]
])("a %s game runs among peers unless it is given a storage", async (_, chosen) => {
  const all = await Promise.all(["", "--share", postgres, "--storage embedded"].map((line) => served(line, chosen)))
  assert.deepEqual(all, ["peers", "peers", "PostgreSQL", "embedded"])
})

it("--storage raft is another name for the embedded storage", async () => {
  assert.strictEqual(await served("--storage raft", { game: games["gather"]! }), "embedded")
})

describe("a peer cluster", () => {
  const committed: Chosen = { game: games["raftian"]!, file: "game.ts" }
  const majority = "--data-dir data --peer 10.0.0.1,10.0.0.2"

  /** How the cluster plays, or the refusal. */
  const played = async (line: string, chosen: Chosen = own): Promise<string> => {
    const asked = await parse(line, chosen)
    const peers = OwnPeers.of(asked, "--peer")
    if (peers === null) return "as asked"
    return peers.problem(Invitations.isAvailable(asked)) ?? (peers.hasMajority ? "majority" : "both sides")
  }

  it.each([
    [`--private ${majority}`, "majority"],
    [`GAME_JOIN=${invitation} --quorum --election bully ${majority}`, "majority"],
    ["--private --election bully", "both sides"],
    ["--transport amqp://ada:secret@broker --election bully", "both sides"],
    ["--transport nats://token@broker --data-dir data --name a --peer a,b,c", "majority"],
    [`--join https://game.example/#join=${invitation}`, "as asked"]
  ])("starts with %s", async (line, result) => assert.equal(await played(line), result))

  it.each<[string, RegExp, Chosen?]>([
    ["--election bully", /needs an invitation\./],
    [majority, /needs an invitation\./],
    ["--transport nats://broker --election bully", /or the broker's credentials/],
    ["--transport amqp://ada@broker --election bully", /or the broker's credentials/],
    ["--private", /a data directory on each server, and the addresses/],
    ["--private --election raft --peer 10.0.0.1", /a data directory on each server\./],
    ["--private --quorum --election bully --data-dir data", /needs the addresses/],
    ["--transport nats://token@broker --data-dir data", /needs the names/],
    ["--private --relay wss://relay.example --relay-only --data-dir data --name d --peer a,b", /needs the names/],
    ["--share", /an invitation[^]*a data directory/, committed]
  ])("refuses %s, and every command in the refusal works", async (line, reason, chosen = own) => {
    const refusal = await played(line, chosen)
    assert.match(refusal, reason)
    const commands = [...refusal.matchAll(/^ {2}hostless serve game\.ts … (.*)$/gm)]
    assert.isNotEmpty(commands)
    for (const [, added] of commands) {
      const filled = added!.replace("INVITATION", invitation).replace("--name NAME", "--name NAME1")
      assert.oneOf(await played(`${line.replace(/ --name .*/, "")} ${filled}`, chosen), ["majority", "both sides"])
    }
  })

  it("stays open for a built-in game", async () => {
    assert.equal(await played("--election raft", { game: games["gather"]! }), "as asked")
  })
})
