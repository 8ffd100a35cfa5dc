import { assert, it } from "vitest"
import { aloneMs, SelfPromotion, type Situation } from "../../../src/core/tab/roles/SelfPromotion.ts"
import { Epoch } from "../../../src/protocol/Ids.ts"
import { cardOf, idOf } from "./cards.ts"

const at = (events: number) => ({ position: { reign: { epoch: Epoch.make(1), host: idOf(0) }, events } })
const bidder = (tab: number, events: number) => cardOf(tab, { bids: true, ...at(events) })
const replica = (events: number) => cardOf(1, { role: "replica", ...at(events) })
const orphan: Situation = {
  own: cardOf(5, at(10)),
  others: [],
  hasHost: false,
  hearsReplica: false,
  hearsNode: false,
  meeting: "working",
  hasPlayed: true,
  wasLeft: false
}

const outcomeOf = (change: (nowMs: number) => Partial<Situation>) => {
  const policy = new SelfPromotion(0.5, 0)
  for (let nowMs = 0;; nowMs += 100) {
    const move = policy.step({ ...orphan, ...change(nowMs) }, nowMs)
    if (move === "start") return nowMs < aloneMs ? "start" : "start late"
    if (nowMs > 60_000) return move
  }
}

it.each<[string, Partial<Situation>, string]>([
  [
    "has the newest match, though it is slow",
    { own: { ...orphan.own, isSlow: true }, others: [bidder(1, 9)] },
    "start"
  ],
  ["is as new as a faster one", { own: { ...orphan.own, isSlow: true }, others: [bidder(9, 10)] }, "bid"],
  ["hears two better bids", { others: [bidder(1, 10), bidder(9, 11)] }, "wait"],
  ["hears nobody", {}, "start late"],
  ["was left by its replica", { wasLeft: true }, "start"],
  ["was left before the others can have noticed", { wasLeft: true, isEarly: true }, "bid"],
  ["has lost the meeting", { meeting: "failed" }, "rest"],
  ["returns offline", { meeting: "failed", hasPlayed: false }, "start"],
  ["hears a replica that it cannot reach", { hearsReplica: true }, "rest"],
  ["still hears a replica, and a bid with an older match", { hearsReplica: true, others: [bidder(9, 9)] }, "bid"],
  ["still hears a replica, and a bid with the same match", { hearsReplica: true, others: [bidder(9, 10)] }, "rest"],
  ["still waits for a newer replica, and hears an older bid", { others: [replica(11), bidder(9, 9)] }, "bid"],
  ["hears only a Node process", { hearsNode: true }, "start"],
  ["is newer than a waiting replica", { others: [replica(9)] }, "start"],
  ["is as new as a waiting replica", { others: [replica(10)] }, "rest"],
  ["has a host", { others: [replica(9)], hasHost: true }, "rest"],
  ["has other rules", { others: [{ ...replica(9), rules: { version: 2, oldest: 1 } }], hasHost: true }, "start"]
])("a light client that %s", (_, change, outcome) => assert.equal(outcomeOf(() => change), outcome))

it("gives the replicas time to return after an outage", () =>
  assert.equal(outcomeOf((nowMs) => nowMs < 1_000 ? { meeting: "failed" } : { others: [bidder(9, 1)] }), "start late"))
