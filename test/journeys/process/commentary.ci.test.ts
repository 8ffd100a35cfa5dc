/** What `play` and `serve` print for the person at the terminal. */
import { strict as assert } from "node:assert"
import { test } from "vitest"
import { rarely } from "../../setup/slow.ts"
import { relaxed } from "./machine.ts"
import { agreed, eventually, Lan, Run, temporaryDirectory, untilAll } from "./nodes.ts"

const env = { ...relaxed(), GAME_QUIET: "" }

const printed = (node: Run, line: RegExp) => eventually(`a line like ${line}`, async () => line.exec(node.stderr))

test("play introduces itself, then reports a join, a crash and the failover time", async () => {
  const lan = new Lan()
  const nodes = await lan.startAll(2, { env, args: ["--no-preempt"] })
  const [status] = await untilAll("play", nodes, (one, all) => agreed(one, all) && one.clock > 30)
  const [host, peer] = status!.role === "host" ? [nodes[0]!, nodes[1]!] : [nodes[1]!, nodes[0]!]
  await printed(peer, new RegExp(`${host.name} joined \\(2 nodes\\)\\.$`, "m"))
  assert.match(peer.stderr, new RegExp(`^Running gather on node "${peer.name}" in cluster "${lan.cluster}"\\.\\n`))
  assert.ok(peer.stderr.includes(`hostless play gather --cluster ${lan.cluster} --discovery-port ${lan.discoveryPort}`))
  assert.match(peer.stderr, /press Ctrl-C/)
  await host.kill()
  await printed(peer, new RegExp(`${host.name} left \\(1 node\\)`))
  await printed(
    peer,
    new RegExp(`${peer.name} \\(this node\\) is now the host after ${host.name} .*Failover time: \\d+ ms`)
  )
  assert.match(peer.stdout, /^http:\S+#key=\w+\n$/)
  assert.doesNotMatch(peer.stderr, /key=/)
})

test("under npm, a Ctrl-C that arrives twice still ends in a clean shutdown; a missing browser is reported", async () => {
  const args = new Lan().headless().filter((arg) => arg !== "--headless")
  // Sends the second copy as soon as the first has been handled.
  const forward = "process.once('SIGINT',()=>setTimeout(()=>process.kill(process.pid,'SIGINT'),30))"
  const slowExit = "{const{exit}=process;process.exit=(code)=>setTimeout(()=>exit(code),100)}"
  const node = new Run(args, {
    PATH: temporaryDirectory(),
    npm_execpath: "npm",
    NODE_OPTIONS: `--import data:text/javascript,${encodeURIComponent(`${forward};${slowExit}`)}`
  })
  await printed(node, /^Could not open a browser \(cannot run /)
  node.signal("SIGINT")
  assert.deepEqual(await node.end(), { code: 0, signal: null })
})

rarely(() => {
  test("serve explains how players and other servers join", async () => {
    const lan = new Lan()
    const server = new Run(["serve", ...lan.headless().slice(2).filter((arg) => arg !== "--headless")], env)
    await printed(server, /\(this node\) is the host\.$/m)
    assert.match(
      server.stderr,
      /^Serving pong as server .*\n.*You: .*\n.*hostless join .*\n.*hostless serve --game pong/
    )
  })
})
