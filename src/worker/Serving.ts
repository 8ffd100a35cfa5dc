/** Runs a `TabNode` for the page that started it. */
import { Cause, Context, Effect, Exit, type Mailbox, Predicate, Redacted, Schema } from "effect"
import type { Answer, FromWorker, Order, Question, Start, ToWorker } from "../browser/client/tab/Messages.ts"
import { expectsPeers, type Facts } from "../core/tab/Joining.ts"
import { isRelayed } from "../core/tab/roles/Fitness.ts"
import type { GameIdentity } from "../games/GameIdentity.ts"
import * as WebRtcWorker from "../layers/network/webrtc/WebRtcWorker.ts"
import { Directory, type DirectoryService } from "../layers/tab/Directory.ts"
import { PartyLinks } from "../layers/tab/PartyLinks.ts"
import { PartyMoves } from "../layers/tab/PartyMoves.ts"
import * as Preloading from "../layers/tab/Preloading.ts"
import { Roles } from "../layers/tab/Roles.ts"
import { RoomOrders } from "../layers/tab/RoomOrders.ts"
import * as SavedStore from "../layers/tab/SavedStore.ts"
import { removeAll } from "../layers/tab/Store.ts"
import * as StoredPair from "../layers/tab/StoredPair.ts"
import * as TabNode from "../layers/tab/TabNode.ts"
import { TabRole } from "../layers/tab/TabRole.ts"
import { Tunnels } from "../layers/tab/Tunnels.ts"
import { PeerId, RoomId } from "../protocol/Ids.ts"
import { Measure } from "../protocol/Moderation.ts"
import type { NetworkReport } from "../protocol/NetworkReport.ts"
import { RecordingRequest, type RoomOrder } from "../protocol/RoomOrders.ts"
import { Moderator } from "../services/clients/Moderator.ts"
import { Election } from "../services/Election.ts"
import { ClusterMembers, MembersError, OlderMemberError } from "../services/network/ClusterMembers.ts"
import { background, Supervisor } from "../services/node/Supervisor.ts"
import { PageThread } from "../services/tab/PageThread.ts"
import type { NodeLocks } from "../services/tab/Pairing.ts"
import { TabPresence } from "../services/tab/TabPresence.ts"

type Needs = ClusterMembers | PartyLinks | PartyMoves | RoomOrders | TabRole

const Moderation = Schema.parseJson(Schema.Struct({ room: RoomId, measure: Measure }))

const read = <A>(schema: Schema.Schema<A, string>, body: string, detail: string) =>
  Effect.mapError(Schema.decode(schema)(body), () => ({ detail }))

const inRooms = (order: RoomOrder) => Effect.flatMap(RoomOrders, (orders) => orders.carryOut(order))

const recordings = Effect.fnUntraced(function*(body: string, _tag: "recording" | "recordings") {
  return yield* inRooms({ _tag, ...yield* read(Schema.parseJson(RecordingRequest), body, "Invalid room or key.") })
})

const moderate = Effect.fnUntraced(function*(body: string) {
  const request = yield* read(Moderation, body, "Invalid moderation request.")
  return yield* inRooms({ _tag: "moderate", moderator: yield* Moderator, ...request })
})

/** Removes a tab and frees its player's seats. Without a replica the removal still holds, and the seats expire later. */
const removePlayer = Effect.fnUntraced(function*(body: string) {
  const member = yield* read(PeerId, body, "Invalid member.")
  const seats = (yield* PartyLinks).seatsOf(member)
  yield* (yield* ClusterMembers).remove(member)
  yield* Effect.ignore(inRooms({ _tag: "vacate", moderator: yield* Moderator, member, ...seats && { seats } }))
})

/** A game that can wait for a majority has no light clients. */
const recover = Effect.gen(function*() {
  const engine = (yield* TabRole).engine()
  const isUnderWay = engine !== null && (yield* Context.get(engine, Election).recover)
  return isUnderWay || (yield* Effect.fail({ detail: "The game is not waiting for any tab." }))
})

