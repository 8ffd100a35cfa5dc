import { assert, it } from "vitest"
import { Coordinator } from "../../../src/core/tab/roles/Coordinator.ts"
import type { Card } from "../../../src/protocol/Card.ts"
import { cardOf, idOf } from "./cards.ts"

/** Tabs that obey a coordinator. The first three are replicas, unless their fields say otherwise. */
class Party {
  readonly cards: Array<Card>
  readonly started: Array<number> = []
  silent: ReadonlyArray<number> = []
  stuck: ReadonlyArray<number> = []
  overloaded: ReadonlyArray<number> = []
  host = 0
  nowMs = 0
  private coordinator = new Coordinator()

  constructor(size: number, fields: Record<number, Partial<Card>> = {}) {
    this.cards = Array.from(
      { length: size },
      (_, tab) => cardOf(tab, { ...tab < 3 && { role: "replica", holdsMatch: true }, ...fields[tab] })
    )
  }

  get replicas() {
    return this.cards.flatMap(({ role }, tab) => role === "replica" ? tab : [])
  }

  set(tab: number, fields: Partial<Card>) {
    this.cards[tab] = { ...this.cards[tab]!, ...fields }
  }

  run(ms: number) {
    for (const endMs = this.nowMs + ms; this.nowMs < endMs; this.nowMs += 250) this.step()
    return this
  }

  private step() {
    const heard = this.replicas.filter((tab) => !this.silent.includes(tab))
    const inStep = heard.filter((tab) => this.cards[tab]!.holdsMatch).map(idOf)
    const { demoted, handOverTo, promoted } = this.coordinator.step({
      host: idOf(this.host),
      cards: this.cards.map((card) => ({ ...card, host: idOf(this.host) })),
      wanted: 3,
      heard: new Set(heard.map(idOf)),
      inStep: new Set(inStep),
      overloaded: this.overloaded.map(idOf)
    }, this.nowMs)
    if (demoted.length > 0) assert.isAtLeast(inStep.filter((id) => !demoted.includes(id)).length, 3)
    assert.notInclude(demoted, idOf(this.host))
    for (const [tab, { id, role }] of this.cards.entries()) {
      if (this.silent.includes(tab)) continue
      if (id === handOverTo) [this.host, this.coordinator] = [tab, new Coordinator()]
      if (demoted.includes(id)) this.set(tab, { role: "light", holdsMatch: false })
      if (role === "starting" && !this.stuck.includes(tab)) this.set(tab, { role: "replica", holdsMatch: true })
      if (!promoted.includes(id)) continue
      this.set(tab, { role: "starting" })
      this.started.push(tab)
    }
  }
}

const light = { role: "light", holdsMatch: false } as const

it.each<Partial<Card>>([{ tab: "hidden" }, { isSlow: true }, { isRelayed: true }, { isUnsaved: true }])(
  "a tab with %j is not chosen, and is replaced even as the host",
  (drawback) => {
    assert.deepEqual(new Party(4, { 2: { ...light, ...drawback } }).run(60_000).started, [3])
    const party = new Party(5, { 0: drawback })
    assert.deepEqual(party.run(4_000).started, [])
    assert.deepEqual(party.run(60_000).replicas, [1, 2, 3])
    assert.deepEqual(party.started, [3])
  }
)

it("a slow tab is promoted only when no fast one can run the match", () => {
  const party = new Party(2, { 1: { ...light, isSlow: true } })
  assert.deepEqual(party.run(60_000).started, [])
  party.set(0, { tab: "suspending" })
  assert.deepEqual(party.run(250).started, [1])
})

it("passes over candidates that are silent, lack the engine, or never come up", () => {
  const party = new Party(8, { 2: light, 3: { lacksEngine: true } })
  ;[party.silent, party.stuck] = [[2], [4]]
  assert.deepEqual(party.run(30_000).replicas, [0, 1, 5])
  party.silent = party.stuck = []
  assert.deepEqual(party.run(30_000).replicas, [0, 1, 5])
  assert.deepEqual(party.started, [4, 5])
})

it("starts few engines if none comes up", () => {
  const party = new Party(30, { 1: light, 2: light })
  party.stuck = [...party.cards.keys()]
  assert.isAtMost(party.run(30_000).started.length, 4)
  assert.isAtMost(party.run(600_000).started.length, 6)
})

it("does not demote a replica that has not synced", () => {
  const party = new Party(4, { 3: { role: "replica", holdsMatch: false, tab: "hidden" } })
  assert.include(party.run(120_000).replicas, 3)
  party.set(3, { holdsMatch: true })
  assert.deepEqual(party.run(250).replicas, [0, 1, 2])
})

it("replaces an overloaded replica only if the others keep up", () => {
  const party = new Party(30)
  party.overloaded = [0, 1, 2]
  assert.deepEqual(party.run(120_000).started, [])
  party.overloaded = [1]
  assert.deepEqual(party.run(120_000).replicas, [0, 2, 3])
})

it("grows patient with replicas that keep falling silent", () => {
  const party = new Party(30)
  for (let round = 0; round < 60; round++) {
    party.silent = party.replicas.slice(1, 2)
    party.run(5_000).silent = []
    party.run(5_000)
  }
  assert.isAtMost(party.started.length, 2)
})

it("does not count its own pause against others", () => {
  const party = new Party(5)
  party.silent = [1, 2]
  party.run(250).nowMs += 60_000
  assert.deepEqual(party.run(500).started, [])
})
