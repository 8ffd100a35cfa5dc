/** Sites for Node processes, which read only `hostless.json`, and the commands that use them. */
import { Redacted } from "effect"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import type { Checkup } from "../../../src/core/diagnosis/Checkup.ts"
import * as Invitation from "../../../src/protocol/Invitation.ts"
import type { Status } from "../../../src/protocol/Status.ts"
import { relaxed } from "../process/machine.ts"
import { eventually, type Run, temporaryDirectory } from "../process/nodes.ts"
import type { Home } from "./internet.ts"

export const siteWith = (settings: object): string => {
  const site = temporaryDirectory()
  writeFileSync(join(site, "index.html"), "")
  writeFileSync(join(site, "hostless.json"), JSON.stringify({ game: "gather", ...settings }))
  return site
}

export const newLink = (url: string): string => `${url}#join=${Redacted.value(Invitation.create())}`

type Env = Readonly<Record<string, string>>

export interface AtHome {
  readonly run: Run
  readonly page: string
  readonly status: () => Status
  readonly until: (what: string, holds: (status: Status) => boolean) => Promise<Status>
}

/** Starts `play` or `serve`. */
export const startAt = async (
  { machine }: Home,
  args: ReadonlyArray<string>,
  env: Env = relaxed()
): Promise<AtHome> => {
  const run = machine.hostless(args, env)
  const page = await run.ownerLink()
  const header = `hostless-key:${page.split("key=")[1]}`
  const status = (): Status =>
    JSON.parse(machine.sh(`curl --silent --header ${header} ${new URL("api/status", page).href}`))
  const until: AtHome["until"] = (what, holds) =>
    eventually(what, async () => [status()].find(holds) ?? null, {
      everyMs: 250,
      timeoutMs: Number(process.env["TAB_PATIENCE_MS"] ?? 120_000)
    })
  return { run, page, status, until }
}

/** `codes` are those of all checks, and `passed` names the steps that are in order. */
export const doctorAt = async ({ machine }: Home, args: ReadonlyArray<string>, env: Env = {}) => {
  const run = machine.hostless(["doctor", "--json", ...args], env)
  const { code } = await run.end(60_000)
  if (run.stdout === "") throw new Error(run.stderr)
  const checkup: Checkup = JSON.parse(run.stdout)
  const codes = checkup.checks.flatMap((check) => check.code ?? []).join(" ")
  const passed = checkup.checks.filter(({ outcome }) => outcome === "ok").map(({ step }) => step).join(" ")
  return { ...checkup, code, codes, passed }
}
