/** Runs a `TabNode` for the page that started it. */
import { Cause, Effect, Exit, type Mailbox, Predicate, Redacted } from "effect"
import type { FromWorker, Question, Start, ToWorker } from "../client/tab/Messages.ts"
import { isRelayed } from "../core/roles/Fitness.ts"
import { expectsPeers, type Facts } from "../core/tab/Joining.ts"
import type { AnyGame } from "../games/Game.ts"
import { Directory, type DirectoryService } from "../layers/tab/Directory.ts"
import { PartyLinks } from "../layers/tab/PartyLinks.ts"
import * as Preloading from "../layers/tab/Preloading.ts"
import { Roles } from "../layers/tab/Roles.ts"
import * as SavedStore from "../layers/tab/SavedStore.ts"
import { removeAll } from "../layers/tab/Store.ts"
import * as TabNode from "../layers/tab/TabNode.ts"
import { Tunnels } from "../layers/tab/Tunnels.ts"
import * as WebRtcWorker from "../layers/webrtc/WebRtcWorker.ts"
import type { NetworkReport } from "../protocol/NetworkReport.ts"
import { ClusterMembers, MembersError } from "../services/ClusterMembers.ts"
import { errand, Organs } from "../services/Organs.ts"
import { PageThread } from "../services/PageThread.ts"
import { TabPresence } from "../services/TabPresence.ts"
import { carryOut } from "./Orders.ts"

/** What the node needs of its Worker. */
export interface Surroundings {
  readonly inbox: Mailbox.Mailbox<ToWorker>
  readonly post: (message: FromWorker) => void
  readonly ask: (question: Question) => Effect.Effect<unknown>
  readonly openDatabase: (name: string) => SavedStore.Options["open"]
  /** Interrupts the rules that `hostless build` has compiled, if they run for longer than this. */
  readonly limitRules?: (limitMs: number) => void
}

/** Gives the client's last message, such as giving up its seat, time to reach the host. */
const lingerMs = 200

const usualRuleTimeoutMs = 2_000

export const noFacts: Facts = {
  party: { people: [], isLocked: false },
  standing: "waiting",
  relays: [],
  heard: 0,
  failed: 0,
  linked: 0,
  hasHost: false,
  majority: null,
  absent: null,
  isReconnecting: false,
  diagnoses: [],
  routes: null
}

const run = Effect.fnUntraced(
  function*(load: TabNode.EngineLoader, game: AnyGame, { ask, inbox, limitRules, openDatabase, post }: Surroundings) {
    const start = (yield* inbox.take) as Start
    const { ruleTimeoutMs = usualRuleTimeoutMs } = start.timeouts
    if (start.codeHash !== undefined) limitRules?.(ruleTimeoutMs)
    let [{ tab }, facts, isRunning, hasChosen] = [start, noFacts, false, false]
    let directory: DirectoryService | undefined
    const learn = (news: Partial<Facts>): void => {
      facts = { ...facts, ...news }
      if (isRunning) post({ _tag: "facts", facts, isSaved: store.isSaved() })
      directory?.set({ isRelayed: isRelayed(facts.routes) || undefined, isUnsaved: !store.isSaved() || undefined })
    }
    // A node whose database is outdated has forgotten its epochs, votes and entries, so it starts as a new node.
    const isNewVoter = start.isOutdated && game.ordering === "committed"
    const store = yield* SavedStore.make({
      open: openDatabase(start.database),
      discard: start.isOutdated ? [removeAll("identity"), removeAll("raft/")] : [],
      onOutdated: (isOutdated) => Effect.map(ask({ _tag: "outdated", isOutdated }), () => learn({}))
    })
    if (start.isOutdated && store.isSaved()) yield* ask({ _tag: "outdated", isOutdated: false })
    const isFounder = start.isFounder && !isNewVoter
    const hasLog = (yield* Effect.orDie(store.read("raft/"))).length > 0
    const withoutRooms = hasLog ? "stored" : isFounder ? "fresh" : "waiting"
    learn({ standing: "stored" })

    const serve = Effect.gen(function*() {
      directory = yield* Directory
      const tunnels = yield* Tunnels
      const party = yield* PartyLinks
      isRunning = true
      learn({})
      const viewed = yield* Effect.makeLatch()
      yield* errand("engine preload", Preloading.after(viewed.await))
      for (let next = yield* inbox.take; next._tag !== "stop"; next = yield* inbox.take) {
        if (next._tag === "tab") directory.set({ tab: tab = next.tab })
        else if (next._tag === "visitor") party.introduce(next.visitor)
        else if (next._tag === "seat") party.claim(next.seat)
        else if (next._tag === "viewed") viewed.unsafeOpen()
        else if (next._tag === "continue") hasChosen = true
        else if (next._tag === "client") tunnels.attach(next.port)
        else if (next._tag === "order") {
          const { port } = next
          yield* errand("order", Effect.map(carryOut(next), (answer) => port.postMessage(answer, [])))
        }
      }
      tunnels.farewell()
      yield* Effect.zip((yield* Roles).leave, Effect.sleep(lingerMs), { concurrent: true })
    })

    const probe = ask({ _tag: "probe" }) as Effect.Effect<NetworkReport>
    const node = TabNode.layer({
      ...start,
      isFounder,
      load,
      facts: () => facts,
      learn,
      game,
      invitation: Redacted.make(start.invitation),
      isConnecting: () => expectsPeers(facts),
      takeChoice: () => hasChosen && !(hasChosen = false),
      onWait: learn,
      onParty: ({ standing, ...rest }) =>
        learn({ ...rest, standing: standing === "waiting" ? withoutRooms : standing }),
      onMove: (invitation) => post({ _tag: "move", invitation: Redacted.value(invitation) }),
      store,
      transport: WebRtcWorker.layer({ port: start.bridge, onProgress: learn, probe })
    })
    yield* Effect.scoped(serve).pipe(
      Effect.raceFirst(Effect.flatMap(Organs, ({ failure }) => failure)),
      Effect.raceFirst(Effect.flatMap(ClusterMembers, ({ excluded }) => excluded)),
      Effect.provide(node),
      Effect.provideService(PageThread, {
        echo: ask({ _tag: "echo" }),
        isSlow: Effect.map(ask({ _tag: "isSlow" }), Boolean)
      }),
      Effect.provideService(TabPresence, () => tab)
    )
  },
  Effect.scoped
)

const endOf = (exit: Exit.Exit<void, unknown>): FromWorker => {
  if (Exit.isSuccess(exit)) return { _tag: "stopped", failure: null, isRefused: false }
  const error = Cause.squash(exit.cause)
  const isRefused = error instanceof MembersError
  const detail = String(Predicate.hasProperty(error, "detail") ? error.detail : error)
  return {
    _tag: "stopped",
    isRefused,
    failure: isRefused ? "The moderator has locked this game or removed this tab." : detail
  }
}

/** Runs until the page stops the node or the node fails, and then tells the page. */
export const serve = (
  load: TabNode.EngineLoader,
  game: Effect.Effect<AnyGame>,
  surroundings: Surroundings
): Effect.Effect<void> =>
  Effect.map(
    Effect.exit(Effect.flatMap(game, (rules) => run(load, rules, surroundings))),
    (exit) => surroundings.post(endOf(exit))
  )
