/** Arbitrary values from clients, sent to every template through servers. */
import { it } from "vitest"
import { echo, play, template, templates } from "./sessions.ts"

it.each(templates)("the %s template", async (name) => play("servers", await template(name), 24))
it.each(["tick", "committed"] as const)("a %s game that keeps them", (ordering) => play("servers", echo(ordering), 40))
