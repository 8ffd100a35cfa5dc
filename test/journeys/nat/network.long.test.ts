/** Checks the test network itself, so that the tests which use it cannot pass because a NAT is missing. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { node } from "../process/nodes.ts"
import { type Home, missing, nats, serverAddresses, startInternet } from "./internet.ts"

/** Answers each datagram with its source, and first sends the same from another port. */
const mirror = `const { createSocket } = require("node:dgram"), other = createSocket("udp4")
  for (const address of process.argv.slice(1)) {
    const socket = createSocket("udp4").on("message", (data, from) => {
      const answer = JSON.stringify({ sentAtMs: Number(data), seenAs: from.address + ":" + from.port })
      other.send(answer, from.port, from.address, () => socket.send(answer, from.port, from.address))
    })
    socket.bind(7, address, () => console.log("listening"))
  }`

/** Sends 200 datagrams to each address from one socket, and prints the answers. */
const probe = `const socket = require("node:dgram").createSocket("udp4"), answers = []
  socket.on("message", (data, { port }) => answers.push({ ...JSON.parse(data), port, atMs: Date.now() }))
  for (let i = 0; i < 200; i++) {
    setTimeout(() => process.argv.slice(1).forEach((to) => socket.send(String(Date.now()), 7, to)), 2 * i)
  }
  setTimeout(() => console.log(JSON.stringify(answers)), 1_500)`

interface Answer {
  readonly seenAs: string
  readonly port: number
  readonly sentAtMs: number
  readonly atMs: number
}

const answersIn = async ({ machine }: Home): Promise<ReadonlyArray<Answer>> =>
  JSON.parse(await machine.start(node, "-e", probe, ...serverAddresses).firstLine())

const started = async () => {
  const internet = await startInternet()
  await internet.core.start(node, "-e", mirror, ...serverAddresses).firstLine()
  return internet
}

describe.skipIf(missing !== null)(`the test network (needs ${missing ?? "nothing more"})`, () => {
  test("each kind of NAT maps and filters as its name says", async () => {
    const { addHome } = await started()
    const found = await Promise.all(nats.map(async (nat) => {
      const answers = await answersIn(await addHome(nat))
      return [nat, new Set(answers.map(({ seenAs }) => seenAs)).size, answers.some(({ port }) => port !== 7)]
    }))
    assert.deepEqual(found, [
      ["open", 1, true],
      ["port-restricted", 1, false],
      ["symmetric", 2, false],
      ["udp-blocked", 0, false]
    ])
  })

  test("a line delays and drops packets, and a home can change its address or go offline", async () => {
    const home = await (await started()).addHome("port-restricted", { delayMs: 30, jitterMs: 10, lossPercent: 5 })
    const before = await answersIn(home)
    assert.ok(before.length > 200 && before.length < 400, `${before.length} of 400 answers arrived`)
    assert.ok(before.every(({ atMs, sentAtMs }) => atMs - sentAtMs >= 39))
    home.move()
    const addresses = [before, await answersIn(home)].map(([first]) => first!.seenAs.split(":")[0])
    assert.deepEqual(addresses, ["198.18.1.2", "198.18.1.3"])
    home.setOffline(true)
    assert.deepEqual(await answersIn(home), [])
    home.setOffline(false)
    assert.notDeepEqual(await answersIn(home), [])
  })
})
