/** Arbitrary values from clients, sent to every template through a mesh. */
import { it } from "vitest"
import { echo, play, template, templates } from "./sessions.ts"

it.each(templates)("the %s template", async (name) => play("mesh", await template(name), 24))
it.each(["tick", "committed"] as const)("a %s game that keeps them", (ordering) => play("mesh", echo(ordering), 40))
