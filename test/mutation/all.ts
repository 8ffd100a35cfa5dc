/** The mutants of all suites. This imports none of the code under test. */
import { mutants as admission } from "../backend/admissionMutants.ts"
import { mutants as api } from "../backend/api/mutants.ts"
import { mutants as effects } from "../backend/mutants.ts"
import { mutants as checks } from "../checks/mutants.ts"
import { mutants as verdicts } from "../committed/mutants.ts"
import { mutants as changes } from "../core/backend/mutants.ts"
import { mutants as edits } from "../core/codec/mutants.ts"
import { mutants as faults } from "../core/faults/mutants.ts"
import { mutants as raft } from "../core/raft/mutants/mutants.ts"
import { mutants as recordings } from "../core/recording/mutants.ts"
import { mutants as evenings } from "../evenings/mutants.ts"
import { mutants as inspector } from "../inspector/mutants.ts"
import { mutants as internet } from "../internet/mutants.ts"
import { mutants as lab } from "../lab/mutants/mutants.ts"
import { mutants as records } from "../layers/journal/mutants.ts"
import { mutants as proxies } from "../layers/page/mutants.ts"
import { mutants as webrtc } from "../layers/webrtc/mutants.ts"
import { mutants as classrooms } from "../light/evenings/mutants.ts"
import { mutants as heirs } from "../light/heirMutants.ts"
import { mutants as absences } from "../matrix/absenceMutants.ts"
import { mutants as deletions } from "../matrix/backendMutants.ts"
import { mutants as clocks } from "../matrix/clockMutants.ts"
import { mutants as pages } from "../matrix/deployClientMutants.ts"
import { mutants as deploys } from "../matrix/deploys/mutants.ts"
import { mutants as stepless } from "../matrix/idleMutants.ts"
import { mutants as isolated } from "../matrix/isolatedMutants.ts"
import { mutants as ledger } from "../matrix/mutants.ts"
import { mutants as near } from "../matrix/near/mutants.ts"
import { mutants as savedMatches } from "../matrix/savedMatchMutants.ts"
import { mutants as searches } from "../matrix/searches/mutants.ts"
import { mutants as seats } from "../matrix/seatMutants.ts"
import { mutants as servers } from "../matrix/serverMutants.ts"
import { mutants as durability } from "../matrix/syncMutants.ts"
import { mutants as timelines } from "../matrix/timeline/mutants.ts"
import { mutants as members } from "../members/mutants.ts"
import { mutants as streams } from "../prediction/mutants.ts"
import { mutants as privacy } from "../private/mutants.ts"
import { mutants as idle } from "../sharded/idle/mutants.ts"
import { mutants as runners } from "../sharded/mutants/mutants.ts"
import { mutants as signals } from "../sharded/signals/mutants.ts"
import { mutants as voters } from "../sharded/voters/mutants.ts"
import { mutants as cluster } from "../simulation/mutants/mutants.ts"
import { mutants as sleep } from "../sleep/mutants.ts"
import type { Mutant } from "./Mutant.ts"

const suites = {
  cluster,
  internet,
  privacy,
  servers,
  deploys,
  members,
  runners,
  voters,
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
  near,
  stepless,
  edits,
  timelines,
  deletions,
  admission,
  api,
  isolated,
  searches,
  seats,
  pages,
  absences,
  streams,
  sleep,
  ledger,
  proxies,
  inspector,
  webrtc,
  heirs,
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
