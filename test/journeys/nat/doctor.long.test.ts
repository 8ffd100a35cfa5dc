/** `hostless doctor` against real coturn, behind each kind of NAT. */
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { assert, describe, test } from "vitest"
import { run, temporaryDirectory } from "../process/nodes.ts"
import { missing, serverAddresses, startInternet } from "./internet.ts"
import { startCoturn, startMeet, startNostr, startStatic, stunUrls, turnUrls, turnUser } from "./servers.ts"
import { doctorAt, newLink, siteWith, startAt } from "./sites.ts"

const stun = stunUrls.flatMap((url) => ["--stun", url])
const turn = (password = turnUser.credential, urls = turnUrls) => [
  ...urls.flatMap((url) => ["--turn", url]),
  `--turn-user=${turnUser.username}`,
  `--turn-password=${password}`
]

describe.skipIf(missing !== null)(`hostless doctor (needs ${missing ?? "nothing more"})`, () => {
  test.each(
    [
      ["open", "none", "", 0, "meeting stun stun udp nat turn turn"],
      ["port-restricted", "cone", "", 0, "meeting stun stun udp nat turn turn"],
      ["symmetric", "strict", "strict-nat-here", 1, "meeting stun stun udp turn turn"],
      ["udp-blocked", "unknown", "stun-unreachable", 1, "meeting turn"]
    ] as const
  )("recognises the network of a home that is %s", async (nat, kind, codes, code, passed) => {
    const internet = await startInternet()
    await startCoturn(internet)
    const relay = ["--relay", (await startNostr(internet)).url]
    const home = await internet.addHome(nat, { delayMs: 20 })
    const alone = await doctorAt(home, [...relay, ...stun])
    assert.deepEqual([alone.nat, alone.codes, alone.code], [kind, codes, code])
    const helped = await doctorAt(home, [...relay, ...stun, ...turn()])
    assert.deepEqual([helped.passed, helped.code], [passed, 0])
    // No answer can be faster than the line.
    for (const { rttMs, step } of helped.checks) assert.isAtLeast(rttMs ?? Infinity, step === "stun" ? 0 : 20, step)
  })

  test("names a wrong password, a dead server, and a server that relays nothing", async () => {
    const internet = await startInternet()
    const login = ["--lt-cred-mech", `--user=${turnUser.username}:${turnUser.credential}`]
    await startCoturn(internet, [...login, "--denied-peer-ip=0.0.0.0-255.255.255.255"])
    const home = await internet.addHome("symmetric")
    const [address] = serverAddresses
    const dead = [`turn:${address}:9`, `turn:${address}:9?transport=tcp`]
    const [refused, silent, useless] = [
      await doctorAt(home, turn("wrong")),
      await doctorAt(home, ["--relay", `ws://${address}:9`, "--stun", stunUrls[0]!, ...turn("any", dead)]),
      await doctorAt(home, turn())
    ]
    assert.equal(refused.codes, "turn-refused turn-refused")
    assert.equal(refused.nat, "unknown", "one STUN answer cannot show a strict NAT")
    assert.equal(silent.codes, "meeting-unreachable turn-unreachable turn-unreachable")
    assert.equal(useless.codes, "turn-no-traffic turn-no-traffic")
    assert.deepEqual([refused.code, silent.code, useless.code], [1, 1, 1])
  })

  test("looks into a link's room, and tries the frames and the credentials URL", async () => {
    const internet = await startInternet()
    const answers = siteWith({ iceServers: [{ urls: turnUrls, ...turnUser }] })
    await startCoturn(internet)
    const foreign = `${(await startStatic(internet, answers)).url}hostless.json`
    const link = newLink((await startMeet(internet, siteWith({ turnCredentials: "./missing" }))).url)
    const home = await internet.addHome("udp-blocked")
    const empty = await doctorAt(home, [link])
    assert.deepEqual([empty.codes, empty.code], ["nobody credentials-failed no-stun", 1])

    const host = await startAt(await internet.addHome("open"), ["play", "--headless", "--private", "--join", link])
    const occupied = await doctorAt(home, [link, "--turn-credentials", foreign])
    assert.deepEqual([occupied.passed, occupied.code], ["meeting frames room turn", 0])
    assert.match(occupied.checks.find(({ step }) => step === "credentials")!.detail, /Access-Control-Allow-Origin/)
    assert.deepInclude(host.status().routes, { peers: [] })
  })
})

test("hostless doctor warns of a malformed ICE server, and goes on", async () => {
  const { stdout } = await run(["doctor", siteWith({ iceServers: [{ urls: 7 }] }), "--ip", "127.0.0.1"])
  assert.match(stdout, /warning +Settings +\(no URL\): It is ignored[^]*No TURN server is named/)
})

test("hostless doctor explains bad input, and never prints an invitation or a password", async () => {
  const folder = temporaryDirectory()
  writeFileSync(join(folder, "broken.json"), "{")
  const link = newLink("http://127.0.0.1:9/")
  const cases: ReadonlyArray<readonly [ReadonlyArray<string>, RegExp]> = [
    [[], /There is no default/],
    [[link], /Cannot read http:\/\/127.0.0.1:9\/hostless.json/],
    [[link.slice(0, -1)], /invitation/],
    [[link.replace("http://", "")], /invitation/],
    [["game.example"], /neither a file nor an address/],
    [["http://ada:secret@127.0.0.1:9/"], /must not hold a password/],
    [[folder], /Cannot read .*hostless.json/],
    [[join(folder, "broken.json")], /not JSON/],
    [[siteWith({ relays: "ws://127.0.0.1:9" })], /"relays" must be a list/],
    [[siteWith({ relays: ["./meet"] })], /relative to the page/],
    [["--turn", "turn:ada:secret@127.0.0.1"], /--turn takes a URL/],
    [["--turn", "turn:127.0.0.1"], /--turn needs --turn-user/]
  ]
  for (const [args, message] of cases) {
    const { code, stderr, stdout } = await run(["doctor", ...args, "--ip", "127.0.0.1"])
    assert.match(stderr, message)
    assert.notMatch(stderr, /secret|h1-\w{20}/)
    assert.deepEqual([code, stdout], [1, ""])
  }
})
