/** `--textbook` on real nodes. */
import { assert, test } from "vitest"
import { relaxed } from "./machine.ts"
import { agreed, eventually, Lan, settled, untilAll } from "./nodes.ts"

test("killing the host of five nodes logs ELECTION, OK and COORDINATOR in the textbook's order", async () => {
  // The timeouts are long, so that a busy machine cannot make an answer late.
  const env = { ...relaxed(), HOSTLESS_OK_MS: "2000", HOSTLESS_COORDINATOR_MS: "8000" }
  const started = await new Lan().startAll(5, { env, args: ["--textbook", "--log-level", "info"] })
  const statuses = await untilAll("the highest to host", started, settled)
  const ids = statuses.map(({ peerId }) => peerId)
  const nodes = ids.toSorted().map((id) => started[ids.indexOf(id)]!)
  const [survivors, killedAt] = [nodes.slice(0, 4), new Date().toISOString()]
  await nodes[4]!.kill()
  await untilAll("another host", survivors, (status, all) => agreed(status, all) && status.epoch! > statuses[0]!.epoch!)

  const letterOf = (name: string): string => "ABCDE"[nodes.findIndex((node) => node.name === name)] ?? "E"
  const logged = () =>
    survivors.flatMap(({ name, stderr }) =>
      Array.from(
        stderr.matchAll(/^timestamp=(\S+) .*message="(ELECTION|OK|COORDINATOR) sent".* to=(\S+)/gm),
        ([, at, message, to]) => ({ at: at!, message, route: letterOf(name) + letterOf(to!) })
      )
    ).filter(({ at }) => at >= killedAt)
  const sent = (name: string) => logged().filter(({ message }) => message === name)
  const routes = (name: string) => [...new Set(sent(name).map(({ route }) => route))].sort().join(" ")
  await eventually("the log lines", async () => routes("COORDINATOR") === "DA DB DC" || null)

  assert.equal(routes("ELECTION"), "AB AC AD AE BC BD BE CD CE DE")
  assert.equal(routes("OK"), "BA CA CB DA DB DC")
  for (const { at, route: [from, to] } of sent("OK")) {
    assert.isTrue(sent("ELECTION").some((one) => one.route === `${to}${from}` && one.at <= at))
    assert.isTrue(sent("COORDINATOR").every((one) => one.at >= at))
  }
})
