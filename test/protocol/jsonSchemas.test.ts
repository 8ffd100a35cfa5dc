import Ajv from "ajv"
import { JSONSchema } from "effect"
import { readFileSync } from "node:fs"
import { assert, expect, it } from "vitest"
import { JsonMessage, JsonRequest } from "../../src/protocol/JsonSession.ts"

const page = readFileSync(new URL("../../docs/json-session.md", import.meta.url), "utf8")
const sides = [["client", JsonRequest], ["server", JsonMessage]] as const

it.each(sides)(
  "the published schema of the %s's messages is current",
  (side, schema) =>
    expect(`${JSON.stringify(JSONSchema.make(schema as never), null, 2)}\n`)
      .toMatchFileSnapshot(`../../docs/json-session.${side}.schema.json`)
)

it("a validator of JSON Schema accepts and refuses requests as a server does", () => {
  const isValid = new Ajv({ strict: false }).compile(JSONSchema.make(JsonRequest))
  assert.isTrue(isValid({ type: "join", seatToken: "a".repeat(32), clientId: "b".repeat(32), options: { seats: 2 } }))
  assert.isTrue(isValid({ type: "input", input: null }))
  assert.isFalse(isValid({ type: "join", seatToken: "a".repeat(32) }))
  assert.isFalse(isValid({ type: "actions", number: 0, since: 0, actions: [1] }))
})

it("the specification names every message and field", () => {
  const words = new Set(page.match(/[\w-]+/g))
  const names = new Set<unknown>()
  JSON.stringify(sides.map(([, schema]) => JSONSchema.make(schema as never)), (key, value) => {
    for (const name of key === "properties" ? Object.keys(value) : key === "enum" ? value : []) names.add(name)
    return value
  })
  assert.includeMembers([...names], ["seatToken", "host-changed", "msLeft"])
  // RFC 6902 specifies an operation's fields.
  const known = new Set<unknown>([...words, "op", "path", "value", true])
  assert.deepEqual([...names].filter((name) => !known.has(name)), [])
})
