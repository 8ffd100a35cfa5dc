/** For each cell of docs/features.md that is not a plain `yes`, what a user does, and the message that it returns. */
import { assert } from "vitest"
import { game, Schema } from "../../src/entries/games.ts"

type Message = () => string | Promise<string>

const thrownBy = (members: object): Message => () => {
  try {
    game({ ordering: "committed", State: Schema.Struct({}), setup: () => ({}), ...members })
    return "no error"
  } catch (error) {
    return (error as Error).message
  }
}

export const ofGame: Record<string, Message> = {
  "matches, committed": thrownBy({ players: { min: 2 } }),
  "prediction, committed": thrownBy({ prediction: true }),
  "sleeping, committed": thrownBy({ lifetime: { roomMs: 60_000 } })
}

export const sourceWith = (members: string) => `import { Schema } from "effect"
import { game } from "hostless/games"
export default game({
  name: "plain", tickRate: 10, players: { max: 4 }, State: Schema.Struct({ n: Schema.Int }),
  setup: () => ({ n: 0 }), step: (state) => state.n++, view: ({ n }) => n, ${members}
})`

/** The quick tests only need the names below, so they do not load the helpers for processes. */
const processes = async () => ({
  ...await import("../journeys/process/nodes.ts"),
  ...await import("../journeys/process/gameFile.ts")
})

const ofBuild = (members: string, exitCode: number): Message => async () => {
  const { gameFile, run, temporaryDirectory } = await processes()
  const { code, stderr } = await run(["build", gameFile(sourceWith(members)), "--out", temporaryDirectory()])
  assert.equal(code, exitCode, stderr)
  return stderr
}

export const ofCommands: Record<string, Message> = {
  "private views, tabs": ofBuild("View: Schema.Int, PrivateView: Schema.Int, privateView: ({ n }) => n", 0),
  "accounts, tabs": ofBuild("AccountData: Schema.Null", 0),
  "effects, tabs": ofBuild("Effect: Schema.Null", 1),
  "sleeping, tabs": ofBuild("lifetime: { roomMs: 60_000 }", 0),
  "replays, tabs": async () => {
    const [{ Lan, run }, { Redacted }] = [await processes(), await import("effect")]
    const invitation = Redacted.value((await import("../../src/protocol/Invitation.ts")).create())
    const address = new Lan().nextAddress()
    const { code, stderr } = await run([
      "replay",
      "record",
      "--ip",
      address,
      "--join",
      `http://${address}/#${invitation}`
    ])
    assert.equal(code, 1)
    return stderr
  },
  "replays, servers": async () => {
    const { run, temporaryDirectory } = await processes()
    const data = temporaryDirectory()
    assert.include(
      (await run(["replay", "export", "--data-dir", data])).stderr,
      "To reach a server with a storage, omit --data-dir"
    )
    const { code, stderr } = await run(["serve", "--storage", "embedded", "--data-dir", data, "--journal-keep", "1GB"])
    assert.equal(code, 1)
    return stderr
  },
  "replays, committed": async () => {
    const { Lan, run } = await processes()
    const { code, stderr } = await run(["replay", "record", "--game", "raftian", "--ip", new Lan().nextAddress()])
    assert.equal(code, 1)
    return stderr
  }
}
