import { assert, describe, it } from "vitest"
import { type Carriers, RouteFinder, type Steps } from "../../src/core/network/RouteFinder.ts"
import type { PeerId } from "../../src/protocol/Ids.ts"
import { carriersMax } from "../../src/protocol/Relay.ts"

const idOf = (name: string): PeerId => name as PeerId
const carriers = (names: string): Carriers => [...names].map(idOf)

/** Drives one node's route search and describes it in short strings. `D by BC` is a link to D relayed by B and C. */
class Script {
  private readonly routeFinder: RouteFinder
  now = 0

  constructor(self: string, neighbours: string) {
    this.routeFinder = new RouteFinder(idOf(self))
    for (const neighbour of neighbours) this.routeFinder.linked(idOf(neighbour), [], 0)
  }

  up(peer: string, via = ""): void {
    this.routeFinder.linked(idOf(peer), carriers(via), this.now)
  }

  down(peer: string): void {
    this.routeFinder.lost(idOf(peer), this.now)
  }

  hears(peer: string, heard: boolean): void {
    this.routeFinder.hears(idOf(peer), heard, this.now)
  }

  hosts(peer: string): void {
    this.routeFinder.reigns(idOf(peer), true, this.now)
  }

  tells(from: string, ...heard: ReadonlyArray<string>): void {
    const all = heard.map((one) => one.split(" by "))
    this.routeFinder.hasTold(idOf(from), {
      heard: all.map(([peer, via]) => ({ peerId: idOf(peer!), via: carriers(via ?? "") }))
    })
  }

  settles(peer: string): void {
    this.routeFinder.settled(idOf(peer), this.now)
  }

  /** Its actions within that time, with timestamps. */
  passes(ms: number): ReadonlyArray<string> {
    const until = this.now + ms
    const done: Array<string> = []
    while (true) {
      const steps = this.routeFinder.next(this.now)
      done.push(...textsOf(steps).map((text) => `${this.now}: ${text}`))
      if (steps.dueAt === null || steps.dueAt > until) break
      assert.isAbove(steps.dueAt, this.now, "it never has the same moment again")
      this.now = steps.dueAt
    }
    this.now = until
    return done
  }
}

const nameOf = (peerId: PeerId, via: Carriers): string => via.length === 0 ? peerId : `${peerId} by ${via.join("")}`

const textsOf = ({ dials, over, tell }: Steps): ReadonlyArray<string> => [
  ...over.map((peer) => `gives up ${peer}`),
  ...dials.map(({ peerId, via }) => `dials ${nameOf(peerId, via)}`),
  ...tell === null
    ? []
    : [`tells ${tell.to.join("")} of ${tell.message.heard.map(({ peerId, via }) => nameOf(peerId, via)).join(", ")}`]
]

/** The same, without route advertisements. */
const dialsOf = (texts: ReadonlyArray<string>) => texts.filter((text) => !text.includes("tells"))

describe("relayed routes", () => {
  it("reach a peer through the only neighbour that hears it", () => {
    const node = new Script("A", "B")
    node.tells("B", "A", "C")
    assert.deepStrictEqual(node.passes(1_000), ["50: tells B of B", "100: dials C by B"])
    node.settles("C")
    node.up("C", "B")
    assert.deepStrictEqual(node.passes(1_000), ["1050: tells B of C by B, B"])
  })

  it("are dialled a little later by the node with the higher id", () => {
    const node = new Script("C", "B")
    node.tells("B", "A", "C")
    assert.deepStrictEqual(dialsOf(node.passes(1_000)), ["200: dials A by B"])
  })

  it("extend a neighbour's relayed link, shortest first and without loops", () => {
    const node = new Script("A", "BC")
    node.tells("B", "A", "E by CD", "F by A", "G by CA")
    node.tells("C", "A", "E by D")
    assert.deepStrictEqual(dialsOf(node.passes(150)), ["100: dials E by CD"])
    node.settles("E")
    assert.deepStrictEqual(dialsOf(node.passes(150)), ["250: dials E by BCD"])
  })

  it("have a limited number of hops", () => {
    const node = new Script("A", "B")
    const long = "CDEFGHIJKLM".slice(0, carriersMax)
    node.tells("B", `X by ${long}`, `Y by ${long.slice(1)}`)
    assert.deepStrictEqual(dialsOf(node.passes(150)), [`100: dials Y by B${long.slice(1)}`])
  })

  it("are sought for a peer that only others still hear, and dropped when it is heard again", () => {
    const node = new Script("A", "BC")
    node.tells("B", "A", "C")
    assert.isEmpty(dialsOf(node.passes(1_000)))
    node.hears("C", false)
    assert.deepStrictEqual(node.passes(300), ["1030: dials C by B", "1050: tells BC of B"])
    node.hears("C", true)
    assert.deepStrictEqual(dialsOf(node.passes(1_000)), ["1300: gives up C"])
  })

  it("are not sought for a peer that nobody hears", () => {
    const node = new Script("A", "BC")
    node.tells("B", "A", "C")
    node.hears("C", false)
    node.passes(20)
    node.tells("B", "A")
    assert.isEmpty(dialsOf(node.passes(1_000)))
  })

  it("change when their first relay goes down or loses the peer", () => {
    const node = new Script("A", "BC")
    node.tells("B", "A", "D")
    node.tells("C", "A", "D")
    assert.deepStrictEqual(dialsOf(node.passes(150)), ["100: dials D by B"])
    node.tells("B", "A")
    assert.deepStrictEqual(dialsOf(node.passes(150)), ["150: gives up D", "150: dials D by C"])
    node.up("D", "C")
    node.passes(100)
    node.down("D")
    node.down("C")
    node.tells("B", "A", "D")
    assert.deepStrictEqual(dialsOf(node.passes(150)), ["500: dials D by B"])
  })

  it("are replaced by shorter ones, and never replace a direct link", () => {
    const node = new Script("A", "BC")
    node.up("E", "BD")
    node.tells("B", "A", "C", "E by D")
    assert.isEmpty(dialsOf(node.passes(1_000)))
    node.tells("C", "A", "E")
    assert.deepStrictEqual(dialsOf(node.passes(1_000)), ["1030: dials E by C"])
  })

  it("prefer the host and its successor when there are too many peers", () => {
    const names = Array.from({ length: 63 }, (_, i) => String.fromCharCode(200 + i))
    const node = new Script("A", names.join(""))
    const [host] = names
    assert.deepStrictEqual(node.passes(100), [`50: tells ${names.join("")} of ${names.slice(-4).reverse().join(", ")}`])
    node.hosts(host!)
    const [told] = node.passes(100)
    assert.strictEqual(told!.split(" of ")[1], [host, ...names.slice(-3).reverse()].join(", "))
  })

  it("are retried with backoff", () => {
    const node = new Script("A", "B")
    node.tells("B", "A", "C")
    let dials = 0
    for (let i = 0; i < 600; i++) {
      const done = dialsOf(node.passes(100))
      dials += done.length
      if (done.length > 0) node.settles("C")
    }
    assert.isAtMost(dials, 25, "in a minute")
    assert.isAtLeast(dials, 15)
  })
})
