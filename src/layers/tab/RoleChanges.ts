/** Carries out a tab's changes of role, shows them on its card and in its status, and stores the role for its return. */
import { Effect } from "effect"
import { runner } from "../../services/node/Organs.ts"
import { Alarm, type Clock } from "../../webrtc/Clock.ts"
import { inline } from "../queues/Subscribers.ts"
import { Directory } from "./Directory.ts"
import { put } from "./Store.ts"
import { type Phase, TabRole } from "./TabRole.ts"
import { TabSetup } from "./TabSetup.ts"
import { Tunnels } from "./Tunnels.ts"

const key = "role"
/** After this long, a tab that is still loading the engine gives way to others. */
const loadMs = 15_000
/** The pause after a failed load. It doubles each time while the tab can play without the engine. */
const retryMs = 5_000
const doublingsMax = 6
/** A tab that cannot play without the engine stops after this many failures. */
const triesMax = 3

export const make = Effect.fnUntraced(function*(clock: Clock) {
  const [directory, role, { isFounder, learn, store }] = yield* Effect.all([Directory, TabRole, TabSetup])
  const [{ vacate }, run] = [yield* Tunnels, yield* runner("starting the engine")]
  const { incarnation, replicas } = directory.own()
  let [[, stored] = []] = yield* Effect.orDie(store.read(key))
  // Releases up to 0.4.0 stored no role, and all their tabs were replicas.
  const startsAsReplica = replicas === "all" ||
    (stored === undefined ? isFounder || incarnation > 1 : stored !== "light")
  let [isWanted, isVacating, failures, failuresAlone] = [startsAsReplica, false, 0, 0]
  let reported: string | null = null

  const show = (phase: Phase): void => {
    const isRunning = phase === "replica" || phase === "stopping"
    const next = isRunning || (isWanted && reported !== "light") ? "replica" : "light"
    if (next !== reported) learn({ role: reported = next })
    // Until its engine has stopped, the journal may hold more than the checkpoint.
    if (next !== stored) run(Effect.ignore(store.write([put(key, stored = next)], false)))
    directory.set({ role: isRunning ? "replica" : isWanted ? "starting" : "light" })
  }
  const giveWay = (): void => {
    isWanted = false
    role.stop()
    directory.set({ role: "light", lacksEngine: true })
  }
  const [late, retry] = [new Alarm(clock, giveWay), new Alarm(clock, () => directory.set({ lacksEngine: undefined }))]

  const loaded = (failure: string | null): void => {
    late.set(Infinity)
    if (failure === null) return directory.set({ lacksEngine: undefined })
    failuresAlone = directory.host() === null ? failuresAlone + 1 : 0
    if (failuresAlone >= triesMax) return void run(Effect.fail(failure))
    // A tab that has started as a replica may hold the only copy of the match, so it keeps trying.
    if (reported === "replica") return
    retry.set(clock.nowMs() + retryMs * 2 ** (failuresAlone > 0 ? 0 : Math.min(failures++, doublingsMax)))
    giveWay()
  }

  if (startsAsReplica) role.start()
  let before = role.phase()
  show(before)
  yield* role.watch(inline((phase: Phase) => {
    if (before === "starting") loaded(role.loadFailure())
    show(before = phase)
  }))

  return {
    promote: (): void => {
      if (isWanted || role.phase() !== "light" || directory.own().lacksEngine) return
      isWanted = true
      late.set(clock.nowMs() + loadMs)
      show("starting")
      role.start()
    },
    /** Another replica may fail while the clients move, so `isSurplus` is asked again afterwards. */
    demote: (isSurplus: () => boolean): void => {
      if (isVacating || !isWanted || role.phase() !== "replica") return
      isVacating = true
      run(Effect.map(vacate, () => {
        isVacating = false
        if (!isSurplus()) return
        isWanted = false
        role.stop()
      }))
    }
  }
})
