/** The mutants of all suites. This imports none of the code under test. */
import { mutants as changes } from "../core/backend/mutants.ts"
import { mutants as edits } from "../core/codec/mutants.ts"
import { mutants as faults } from "../core/faults/mutants.ts"
import { mutants as raft } from "../core/raft/mutants/mutants.ts"
import { mutants as recordings } from "../core/recording/mutants.ts"
import { mutants as inspector } from "../journeys/inspector/mutants.ts"
import { mutants as streams } from "../layers/clients/prediction/mutants.ts"
import { mutants as admission } from "../layers/hosting/backend/admissionMutants.ts"
import { mutants as api } from "../layers/hosting/backend/api/mutants.ts"
import { mutants as effects } from "../layers/hosting/backend/mutants.ts"
import { mutants as checks } from "../layers/hosting/checks/mutants.ts"
import { mutants as administration } from "../layers/http/page/administrationMutants.ts"
import { mutants as proxies } from "../layers/http/page/mutants.ts"
import { mutants as internet } from "../layers/network/internet/mutants.ts"
import { mutants as members } from "../layers/network/members/mutants.ts"
import { mutants as privacy } from "../layers/network/private/mutants.ts"
import { mutants as webrtc } from "../layers/network/webrtc/mutants.ts"
import { mutants as verdicts } from "../layers/peer/committed/mutants.ts"
import { mutants as records } from "../layers/peer/journal/mutants.ts"
import { mutants as sleep } from "../layers/peer/sleeping/mutants.ts"
import { mutants as idle } from "../layers/server/idle/mutants.ts"
import { mutants as runners } from "../layers/server/mutants/mutants.ts"
import { mutants as signals } from "../layers/server/signals/mutants.ts"
import { mutants as evenings } from "../layers/tab/evenings/mutants.ts"
import { mutants as classrooms } from "../layers/tab/light/evenings/mutants.ts"
import { mutants as heirs } from "../layers/tab/light/heirMutants.ts"
import { mutants as pair } from "../layers/tab/light/pairMutants.ts"
import { mutants as absences } from "../matrix/absenceMutants.ts"
import { mutants as deletions } from "../matrix/backendMutants.ts"
import { mutants as clocks } from "../matrix/clockMutants.ts"
import { mutants as crowds } from "../matrix/crowds/mutants.ts"
import { mutants as pages } from "../matrix/deployClientMutants.ts"
import { mutants as deploys } from "../matrix/deploys/mutants.ts"
import { mutants as fair } from "../matrix/fairMutants.ts"
import { mutants as stepless } from "../matrix/idleMutants.ts"
import { mutants as isolated } from "../matrix/isolatedMutants.ts"
import { mutants as kept } from "../matrix/kept/mutants.ts"
import { mutants as ledger } from "../matrix/mutants.ts"
import { mutants as near } from "../matrix/near/mutants.ts"
import { mutants as players } from "../matrix/players/mutants.ts"
import { mutants as results } from "../matrix/results/mutants.ts"
import { mutants as savedMatches } from "../matrix/savedMatchMutants.ts"
import { mutants as searches } from "../matrix/searches/mutants.ts"
import { mutants as seats } from "../matrix/seatMutants.ts"
import { mutants as servers } from "../matrix/serverMutants.ts"
import { mutants as durability } from "../matrix/syncMutants.ts"
import { mutants as timelines } from "../matrix/timeline/mutants.ts"
import { mutants as lab } from "../showcase/lab/mutants/mutants.ts"
import { mutants as cluster } from "../tools/simulation/mutants/mutants.ts"
import type { Mutant } from "./Mutant.ts"

const suites = {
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
  effects,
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

export type Suite = keyof typeof suites

export interface Listed extends Mutant {
  readonly suite: Suite
  readonly name: string
}

export const all: ReadonlyArray<Listed> = Object.entries(suites).flatMap(([suite, mutants]) =>
  mutants.map((mutant: Mutant) => ({ ...mutant, suite: suite as Suite, name: `${suite}: ${mutant.lacks}` }))
)
