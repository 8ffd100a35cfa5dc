import { isIPv6 } from "node:net"
import { assert, it } from "vitest"
import * as IpAddress from "../../src/core/network/IpAddress.ts"

it("recognises the same IPv6 addresses as Node", () => {
  const valid = ["::", "fe80::1%br-lan.7", "::1.2.3.4", "::1:2:3:4:5:6:7", "1:2:3:4:5:6:1.2.3.4", "FD00::"]
  for (const text of [...valid, "", ":", "1::2::3", "[::1]", "10.0.0.1", "10.0.0.1:80", "fffff::", "a:b", "::1%"]) {
    assert.strictEqual(IpAddress.isIPv6(text), isIPv6(text), text)
  }
})

it("does not take a name or a similar address for loopback", () => {
  const loopback = ["127.0.0.1", "127.255.0.9", "::1", "0:0:0:0:0:0:0:1", "::ffff:127.0.0.1"]
  const others = ["127.example", "127.0.0.1.example", "127.0.0.256", "::127.0.0.1", "1::ffff:127.0.0.1", ""]
  assert.deepEqual([...loopback, ...others].filter((text) => IpAddress.isLoopback(IpAddress.plain(text))), loopback)
})

it("converts a mapped address in any notation, and nothing else", () => {
  for (const text of ["::ffff:10.1.2.3", "::FFFF:a01:203", "0:0:0:0:0:ffff:10.1.2.3"]) {
    assert.strictEqual(IpAddress.plain(text), "10.1.2.3")
  }
  for (const text of ["::ffff:1", "::ffff:1:2:3", "::ffff:name"]) assert.strictEqual(IpAddress.plain(text), text)
})

it("tells private addresses from public ones", () => {
  const local = ["10.0.0.1", "127.0.0.1", "169.254.0.1", "172.31.0.1", "192.168.0.1", "FD00::1"]
  const others = ["172.32.0.1", "100.64.0.1", "198.51.100.1", "2001:db8::1", "10.example", ""]
  assert.deepEqual([...local, ...others].filter(IpAddress.isPrivate), local)
})

it("finds the broadcast address only of an IPv4 network", () => {
  const of = (address: string): string => IpAddress.broadcastOf({ address, netmask: "255.255.252.0" })
  assert.deepEqual(["10.1.5.9", "fd00::1"].map(of), ["10.1.7.255", "fd00::1"])
})
