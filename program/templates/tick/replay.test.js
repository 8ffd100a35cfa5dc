import { verifyReplay } from "hostless/core"
import { BotMatch } from "hostless/simulation"
import { strict as assert } from "node:assert"
import { existsSync, readFileSync, writeFileSync } from "node:fs"
import { test } from "node:test"
import game from "./game.js"

test("the rules have not changed within this version", () => {
  const name = `version-${game.version}.hostless-replay`
  const file = new URL(name, import.meta.url)
  if (!existsSync(file)) writeFileSync(file, BotMatch.record(game))
  const flaw = verifyReplay(game, readFileSync(file), { twice: true })
  assert.ok(
    flaw === null,
    `${flaw?.detail} Raise the version in game.js, or, if this version is not released yet, delete ${name}.`
  )
})
