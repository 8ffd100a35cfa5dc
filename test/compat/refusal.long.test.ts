/** Only the previous release links with the working copy. A process of 0.4.0 is refused, and both sides log why. */
import { assert, beforeEach, test } from "vitest"
import { relaxed } from "../journeys/process/machine.ts"
import { eventually, Lan, type Launcher, RealNode, temporaryDirectory } from "../journeys/process/nodes.ts"
import { previousCommand, whyNoPrevious } from "./previous.ts"
import { commandOf, head, up } from "./releases.ts"

const tooOld = "0.4.0"
const linkPort = "23945"

beforeEach(({ skip }) => {
  const reason = whyNoPrevious(tooOld)
  if (reason !== null) skip(reason)
})

const expectRefusal = async (...nodes: ReadonlyArray<RealNode>): Promise<void> => {
  for (const node of nodes) {
    const hasLogged = async () => /link refused.*upgrade all nodes to 0\.5\.0 first/.test(node.stderr) || null
    await eventually(`${node.name} to log the refusal`, hasLogged, { timeoutMs: 120_000 })
  }
  for (const node of nodes) assert.isEmpty((await node.status()).peers, node.name)
}

test("a node of 0.4.0 is refused on a LAN", async () => {
  const lan = new Lan()
  const old = await lan.start({ env: relaxed(), launcher: await previousCommand(tooOld) })
  await expectRefusal(old, await lan.start({ env: relaxed() }))
})

test.for(["runner", "gateway"])("a %s of 0.4.0 is refused by a voter", async (role) => {
  const lan = new Lan()
  const start = (address: string, launcher: Launcher, ...args: ReadonlyArray<string>): Promise<RealNode> =>
    up(new RealNode(address, address, [...args, "--ip", address, "--http-port", "0"], relaxed(), launcher))
  const address = lan.nextAddress()
  const place = `${address}:${linkPort}`
  const voting =
    () => ["runner", "--link-port", linkPort, "--storage", `raft:${place}`, "--data-dir", temporaryDirectory()]
  const oldCommand = await previousCommand(tooOld)
  const voter = await start(address, commandOf(head), ...voting())
  const old = await start(lan.nextAddress(), oldCommand, ...role === "runner" ? voting() : ["gateway", "--peer", place])
  await expectRefusal(voter, old)
})
