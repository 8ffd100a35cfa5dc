/** What terminals show when players cannot connect. */
import { assert, describe, test } from "vitest"
import { eventually } from "../process/nodes.ts"
import { missing, startInternet } from "./internet.ts"
import { startCoturn, startMeet, stunUrls, turnUrls, turnUser } from "./servers.ts"
import { type AtHome, newLink, siteWith, startAt } from "./sites.ts"

const play = (link: string, ...args: ReadonlyArray<string>) => ["play", "--headless", "--join", link, ...args]
const withoutFrames = ["--room-quota", "0"]

const diagnosed = async ({ run, until }: AtHome, code: string): Promise<string> => {
  const { diagnoses } = await until(code, (status) => status.diagnoses?.[0]?.code === code)
  await eventually("the log line", async () => run.stderr.includes(`diagnosis=${code}`) || null)
  return diagnoses![0]!.causes.join(" ")
}

describe.skipIf(missing !== null)(`a diagnosis (needs ${missing ?? "nothing more"})`, () => {
  test("follows the state of the servers, and ends when `serve` gets through", async () => {
    const internet = await startInternet()
    const coturn = await startCoturn(internet, ["--lt-cred-mech", `--user=${turnUser.username}:another`])
    const site = siteWith({ iceServers: [{ urls: stunUrls }, { urls: turnUrls, ...turnUser }] })
    const meet = await startMeet(internet, site, ...withoutFrames)
    const link = newLink(meet.url)
    const office = await internet.addHome("symmetric")
    const server = await startAt(office, ["serve", "--join", link])
    await diagnosed(server, "nobody")

    const home = await internet.addHome("symmetric")
    const founder = await startAt(home, play(link, "--private", "--bots", "1"))
    for (const one of [server, founder]) {
      assert.equal(await diagnosed(one, "turn-refused"), "strict-nat-both turn-refused")
    }
    const printed = async (): Promise<string> => {
      const status = home.machine.hostless(["status", "--url", founder.page])
      await status.end()
      return status.stdout
    }
    assert.match(await printed(), /Cannot connect to .* strict NATs.*\(turn-refused\)/)

    await coturn.kill()
    await startCoturn(internet)
    await server.until("the game", ({ clock, diagnoses }) => clock > 0 && diagnoses === undefined)
    assert.match(await printed(), /via TURN/)
    const key = /p1-\w+/.exec(server.run.stdout)![0]
    office.machine.hostless(["join", "--player-key", key, "--cluster", "web", "--ui", "bot", "--name", "Thin"])
    await founder.until("the server's thin client", ({ players }) => players.some(({ name }) => name === "Thin"))
    await meet.run.kill()
    await diagnosed(founder, "meeting-unreachable")
  })

  test.each(
    [
      ["no-stun", {}, withoutFrames],
      ["relay-only-here", { iceServers: [{ urls: stunUrls }], relayOnly: true }, withoutFrames],
      ["credentials-failed", { iceServers: [{ urls: stunUrls }], turnCredentials: "./missing" }, withoutFrames],
      ["turn-unreachable", { iceServers: [{ urls: turnUrls[0]!.replace("3478", "9"), ...turnUser }] }, withoutFrames],
      ["quota-used-up", { iceServers: [{ urls: stunUrls }] }, ["--room-quota", "1"]]
    ] as const
  )("is %s on both sides", async (code, settings, flags) => {
    const internet = await startInternet()
    await startCoturn(internet)
    const link = newLink((await startMeet(internet, siteWith(settings), ...flags)).url)
    const founder = await startAt(await internet.addHome("symmetric"), play(link, "--private", "--bots", "4"))
    const guest = await startAt(await internet.addHome("symmetric"), play(link))
    for (const one of [founder, guest]) await diagnosed(one, code)
  })
})
