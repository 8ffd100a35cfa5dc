/** The entry point of the bundle that contains all mutants. It judges one mutant for each message from `main.ts`. */
import { writeFileSync } from "node:fs"
import { play as changes } from "../core/backend/scenarios.ts"
import { play as edits } from "../core/codec/rules.ts"
import { play as faults } from "../core/faults/scenarios.ts"
import { play as raft } from "../core/raft/mutants/play.ts"
import { play as recordings } from "../core/recording/scenarios.ts"
import { play as inspector } from "../journeys/inspector/strangers.ts"
import { play as streams } from "../layers/clients/prediction/streams.ts"
import { play as admission } from "../layers/hosting/backend/admission.ts"
import { play as api } from "../layers/hosting/backend/api/stories.ts"
import { play as checks } from "../layers/hosting/checks/rules.ts"
import { administer as administration } from "../layers/http/page/administration.ts"
import { play as proxies } from "../layers/http/page/forwarding.ts"
import { play as internet } from "../layers/network/internet/scenarios.ts"
import { play as members } from "../layers/network/members/scenarios.ts"
import { play as privacy } from "../layers/network/private/scenarios.ts"
import { play as webrtc } from "../layers/network/webrtc/scenarios.ts"
import { play as verdicts } from "../layers/peer/committed/verdicts.ts"
import { play as records } from "../layers/peer/journal/recordRules.ts"
import { play as sleep } from "../layers/peer/sleeping/stories.ts"
import { play as idle } from "../layers/server/idle/play.ts"
import { play as runners } from "../layers/server/mutants/play.ts"
import { play as signals } from "../layers/server/signals/play.ts"
import { play as evenings } from "../layers/tab/evenings/stories.ts"
import { play as classrooms } from "../layers/tab/light/evenings/stories.ts"
import { play as heirs } from "../layers/tab/light/heirStories.ts"
import { play as pair } from "../layers/tab/light/pairStories.ts"
import { play as absences } from "../matrix/absences.ts"
import { play as deletions } from "../matrix/backendDeletions.ts"
import { play as clocks } from "../matrix/clocks.ts"
import { play as crowds } from "../matrix/crowds/stories.ts"
import { play as pages } from "../matrix/deployClients.ts"
import { play as deploys } from "../matrix/deploys/histories.ts"
import { tell as fair } from "../matrix/fair.ts"
import { play as stepless } from "../matrix/idle.ts"
import { play as isolated } from "../matrix/isolated.ts"
import { tell as kept } from "../matrix/kept/stories.ts"
import { play as near } from "../matrix/near/stories.ts"
import { play as players } from "../matrix/players/stories.ts"
import { play as results } from "../matrix/results/pairs.ts"
import { play as savedMatches } from "../matrix/savedMatches.ts"
import { play as searches } from "../matrix/searches/stories.ts"
import { play as seats } from "../matrix/seats.ts"
import { play as servers } from "../matrix/servers/histories.ts"
import { play as ledger } from "../matrix/stories.ts"
import { play as durability } from "../matrix/syncStories.ts"
import { play as timelines } from "../matrix/timeline/stories.ts"
import { play as lab } from "../showcase/lab/mutants/play.ts"
import { play as cluster } from "../tools/simulation/mutants/play.ts"
import { all, type Suite } from "./all.ts"
import type { Play } from "./Mutant.ts"
import { judge, type Run, survey, type Verdict } from "./verdict.ts"

export interface Task {
  readonly name: string
  /** How many variations to survey, or null to stop at the first that catches the mutant. */
  readonly survey: number | null
  /** A path prefix for the traces of the last runs, or null. */
  readonly trace: string | null
}

const plays: Readonly<Record<Suite, Play<never>>> = {
  cluster,
  internet,
  privacy,
  servers,
  deploys,
  members,
  runners,
  signals,
  idle,
  lab,
  raft,
  faults,
  checks,
  recordings,
  changes,
  verdicts,
  effects: cluster,
  durability,
  records,
  savedMatches,
  clocks,
  crowds,
  kept,
  fair,
  near,
  stepless,
  edits,
  timelines,
  deletions,
  admission,
  api,
  isolated,
  searches,
  players,
  results,
  seats,
  pages,
  absences,
  streams,
  sleep,
  ledger,
  proxies,
  administration,
  inspector,
  webrtc,
  heirs,
  pair,
  evenings,
  classrooms
}

const activate = (name: string | null): void => void Object.assign(globalThis, { activeMutant: name })

const verdictOf = (task: Task): Promise<Verdict> => {
  const { caughtBy, name, scenario, suite } = all.find((mutant) => mutant.name === task.name)!
  const run: Run = async (variation, isMutated) => {
    const lines: Array<string> = []
    activate(isMutated ? name : null)
    const finding = await plays[suite](
      scenario as never,
      variation,
      task.trace ? (line) => lines.push(line) : undefined
    )
    if (task.trace) writeFileSync(`${task.trace}.${isMutated ? "mutated" : "unmutated"}.txt`, lines.join("\n"))
    return finding
  }
  return task.survey === null ? judge(run, caughtBy) : survey(run, caughtBy, task.survey)
}

activate(null)
process.on("message", async (task: Task) => process.send!(await verdictOf(task)))
