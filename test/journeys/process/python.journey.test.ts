/** The Python client and the JSON session, on real servers. */
import { spawnSync } from "node:child_process"
import { join } from "node:path"
import { assert, describe, it } from "vitest"
import { WebSocket } from "ws"
import { threeServers } from "./durableServers.ts"
import { eventually, Lan, temporaryDirectory } from "./nodes.ts"
import { client, installed, pythonWith } from "./python.ts"

const python = pythonWith("mypy")

/** Sends its moves in bursts, and stops before two of them until it reads a line. */
const sender = `
import json, sys, hostless
with hostless.connect(sys.argv[1:], name="Ada", room="many", timeout=90) as room:
    seat = room.wait()["seat"]
    for first in range(0, 300, 50):
        if first in (100, 200):
            print("paused", first)
            input()
        results = [room.move("play", move) for move in range(first, first + 25)]
        for move in range(first + 25, first + 50):
            room.move("play", move).result()
        for result in results:
            result.result()
    state = room.wait()
    print(json.dumps([state["view"], state["seat"] == seat, [one for one in room.poll() if one.kind != "host-changed"]]))
`

const mistakes = `
import sys, hostless
def reason(url, **options):
    try:
        hostless.connect(url, **options).wait()
    except hostless.SessionError as error:
        return error.reason
link = sys.argv[1]
print(reason(link.split("#")[0], key="0" * 32), reason(link, code="AAA-AAA"), reason(link, color="red"), reason(sys.argv[2], timeout=1))
first = hostless.connect(link, room="twice")
seat = first.wait()["seat"]
second = hostless.connect(link, room="twice", seat_token=first.seat_token)
assert second.wait()["seat"] == seat
try:
    first.wait(lambda _: False)
except hostless.SessionError as error:
    print(error.reason, first.move("play", 1).exception().status, second.move("play", "one").exception().status)
`

describe.skipIf(python === null)("the Python client", () => {
  const run = installed(python)

  it("applies 300 actions once each through two kills, and reports mistakes", async () => {
    const servers = threeServers("Raft")
    await servers.start("ABC")
    await servers.allVote()
    const links = () => Object.values(servers.nodes).map(({ page }) => page)

    const example = run(join(client, "../../docs/examples/player.py"), ...links())
    const wrong = run("-c", mistakes, links()[0]!, `http://${new Lan().nextAddress()}:9/`)
    await Promise.all([example.end(90_000), wrong.end(90_000)])
    assert.equal(example.stdout + example.stderr, "seat 1\nview [7]\n")
    assert.equal(wrong.stdout + wrong.stderr, "key no-room invalid unreachable\ntoken cancelled refused\n")

    const player = run("-c", sender, ...links())
    for (const pause of [100, 200]) {
      await eventually("the pause", async () => player.stdout.includes(`paused ${pause}`) || null, {
        timeoutMs: 90_000
      })
      const statuses = await servers.allVote()
      // The client has begun with A. The second victim is the host, unless that is the only other server it knows.
      const host = statuses.find(({ role }) => role === "host")!.name
      const victim = pause === 100 ? "A" : host === "A" ? "B" : host
      player.child.stdin!.write("\n")
      await eventually("a move", async () => servers.keysOf(pause) > 0 || null, { everyMs: 5 })
      await servers.nodes[victim]!.kill()
      if (pause === 100) await servers.start(victim)
    }
    await player.end(120_000)
    assert.equal(player.stderr, "")
    const moves = Array.from({ length: 300 }, (_, move) => move)
    assert.deepEqual(JSON.parse(player.stdout.trim().split("\n").at(-1)!), [moves, true, []])
  })

  it("is typed", () => {
    const args = [
      "-m",
      "mypy",
      "--strict",
      "--cache-dir",
      temporaryDirectory(),
      "hostless",
      "../../docs/examples/player.py"
    ]
    const { status, stdout } = spawnSync(python!, args, { cwd: client, encoding: "utf8" })
    assert.equal(status, 0, stdout)
  })
})

it("a client that sends JSON to the binary session is told where to go", async () => {
  const { page, url } = await new Lan().start({ bots: 0 })
  const socket = new WebSocket(`${url.replace("http", "ws")}/session`, {
    headers: { "hostless-key": page.split("key=")[1]! }
  })
  socket.on("open", () => socket.send("{}"))
  const text = await new Promise((resolve) => socket.on("message", (data, isBinary) => isBinary || resolve(`${data}`)))
  socket.terminate()
  assert.include(text as string, "?json=1")
})
