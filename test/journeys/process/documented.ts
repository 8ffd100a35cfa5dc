/** Helpers for tests that run a docs page's commands on network namespaces. */
import { Effect, Exit, Scope } from "effect"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import * as LanNetwork from "../../../src/programs/measure/bench/lan/LanNetwork.ts"
import { complete, root } from "./commands.ts"

/** The commands under a heading, each with the machine named in its prompt. */
export const linesOf = (page: string, heading: string) => {
  const section = readFileSync(join(root, "docs", page), "utf8").split("\n## ").find((text) =>
    text.startsWith(heading)
  )!
  return Array.from(section.matchAll(/^(\w+)\$ +(.*)/gm), ([, machine, line]) => [machine!, line!] as const)
}

/** Machines on one LAN, by name and address. `enter` is the `nsenter` option that runs a command there. */
export const machines = async (addresses: Readonly<Record<string, string>>) => {
  const [names, scope] = [Object.keys(addresses), Effect.runSync(Scope.make())]
  const { ground } = await Effect.runPromise(Scope.extend(LanNetwork.make(names.length), scope))
  const enter = (machine: string) => `--net=/run/netns/${ground.runner(names.indexOf(machine)).at(-1)}`
  for (const machine of names) {
    for (const line of ["ip address flush dev eth0", `ip address add ${addresses[machine]}/24 broadcast + dev eth0`]) {
      await complete(root, "nsenter", enter(machine), ...line.split(" "))
    }
  }
  return { enter, remove: () => Effect.runPromise(Scope.close(scope, Exit.void)) }
}
