/** 0.4.0 rejects messages with an account id of over 128 characters, so none may reach it during an upgrade. */
import { join } from "node:path"
import { assert, onTestFinished, test } from "vitest"
import { WebSocket } from "ws"
import { connect } from "../../src/client/index.ts"
import { Gather } from "../../src/games/index.ts"
import { projectWith } from "../process/gameFile.ts"
import { eventually, Lan, RealNode, temporaryDirectory } from "../process/nodes.ts"
import { previousCommand, whyNoPrevious } from "./previous.ts"
import { up } from "./releases.ts"

test("a long id is admitted only once the last gateway of 0.4.0 has gone", async ({ skip }) => {
  const reason = whyNoPrevious("0.4.0")
  if (reason !== null) skip(reason)
  const project = projectWith({ "server.mjs": "export default { onAuth: ({ token }) => ({ id: 'x'.repeat(token) }) }" })
  const [lan, previous] = [new Lan(), await previousCommand("0.4.0")]
  const common = ["--game", "gather", "--server", join(project, "server.mjs"), "--http-port", "0"]
  const start = (args: ReadonlyArray<string>, launcher?: typeof previous) => {
    const address = lan.nextAddress()
    return up(new RealNode(address, address, [...args, ...common, "--ip", address], {}, launcher))
  }
  const enter = ({ page }: RealNode, idLength: number): Promise<string> =>
    connect({ game: Gather, url: page, token: `${idLength}`, timeoutMs: 90_000, WebSocket: WebSocket as never }).then(
      (room) => {
        onTestFinished(room.close)
        return "admitted"
      },
      ({ message }) => message
    )

  const runner = await start(["runner", "--data-dir", temporaryDirectory()])
  const older = await start(["gateway", "--peer", runner.address], previous)
  assert.equal(await enter(older, 128), "admitted")
  const newer = await start(["gateway", "--peer", runner.address])
  assert.equal(await enter(newer, 127), "admitted")
  assert.include(await enter(newer, 255), "once all servers run hostless 0.5.0")
  await older.kill()
  await eventually("the long id", async () => await enter(newer, 255) === "admitted" || null)
})
