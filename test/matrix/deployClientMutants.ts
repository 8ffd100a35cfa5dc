/** Mutants of what clients are told during a deploy. */
import { edit, type Mutant } from "../mutation/Mutant.ts"
import type { Scenario } from "./deployClients.ts"

const policy = "core/client/session/Deploys.ts"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "a new node's doubt about the version in force",
    edits: [edit(policy, "oldest < version ? { version } : undefined", "undefined")],
    scenario: { way: "LAN", title: "a canary passes old pages on, and lets new ones wait for the update" },
    caughtBy: /Reload or update the app/
  },
  {
    lacks: "the notice of an undone version",
    edits: [edit(policy, "this.highest > version && ", "false && ")],
    scenario: { way: "quorum", title: "a page of an undone version reloads, and learns of the rollback" },
    caughtBy: /^the page is not told to reload/
  }
]
