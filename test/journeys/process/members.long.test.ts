/** Removing nodes from a private cluster, and its thin clients: real processes, as users start them. */
import { Redacted } from "effect"
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { assert, describe, it, onTestFinished } from "vitest"
import { WebSocket } from "ws"
import { connect } from "../../../src/browser/client/connect.ts"
import * as Invitation from "../../../src/protocol/Invitation.ts"
import { Gather } from "../../../src/showcase/games/gather/Gather.ts"
import { relaxed } from "./machine.ts"
import { agreed, eventually, Lan, type RealNode, run, split, untilAll } from "./nodes.ts"

const invitation = Invitation.create()
const env = { ...relaxed(), GAME_JOIN: Redacted.value(invitation) }
const playerKey = Redacted.value(Invitation.playerKeyOf(invitation))

const members = (node: RealNode, ...args: ReadonlyArray<string>) =>
  run(["members", args[0]!, "--url", node.page, ...args.slice(1)])

const assertStopped = async (node: RealNode, why: RegExp): Promise<void> => {
  assert.strictEqual((await node.end(60_000)).code, 1)
  assert.match(node.stderr, why)
}

describe("a private cluster", () => {
  it("keeps a removed node out, also with a fresh key, after the host is killed and after a restart", async () => {
    const [lan, root] = [new Lan(), mkdtempSync(join(tmpdir(), "hostless-test-"))]
    onTestFinished(() => rmSync(root, { recursive: true, force: true }))
    const launch = (name: string, ...args: ReadonlyArray<string>) =>
      lan.launch({ name, env, args: ["--data-dir", join(root, name), "--no-preempt", ...args] })
    const ada = await launch("Ada", "--private").up()
    await untilAll("Ada to host", [ada], agreed)
    const [bo, cy, dee] = await Promise.all([launch("Bo").up(), launch("Cy").up(), launch("Dee").up()])
    const [before] = await untilAll(
      "all to play",
      [ada, bo, cy, dee],
      (one, all) => agreed(one, all) && one.players.length === 4
    )

    const refused = await members(bo, "remove", "Cy")
    assert.strictEqual(refused.code, 1)
    assert.include(refused.stderr, "Only the moderator can do that, on the node \"Ada\"")
    const removal = await members(ada, "remove", "Dee")
    assert.match(removal.stdout, /^The cluster is locked\..*Ada \(this node\).*moderator.*Removed: Dee\n$/s)
    await assertStopped(dee, /hostless: The moderator has removed this node from the cluster\./)
    const after = await untilAll("the others to continue", [ada, bo, cy], agreed)
    for (const { counters, epoch } of after) assert.deepStrictEqual([epoch, counters.regressions], [before!.epoch, 0])

    // The host is also the moderator, so the lock now rests on the two others.
    assert.strictEqual(split([ada, bo, cy], after).host, ada)
    await ada.kill()
    await untilAll("a new host", [bo, cy], (one, all) => agreed(one, all) && one.host !== before!.host)
    await Promise.all([
      assertStopped(launch("Dee"), /hostless: The moderator has removed this node/),
      assertStopped(launch("Dee again"), /hostless: The cluster is locked\./)
    ])

    await Promise.all([bo.kill(), cy.kill()])
    const restarted = await launch("Bo").up()
    await assertStopped(launch("Dee again"), /hostless: The cluster is locked\./)
    assert.isEmpty((await restarted.status()).peers)

    const moderator = await launch("Ada").up()
    assert.include((await members(moderator, "unlock")).stdout, "The cluster is unlocked.")
    await untilAll("a new node to join", [moderator, restarted, await launch("Eve").up()], agreed)

    const file = readdirSync(join(root, "Cy")).find((name) => name.startsWith("members-"))!
    writeFileSync(join(root, "Cy", file), "{")
    await assertStopped(launch("Cy"), /is not a valid list of members and was left unchanged/)
  })

  it("admits thin clients only with the player key, and they keep their seats when a server dies", async () => {
    const lan = new Lan()
    const command = ["serve", "--game", "gather"]
    const first = await lan.start({ command, env, args: ["--private", "--share"] })
    const stranger = lan.join({ args: ["--ui", "none"] })
    const player = lan.join({ args: ["--ui", "none"], env: { GAME_PLAYER_KEY: playerKey } })
    const options = { game: Gather, url: first.url, name: "Mia", WebSocket: WebSocket as never }
    const wrong = await connect({ ...options, key: "0".repeat(32) }).then(() => null, ({ reason }) => reason)
    assert.strictEqual(wrong, "key")
    const room = await connect({ ...options, key: playerKey })
    onTestFinished(room.close)
    assert.include(first.stdout, `Player key: ${playerKey}`)

    const second = await lan.start({ command, env, args: ["--share"] })
    const [seated] = await untilAll(
      "two players",
      [first, second],
      (one, all) => agreed(one, all) && one.players.length === 2
    )
    await eventually("the advice", async () => stranger.stderr.includes("answers only with --player-key") || null)
    await first.kill()
    const seats = new Set(seated!.players.map(({ seat }) => seat))
    await untilAll(
      "both to move with their seats",
      [second],
      ({ peerId, players }) =>
        players.length === 2 &&
        players.every(({ away, node, seat }) => !away && node === peerId && seats.has(seat))
    )
    assert.isTrue(player.running)
    assert.strictEqual(stranger.stdout, "")

    const typo = await run(["join", "--ui", "none", "--ip", lan.nextAddress(), "--player-key", env.GAME_JOIN])
    assert.include(typo.stderr, "This is an invitation. A thin client needs the player key")
    assert.notInclude(typo.stderr, env.GAME_JOIN)
  })
})

it("an open cluster says that it is open, and cannot be locked", async () => {
  const node = await new Lan().start({ env: { GAME_QUIET: "0" } })
  const { code, stderr } = await members(node, "lock")
  assert.strictEqual(code, 1)
  assert.include(stderr, "Start it with --private.")
  await eventually("the introduction", async () => /Access: +open to everybody/.test(node.stdout + node.stderr) || null)
})
