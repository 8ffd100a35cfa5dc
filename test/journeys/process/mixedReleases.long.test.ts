/** Nodes of the previous release and of the working copy play one match, and take turns as its host. */
import { assert, test } from "vitest"
import { previousCommand, previousVersion, whyNoPrevious } from "../../compat/previous.ts"
import { relaxed } from "./machine.ts"
import { agreed, Lan, type Launcher, type RealNode, temporaryDirectory, untilAll } from "./nodes.ts"

/** Enough for two comparisons of the nodes' state hashes. */
const ticks = 150

test(`a node of ${previousVersion} follows and hosts without diverging`, async ({ skip }) => {
  const reason = whyNoPrevious()
  if (reason !== null) skip(reason)
  const [lan, previous] = [new Lan(), await previousCommand()]
  const started: Array<RealNode> = []
  const start = async (directory: string, launcher?: Launcher): Promise<RealNode> => {
    const node = await lan.start({ args: ["--data-dir", directory], env: relaxed(), ...(launcher && { launcher }) })
    started.push(node)
    return node
  }
  const play = async (...nodes: ReadonlyArray<RealNode>) => {
    const [first] = await untilAll("one host", nodes, agreed)
    return untilAll("more ticks", nodes, (status, all) => agreed(status, all) && status.clock! > first!.clock! + ticks)
  }

  const directories = [temporaryDirectory(), temporaryDirectory(), temporaryDirectory()]
  // A release cannot open the journal of a later one, so all directories begin with the previous release.
  const nodes = await Promise.all(directories.map((directory) => start(directory, previous)))
  const [low, middle, high] = (await play(...nodes))
    .map(({ peerId }, at) => ({ peerId, directory: directories[at]!, node: nodes[at]! }))
    .sort((a, b) => a.peerId < b.peerId ? -1 : 1)
  const old = low!.node
  for (const one of [middle!, high!]) {
    await one.node.kill()
    one.node = await start(one.directory)
    await play(old, middle!.node, high!.node)
  }
  await high!.node.kill()
  await play(old, middle!.node)
  await middle!.node.kill()
  await play(old)
  await play(old, await start(high!.directory))
  for (const { stderr } of started) assert.notMatch(stderr, /diverged|disconnecting a peer/)
})
