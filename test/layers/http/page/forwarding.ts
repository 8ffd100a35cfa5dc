/** Requests through proxies: the options, the remote address, both forwarding headers, and the address that counts. */
import * as Proxies from "../../../../src/layers/http/Proxies.ts"

const [router, client, forged] = ["10.1.2.3", "198.51.100.7", "192.0.2.1"]
const ranges = { proxies: ["10.0.0.0/8", "fd00::/8"] }
const cases: ReadonlyArray<readonly [Proxies.Options, string, string | undefined, string | undefined, string]> = [
  [ranges, router, `${forged}, ${client}, 10.9.9.9`, undefined, client],
  [ranges, `::ffff:${router}`, client, undefined, client],
  [ranges, "fd00::1", `${client}, [fd00::2]:80`, undefined, client],
  [{ proxies: [`::ffff:${router}`] }, router, client, undefined, client],
  [ranges, client, forged, undefined, client],
  [{ proxyHops: 1 }, router, `${forged}, ${client}`, undefined, client],
  [{ proxyHops: 1 }, router, client, `for=${forged}`, router],
  [{ proxyHops: 1 }, "127.0.0.1", undefined, undefined, "127.0.0.1"],
  [{ proxyHops: 2 }, router, `${forged}, ${client}, 203.0.113.1`, "for=203.0.113.1", client],
  [{ proxyHops: 2 }, router, forged, undefined, router],
  [{ proxyHops: 2 }, router, undefined, `for=${forged}, for="x, for=${client}, for="[fd00::2]"`, client],
  [{ proxyHeader: "X-Real-IP" }, router, forged, undefined, router],
  [{ ...ranges, proxyHops: 1 }, client, forged, undefined, client]
]

export const play = (): string | null => {
  for (const one of cases) {
    const [options, remote, list, forwarded, expected] = one
    const { isHere, name } = Proxies.make(options)!.visitorOf(remote, { "x-forwarded-for": list, forwarded })
    if (isHere) return `local: ${JSON.stringify(one)}`
    if (name !== expected) return `${name === forged ? "forged" : "mistaken"}: ${name} for ${JSON.stringify(one)}`
  }
  return null
}
