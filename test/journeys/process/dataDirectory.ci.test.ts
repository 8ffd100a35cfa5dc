/** With --data-dir, a restarted node keeps its identity. An unusable directory is refused with advice. */
import { strict as assert } from "node:assert"
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { test } from "vitest"
import { slow } from "../../setup/slow.ts"
import { agreed, eventually, Lan, run, temporaryDirectory, untilAll } from "./nodes.ts"

interface Kept {
  readonly peerId: string
  readonly incarnation: number
  readonly reign: { readonly epoch: number; readonly members: ReadonlyArray<string> } | null
}

const keptIn = (directory: string): Kept => JSON.parse(readFileSync(join(directory, "identity.json"), "utf8"))

const refused = (directory: string) => {
  const lan = new Lan()
  return run([...lan.headless(), "--data-dir", directory])
}

test("the id stays, the incarnation grows, and the accepted reign is never forgotten, however the node ends", async () => {
  const lan = new Lan()
  const directory = join(temporaryDirectory(), "made", "by", "the node")
  const other = await lan.start()
  let before: Kept | null = null
  for (const signal of ["SIGKILL", "SIGTERM", "SIGKILL"] as const) {
    const node = await lan.start({ args: ["--data-dir", directory] })
    const nodes = [node, other]
    const [status] = await untilAll("a common host", nodes, (status, all) => agreed(status, all) && status.clock > 0)
    const kept = keptIn(directory)
    assert.equal(kept.peerId, status!.peerId)
    assert.ok(kept.reign!.epoch >= status!.epoch!)
    if (before !== null) {
      assert.equal(kept.peerId, before.peerId)
      assert.equal(kept.incarnation, before.incarnation + 1)
      assert.ok(kept.reign!.epoch >= before.reign!.epoch)
    }
    node.signal(signal)
    await node.end()
    before = keptIn(directory)
    // The other node keeps playing, and reconnects when this one returns.
    await untilAll("the other to host", [other], (status) => status.role === "host")
  }
  const rest = readdirSync(directory).filter((name) => !["identity.json", "journal", "page.json"].includes(name))
  assert.ok(rest.length <= 1 && rest.every((name) => name.startsWith("lock-")), `left behind: ${rest.join(", ")}`)
})

slow(test)("a second process on one directory is refused, and the first plays on", async () => {
  const lan = new Lan()
  const directory = temporaryDirectory()
  const node = await lan.start({ args: ["--data-dir", directory] })
  const [before] = await untilAll("a host", [node], agreed)
  const second = await refused(directory)
  assert.equal(second.code, 1)
  assert.equal(second.stdout, "")
  assert.match(
    second.stderr,
    /^hostless: .* is in use by another node\. Stop that node, or give this one/
  )
  await untilAll("the first to play on", [node], (status) => status.clock > before!.clock + 30)
  assert.equal(keptIn(directory).incarnation, 1)

  // A killed process's lock is free at once.
  node.signal("SIGKILL")
  await node.end()
  const again = await lan.start({ args: ["--data-dir", directory] })
  await untilAll("a host", [again], agreed)
  assert.equal(keptIn(directory).incarnation, 2)
})

slow(test)("a member of a majority does not start without one, until its election is deleted", async () => {
  const lan = new Lan()
  const directory = temporaryDirectory()
  const member = await lan.start({ args: ["--quorum", "--data-dir", directory] })
  const other = await lan.start({ args: ["--election", "raft"] })
  await eventually("two members", async () => keptIn(directory).reign?.members.length === 2 || null)
  await Promise.all([member.kill(), other.kill()])
  const { reign } = keptIn(directory)
  const { code, stderr } = await refused(directory)
  assert.equal(code, 1)
  assert.match(stderr, /needs a majority\. Start the node with --quorum or --election raft\./)
  assert.deepEqual(keptIn(directory).reign, reign)

  rmSync(join(directory, "election"), { recursive: true })
  await untilAll("a host", [await lan.start({ args: ["--data-dir", directory] })], agreed)
})

slow(test)("a directory that cannot be created or written is refused", async () => {
  const file = join(temporaryDirectory(), "file")
  writeFileSync(file, "")
  for (const directory of [file, join(file, "below"), "/sys/hostless"]) {
    const { code, stderr, stdout } = await refused(directory)
    assert.deepEqual([code, stdout], [1, ""], stderr)
    assert.ok(stderr.startsWith("hostless: ") && stderr.includes(directory), stderr)
    assert.match(stderr, /Choose a directory that this user can write to\. See --data-dir\.$/m)
  }
})

slow(test)("a foreign identity file is refused and left unchanged", async () => {
  const directory = temporaryDirectory()
  for (const text of ["", "{", "{\"hostless\":1}", `{"hostless":1,"peerId":"${"x".repeat(100_000)}"}`]) {
    mkdirSync(directory, { recursive: true })
    writeFileSync(join(directory, "identity.json"), text)
    const { code, stderr, stdout } = await refused(directory)
    assert.deepEqual([code, stdout], [1, ""], stderr)
    assert.match(
      stderr,
      /identity\.json is not a valid identity file and was left unchanged\. Restore it from a backup/
    )
    assert.equal(readFileSync(join(directory, "identity.json"), "utf8"), text)
  }
})
