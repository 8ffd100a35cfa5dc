/** Mistakes in a server file. */
import { Schema } from "effect"
import { assert, it } from "vitest"
import { lacksData, verified } from "../../../../src/core/host/SignIn.ts"
import { misplacedHook, misplacedHookInGame } from "../../../../src/programs/node/ServerOption.ts"
import { defineServer } from "../../../../src/services/backend/ServerHooks.ts"
import { shop } from "./shop.ts"

const hook = () => ({ id: "ada" })

it.each([{}, { onEffect: hook }])("refuses an onAuth that is undefined, beside %o", (others) => {
  assert.throws(() => defineServer({ ...others, onAuth: undefined } as never), "onAuth is undefined")
})

it("refuses a hook that would never run", () => {
  for (const name of ["onAuth", "OnAuth", "on_auth", "onAuht", "onAuthenticate", "onLogin", "onMatchend"]) {
    assert.include(misplacedHook({ [name]: hook }, { onEffect: hook }), `the export ${name} would never run`)
  }
  assert.include(misplacedHook({ server: { onAuth: hook } }, { onEffect: hook }), "server.onAuth")
  assert.include(misplacedHook({}, Object.create({ onauth: hook })), "the method onauth")
  assert.include(misplacedHookInGame(Object.assign({ onAuth: hook }, shop)), "--server")
})

it("accepts other exports, and a hook that is also exported", () => {
  assert.isNull(misplacedHook({ oauth: hook, onShutdown: hook, pool: null }, { onEffect: hook }))
  assert.isNull(misplacedHook({ onAuth: hook }, { onAuth: () => hook() }))
  assert.isNull(misplacedHookInGame(Object.assign({ onSignIn: hook }, shop)))
})

it("fills in omitted data, or names it as the cause", () => {
  const wins = Schema.Struct({ wins: Schema.Int })
  const results = [undefined, Schema.NullOr(wins), Schema.partial(wins), wins].map((one) => verified(hook(), null, one))
  assert.deepEqual(results.map((one) => typeof one === "string" ? one : one.account.data), [null, null, {}, lacksData])
})
