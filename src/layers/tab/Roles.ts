/** Gives this tab the role that `core/tab/roles` decides on. */
import { Context, Effect, Layer } from "effect"
import { describe, isSame } from "../../core/host/RulesId.ts"
import { problemOfReplicas, usualReplicas } from "../../core/tab/ReplicaCount.ts"
import { awaitsSuccessor, orderFor, type PartyView, staysLight } from "../../core/tab/roles/OwnRole.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import { Alarm } from "../../webrtc/Clock.ts"
import * as DriverClock from "../webrtc/DriverClock.ts"
import * as Bidding from "./Bidding.ts"
import { Directory, linkedCards } from "./Directory.ts"
import * as RoleChanges from "./RoleChanges.ts"
import { TabLinks } from "./TabLinks.ts"
import { TabSetup } from "./TabSetup.ts"

export class Roles extends Context.Tag("hostless/tab/Roles")<Roles, {
  /** Call it before the tab stops. The last replica waits here until a light client has taken the match. */
  readonly leave: Effect.Effect<void>
}>() {}

/** A newcomer whose promotion takes longer plays as a light client meanwhile. */
const settleMs = 10_000
/** The page ends the Worker 4 s after it has asked it to stop, and the handover needs some of that. */
const successorMs = 2_500

const make = Effect.gen(function*() {
  const [directory, links, setup, { quorum }] = yield* Effect.all([Directory, TabLinks, TabSetup, ClusterConfig])
  // The built-in start screen reads the site's settings without knowing the game.
  const problem = problemOfReplicas(setup.replicas, setup.game)
  if (problem !== null) return yield* Effect.fail({ detail: `"replicas" in hostless.json ${problem}` })
  const clock = yield* DriverClock.make
  directory.set({ replicas: quorum ? "all" : setup.replicas ?? usualReplicas })
  const changes = yield* RoleChanges.make(clock)
  const settling = new Alarm(clock, directory.settle)
  const mayLeave = Effect.unsafeMakeLatch(false)

  /** A light client's rules count once it runs an engine, which can take the match before the outdated tabs leave. */
  const reportRules = ({ others, own }: PartyView): void => {
    const replicas = [...others, ...links.peers()].filter(({ role }) => role === "replica")
    const all = replicas.flatMap(({ rules = own.rules }) => isSame(rules, own.rules) ? [] : describe(rules))
    const otherRules = [...new Set(all)].sort()
    if (String(otherRules) !== String(setup.facts().otherRules ?? [])) setup.learn({ otherRules })
  }

  const view = (): PartyView => ({ own: directory.own(), others: linkedCards(directory), host: directory.host() })
  const look = (): void => {
    const party = view()
    reportRules(party)
    if (party.own.isLeaving) return awaitsSuccessor(party) ? undefined : mayLeave.unsafeOpen()
    const order = orderFor(party)
    if (order === "replica") changes.promote()
    else if (order === "light") changes.demote(() => orderFor(view()) === "light")
    if (directory.isSettled()) return
    if (party.own.role === "replica" || party.own.lacksEngine || (order === null && staysLight(party))) {
      directory.settle()
    } else if (party.host !== null) settling.advance(clock.nowMs() + settleMs)
  }

  yield* directory.watch(look)
  yield* Bidding.run(clock, changes.promote)

  return Roles.of({
    leave: Effect.suspend(() => {
      directory.set({ isLeaving: true })
      return Effect.asVoid(Effect.timeoutOption(mayLeave.await, successorMs))
    })
  })
})

export const layer = Layer.scoped(Roles, make)
