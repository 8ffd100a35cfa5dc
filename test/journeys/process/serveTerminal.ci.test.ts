/** What `serve` prints for a person, and for a script. */
import { describe, expect, test } from "vitest"
import { has } from "./commands.ts"
import { eventually, Lan, node, program, Run, temporaryDirectory } from "./nodes.ts"

const key = "0123456789abcdef".repeat(2)
const env = { GAME_QUIET: "0", GAME_KEY: key }

describe.each([[[]], [["--storage", "embedded"]]])("serve %j", (storage) => {
  const command = () => ["serve", "--game", "gather", "--data-dir", temporaryDirectory(), ...storage]

  test.skipIf(!has("script"))("prints two links and no log in a terminal", async () => {
    const line = [node, program, ...command(), "--share", "--ip", new Lan().nextAddress(), "--http-port", "0"].join(
      "' '"
    )
    const terminal = new Run([], env, ["script", "-qec", `exec '${line}'`, "/dev/null"], "pipe")
    await eventually("the introduction", async () => terminal.stdout.includes("Ctrl-C") || null)
    const [own, players] = terminal.stdout.match(/http\S+/g)!
    await eventually("readiness", async () => (await fetch(new URL("/ready", own))).ok || null)
    expect(terminal.stdout).toMatch(/^For you: .*\r\nFor players: /)
    expect(own).not.toContain(key)
    expect(players).toBe(new URL(`#key=${key}`, own).href)
    expect(terminal.stdout).not.toMatch(/level=|▄/)
    expect(terminal.stdout).toMatch(/on this machine only[^]*choose another --ip/)
    terminal.child.stdin!.write("\x03")
    await terminal.end()
  })

  test("offers phones no loopback address, even with --share", async () => {
    const server = await new Lan().start({ command: [...command(), "--share"], env })
    await eventually("the introduction", async () => server.stderr.includes("Ctrl-C") || null)
    expect(server.stdout).not.toMatch(/Phones|▄/)
    expect(server.stderr).toMatch(/Phones: +cannot connect/)
  })

  test("offers phones its public address, even on loopback", async () => {
    const server = await new Lan().start({ command: [...command(), "--origin", "https://game.example"], env })
    await eventually("the introduction", async () => server.stderr.includes("Ctrl-C") || null)
    expect(server.stdout).toContain("Phones and other machines: https://game.example/")
    expect(server.stderr).toMatch(/Phones: +scan the QR code/)
  })

  test("starts with the players' link anywhere else", async () => {
    const server = await new Lan().start({ command: command(), env })
    expect(await server.firstLine()).toBe(`${server.url}/#key=${key}`)
    expect(server.page).not.toContain(key)
    if (storage.length > 0) await eventually("its log", async () => server.stderr.includes("level=INFO") || null)
  })
})
