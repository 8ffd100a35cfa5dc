/** Implements `Tunnels`: decides who serves this tab's page, whenever a link, a card or the engine changes. */
import { Effect, Layer, Stream } from "effect"
import { type Candidate, ReplicaChoice } from "../../../core/tab/ReplicaChoice.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { ClusterView } from "../../../services/clients/GameClient.ts"
import { Meeting } from "../../../services/network/Meeting.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { errand, organ, repeatedly } from "../../../services/node/Organs.ts"
import { Alarm } from "../../../webrtc/Clock.ts"
import { inline, Subscribers } from "../../queues/Subscribers.ts"
import * as DriverClock from "../../webrtc/DriverClock.ts"
import { presenceAt } from "../../webrtc/Presence.ts"
import { Directory } from "../Directory.ts"
import { HeardReplicas } from "../HeardReplicas.ts"
import { TabRole } from "../TabRole.ts"
import { type Engine, Tunnels } from "../Tunnels.ts"
import * as Candidates from "./Candidates.ts"
import * as Progress from "./Progress.ts"
import * as SeatMoves from "./SeatMoves.ts"
import * as Wiring from "./Wiring.ts"

/** Routes and diagnoses change without an event. */
const lookEveryMs = { playing: 5_000, waiting: 1_000 }
const vacating = { lookEveryMs: 50, withinMs: 5_000 }

const make = Effect.gen(function*() {
  const [{ peerId: self }, directory, heard, role] = yield* Effect.all([
    NodeIdentity,
    Directory,
    HeardReplicas,
    TabRole
  ])
  const [clock, due, progress] = yield* Effect.all([DriverClock.make, Effect.makeLatch(true), Progress.make])
  const changed = (): void => due.unsafeOpen()
  let engine: (Engine & { view: ClusterView | null; vacantUntilMs: number }) | null = null
  const wiring = yield* Wiring.make(clock, () => engine?.tabs ?? null, changed)
  const candidates = yield* Candidates.make(wiring.isFailing)
  const [{ page }, alarm, choice] = [wiring, new Alarm(clock, changed), new ReplicaChoice(clock.random)]
  const { crowd } = presenceAt(yield* Meeting)
  const servers = new Subscribers<PeerId | null>("the serving replica", 16, "sliding")
  let [wasServed, isStopping, kept] = [false, false, ""]

  const chooseOther = (): Candidate | null => {
    choice.staysPut = page.hasNarrowLink
    const { againAtMs, kept: ids, server } = choice.choose(candidates(), clock.nowMs(), crowd.spreadMs)
    if (kept !== (kept = [...ids].sort().join())) heard.keep(ids)
    alarm.advance(Math.min(againAtMs, clock.nowMs() + lookEveryMs[server?.host ? "playing" : "waiting"]))
    // A newcomer who fills a vacancy plays only as a replica.
    return wasServed || (role.phase() === "light" && directory.isSettled()) ? server : null
  }

  /** The other replica that should serve the page. A promoted tab stays with it until its own engine has caught up. */
  const otherServer = (): Candidate | null => {
    if (engine === null) return chooseOther()
    const isVacating = clock.nowMs() < engine.vacantUntilMs
    const isReady = page.server === self || (engine.view?.host != null && directory.own().holdsMatch === true)
    const other = isVacating || !isReady ? chooseOther() : null
    return other !== null && !other.isFailing && (isVacating || other.host !== null) ? other : null
  }

  const choose = Effect.suspend(() => {
    due.unsafeClose()
    if (isStopping) return Effect.void
    const [before, other] = [page.server, otherServer()]
    page.moveTo(other?.id ?? (engine && self))
    if (page.server !== before) servers.publish(page.server)
    wasServed ||= page.server !== null
    wiring.watchLinks()
    if (other !== null || engine === null) return progress.ofLight(other)
    if (engine.view !== null) progress.ofEngine(engine.view)
    return Effect.void
  })
  yield* Effect.all([directory.watch(changed), heard.watch(inline(changed)), role.watch(inline(changed))])
  yield* organ("choice of replica", repeatedly(Effect.zipRight(due.await, choose)))

  const serveWith = Effect.fnUntraced(function*(given: Engine) {
    const current = engine = { ...given, view: null as ClusterView | null, vacantUntilMs: -Infinity }
    yield* Effect.addFinalizer(() =>
      Effect.sync(() => {
        engine = null
        wiring.announceLeaving()
        for (const id of current.tabs.ids) if (id !== self || !isStopping) current.tabs.dismiss(id, true)
        changed()
      })
    )
    const viewed = (view: ClusterView): void => {
      current.view = view
      changed()
    }
    yield* errand("progress reports", Stream.runForEach(current.cluster, (view) => Effect.sync(() => viewed(view))))
  })

  const vacate = Effect.gen(function*() {
    const [current, untilMs] = [engine, clock.nowMs() + vacating.withinMs]
    if (current === null) return
    current.vacantUntilMs = clock.nowMs() + Wiring.leavingMs
    wiring.announceLeaving()
    changed()
    while (clock.nowMs() < untilMs && (current.tabs.ids.length > 0 || (yield* current.hasSeats))) {
      yield* Effect.sleep(vacating.lookEveryMs)
    }
  })

  return Tunnels.of({
    attach: (port) => page.attach(port),
    server: () => page.server,
    watch: (observer) => servers.watch(() => [page.server], observer),
    farewell: () => {
      isStopping = true
      if (engine !== null) wiring.announceLeaving()
    },
    serveWith,
    toTab: wiring.toTab,
    vacate
  })
})

export const layer = Layer.merge(Layer.scoped(Tunnels, make), SeatMoves.layer)
