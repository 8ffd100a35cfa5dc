import { assert, describe, it } from "vitest"
import * as Faults from "../../src/programs/measure/bench/lan/Faults.ts"

const addressOf = (place: number) => `10.77.0.${place + 1}`
const rules = (faults: Faults.Faults, place: number) =>
  Faults.table(faults, place, addressOf).split("\n").filter((line) => line.startsWith("-A"))

describe("LAN faults", () => {
  it("are off by default", () => {
    assert.strictEqual(Faults.table(Faults.none, 0, addressOf), "*filter\n:INPUT ACCEPT\nCOMMIT\n")
  })

  it("can block all traffic between two sides", () => {
    const faults = Faults.split([0, 1], [2, 3])
    assert.deepStrictEqual(rules(faults, 0), ["-A INPUT -s 10.77.0.3 -j DROP", "-A INPUT -s 10.77.0.4 -j DROP"])
    assert.deepStrictEqual(rules(faults, 3), ["-A INPUT -s 10.77.0.1 -j DROP", "-A INPUT -s 10.77.0.2 -j DROP"])
    assert.deepStrictEqual(rules(faults, 4), [])
  })

  it("can block traffic in one direction only", () => {
    const faults = Faults.oneWay([0], [1, 2])
    assert.deepStrictEqual(rules(faults, 0), ["-A INPUT -s 10.77.0.2 -j DROP", "-A INPUT -s 10.77.0.3 -j DROP"])
    assert.deepStrictEqual(rules(faults, 1), [])
  })

  it("can block datagrams in one direction between every pair of nodes", () => {
    const faults = Faults.blocked([0, 1, 2])
    assert.deepStrictEqual(rules(faults, 0), [
      "-A INPUT -s 10.77.0.2 -p udp -j DROP",
      "-A INPUT -s 10.77.0.3 -p udp -j DROP"
    ])
    assert.deepStrictEqual(rules(faults, 1), ["-A INPUT -s 10.77.0.3 -p udp -j DROP"])
    assert.deepStrictEqual(rules(faults, 2), [])
  })

  it("can drop large packets in one direction", () => {
    const faults = Faults.narrow([0], [1])
    assert.deepStrictEqual(rules(faults, 0), ["-A INPUT -s 10.77.0.2 -m length --length 577:65535 -j DROP"])
    assert.deepStrictEqual(rules(faults, 1), [])
  })

  it("can drop a fraction of incoming packets", () => {
    assert.deepStrictEqual(rules(Faults.loss(0.05), 2), [
      "-A INPUT ! -i lo -m statistic --mode random --probability 0.05 -j DROP"
    ])
  })
})
