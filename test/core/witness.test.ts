import { assert, it } from "vitest"
import { keptMs, pairsPerAddressMax, Witness } from "../../src/core/network/Witness.ts"

const source = "192.0.2.1"

const start = (members = ["ada", "bo"]) => {
  const witness = new Witness("run")
  for (const secret of members) witness.receive(source, ["register", "run", "pair", secret], 0)
  const ask = (secret: string, { run = "run", atMs = 0 } = {}) =>
    witness.receive(source, ["ask", run, "pair", secret], atMs)
  return { witness, ask }
}

it("grants to the first member that asks, however often either asks", () => {
  const { ask } = start()
  assert.deepEqual(["bo", "ada", "bo", "ada"].map((secret) => ask(secret)), [true, false, true, false])
})

it("grants nothing until both members have registered", () => assert.isFalse(start(["ada"]).ask("ada")))

it("grants nothing to a third node, or for another run", () => {
  const { ask } = start(["ada", "bo", "cy"])
  assert.isFalse(ask("cy"))
  assert.isFalse(ask("ada", { run: "earlier" }))
  assert.isTrue(ask("bo"))
})

it("does not grant again after it has forgotten a pair", () => {
  const { ask, witness } = start()
  assert.isTrue(ask("ada"))
  witness.receive(source, ["register", "run", "pair", "bo"], keptMs)
  assert.isFalse(ask("bo", { atMs: keptMs }))
})

it("limits the pairs of one address, and keeps those that it has", () => {
  const { ask, witness } = start()
  const isGranted = (id: string, from = source) => {
    for (const secret of ["a", "b"]) witness.receive(from, ["register", "run", id, secret], 0)
    return witness.receive(from, ["ask", "run", id, "a"], 0)
  }
  for (let count = 1; count < pairsPerAddressMax; count++) assert.isTrue(isGranted(String(count)))
  assert.isFalse(isGranted("more"))
  assert.isTrue(isGranted("more", "192.0.2.2"))
  assert.isTrue(ask("ada"))
})