/** The operator's routes of a Node process that also make sense in a tab. */
const route = ({ body, path }: Order): Effect.Effect<unknown, { readonly detail: string }, Needs> => {
  const [name, query] = path.split("?")
  switch (name) {
    case "api/recover":
      return recover
    case "api/moderate":
      return moderate(body)
    case "api/members":
      return Effect.flatMap(ClusterMembers, ({ list }) => list)
    case "api/members/lock":
      return Effect.flatMap(ClusterMembers, ({ lock }) => lock)
    case "api/members/unlock":
      return Effect.flatMap(ClusterMembers, ({ unlock }) => unlock)
    case "api/members/remove":
      return Effect.flatMap(ClusterMembers, ({ remove }) => remove(new URLSearchParams(query).get("member") ?? ""))
    case "api/party/remove":
      return removePlayer(body)
    case "api/party/move":
      return Effect.flatMap(PartyMoves, ({ move }) => move(body))
    case "api/recordings":
      return recordings(body, "recordings")
    case "api/recording":
      return recordings(body, "recording")
    default:
      return Effect.fail({ detail: "A node in a tab cannot do that." })
  }
}

const carryOut = (order: Order): Effect.Effect<Answer, never, Needs> =>
  Effect.match(route(order), {
    onSuccess: (result) => ({ isDone: true, text: JSON.stringify(result ?? null) }),
    onFailure: (error) => ({
      isDone: false,
      text: error.detail,
      ...error instanceof OlderMemberError && { isOlderMember: true }
    })
  })

/** What the node needs of its Worker. */
export interface Surroundings {
  readonly inbox: Mailbox.Mailbox<ToWorker>
  readonly post: (message: FromWorker) => void
  readonly ask: (question: Question) => Effect.Effect<unknown>
  readonly openDatabase: (name: string) => SavedStore.Options["open"]
  readonly locks: NodeLocks | undefined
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
  function*(load: TabNode.EngineLoader, game: GameIdentity, surroundings: Surroundings) {
    const { ask, inbox, limitRules, locks, openDatabase, post } = surroundings
    const start = (yield* inbox.take) as Start
    const { ruleTimeoutMs = usualRuleTimeoutMs } = start.timeouts
    if (start.codeHash !== undefined) limitRules?.(ruleTimeoutMs)
    let { tab } = start
    let facts = noFacts
    let isRunning = false
    let hasChosen = false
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
      discard: start.isOutdated ? [removeAll("identity"), removeAll("raft/"), StoredPair.forget] : [],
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
      yield* background("engine preload", Preloading.after(viewed.await))
      for (let next = yield* inbox.take; next._tag !== "stop"; next = yield* inbox.take) {
        if (next._tag === "tab") {
          tab = next.tab
          directory.set({ tab })
        } else if (next._tag === "visitor") party.introduce(next.visitor)
        else if (next._tag === "seat") party.claim(next.seat)
        else if (next._tag === "viewed") viewed.unsafeOpen()
        else if (next._tag === "continue") hasChosen = true
        else if (next._tag === "client") tunnels.attach(next.port)
        else if (next._tag === "order") {
          const { port } = next
          yield* background("order", Effect.map(carryOut(next), (answer) => port.postMessage(answer, [])))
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
      takeChoice: () => {
        const hadChosen = hasChosen
        hasChosen = false
        return hadChosen
      },
      onWait: learn,
      onParty: ({ standing, ...rest }) =>
        learn({ ...rest, standing: standing === "waiting" ? withoutRooms : standing }),
      saveMove: (invitation) => ask({ _tag: "moved", invitation: Redacted.value(invitation) }),
      store,
      locks,
      transport: WebRtcWorker.layer({ port: start.bridge, onProgress: learn, probe })
    })
    yield* Effect.scoped(serve).pipe(
      Effect.raceFirst(Effect.flatMap(Supervisor, ({ failure }) => failure)),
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
  game: Effect.Effect<GameIdentity>,
  surroundings: Surroundings
): Effect.Effect<void> =>
  Effect.map(
    Effect.exit(Effect.flatMap(game, (identity) => run(load, identity, surroundings))),
    (exit) => surroundings.post(endOf(exit))
  )
