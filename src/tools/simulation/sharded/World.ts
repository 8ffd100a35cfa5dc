/** Builds a simulated runner cluster: its network, storage, machines, players and safety oracles. */
import { Context, Effect, FiberRef, Layer, Random, Schedule } from "effect"
import { ownState } from "../../../core/room/context/OwnState.ts"
import type { AnyGame } from "../../../games/Game.ts"
import * as BotsPlaying from "../../../layers/clients/BotsPlaying.ts"
import * as VirtualCluster from "../../../layers/node/virtual/VirtualCluster.ts"
import * as VirtualLan from "../../../layers/node/virtual/VirtualLan.ts"
import { peerIdOf } from "../../../layers/node/virtual/VirtualNode.ts"
import { KnownRegistry } from "../../../layers/server/placement/KnownRegistry.ts"
import { groupOf } from "../../../layers/server/placement/Ring.ts"
import { RoomId } from "../../../protocol/Ids.ts"
import { GameClient } from "../../../services/clients/GameClient.ts"
import { RoomPlacement } from "../../../services/cluster/RoomPlacement.ts"
import { EffectHandler } from "../../../services/host/EffectHandler.ts"
import { type BackendObserver, handlerOf } from "../SimulatedBackend.ts"
import type { Chance } from "../time/Chance.ts"
import { MachineClock, type VirtualClock } from "../time/VirtualClock.ts"
import { VirtualProcess, type VirtualScheduler } from "../time/VirtualScheduler.ts"
import * as VirtualTime from "../time/VirtualTime.ts"
import type * as Faults from "./Faults.ts"
import { Machine, type Program } from "./Machine.ts"
import { Deliveries, Lives, Owners, Registries } from "./Oracles.ts"
import { type Sum, summing, sumsOf } from "./Sums.ts"
import { versionOf } from "./Versions.ts"
import { VirtualDatabase } from "./VirtualDatabase.ts"

/** Heartbeats dominate the cost of a run, so they are sent less often than usual. */
const settings = { beatEveryMs: 150, suspectAfterMs: 450, stallMs: 600, repeatMs: 400 }

export const versionsMax = 3

/** Plays a bot in each room. Occasionally a room is closed. */
const play = ({ closesRooms, rooms }: Setup, owners: Owners, played: Set<RoomId>) =>
  Effect.forEach(
    rooms,
    Effect.fnUntraced(function*(room) {
      yield* (yield* GameClient).follow(
        room,
        ({ epoch, view }) => view.ended || owners.seen(room, epoch, view.seq, view.game)
      )
      const record = ({ _tag }: BotsPlaying.BotRecord) => _tag === "acknowledged" && played.add(room)
      const bot = BotsPlaying.play({ room, profile: { name: "Ada", color: "#3f9bdc" }, record })
      yield* Effect.forkScoped(Effect.retry(bot, Schedule.spaced(500)))
      if (!closesRooms) return
      yield* Effect.forkScoped(
        Effect.delay(Effect.ignore((yield* RoomPlacement).close(room)), yield* Random.nextIntBetween(0, 600_000))
      )
    })
  )

/** Plays for a moment in rooms that then sleep. */
const visit = Effect.forEach(
  ["attic", "cellar"],
  (name) =>
    BotsPlaying.play({ room: RoomId.make(name), profile: { name: "Bo", color: "#3f9bdc" } }).pipe(
      Effect.retry(Schedule.spaced(500)),
      Effect.timeoutOption(6_000),
      Effect.forkScoped
    )
)

export interface Setup {
  readonly size: number
  readonly ordering: "tick" | "committed"
  readonly journalSync: "ack" | number
  readonly gatewayCount: number
  readonly rooms: ReadonlyArray<RoomId>
  readonly closesRooms: boolean
  readonly hasEffects?: boolean
  /** Set if machines run different versions of the game. With `sleeping`, it has a lifetime and deadlines. */
  readonly versions?: "awake" | "sleeping" | undefined
}

/** The versions of the run's game, its backend, and the oracles that watch them. */
const gamesOf = (setup: Setup, chance: Chance, time: VirtualClock, fail: (what: string) => void) => {
  const { journalSync, ordering } = setup
  const sleeps = setup.versions === "sleeping"
  const gameOf = (version: number): AnyGame =>
    setup.versions !== undefined
      ? versionOf(ordering, version, sleeps, (what) => fail(`old rules: ${what}`))
      : sumsOf(ordering, setup.hasEffects === true)
  const pools: Array<{ readonly game: AnyGame; readonly owners: Owners }> = Array.from(
    { length: setup.versions === undefined ? 1 : versionsMax },
    (_, at) => {
      const game = gameOf(at + 1)
      return { game, owners: new Owners(groupOf(game), journalSync === "ack" || ordering === "committed", fail) }
    }
  )
  const lives = new Lives(
    (version, state, ticks = Infinity) =>
      pools[version - 1]!.owners.mayHaveLost(state, ordering === "tick" && ticks <= summing.tickRate),
    fail
  )
  const deliveries = new Deliveries(() => time.elapsedMs, fail)
  const backend: BackendObserver = {
    concluded: deliveries.concluded,
    attempted: (content, attempt) => {
      deliveries.attempted(content, attempt)
      if (sleeps) lives.attempted(attempt.key, content as number)
    }
  }
  const handler = setup.hasEffects === true || sleeps
    ? handlerOf(pools[0]!.game, chance.stream("backend"), backend)
    : null
  return { deliveries, handler, lives, pools }
}

interface Environment extends Pick<Faults.World, "database" | "lan" | "log"> {
  readonly time: VirtualClock
  readonly fail: (what: string) => void
}

/** The programs of runners and gateways, connected to the oracles. */
const programsOf = (
  setup: Setup,
  { deliveries, handler, lives, pools }: ReturnType<typeof gamesOf>,
  { database, fail, lan, log, time }: Environment
) => {
  const { journalSync } = setup
  const sleeps = setup.versions === "sleeping"
  const identityOf = ({ options: { name }, peerId, starts, version }: Machine) => ({
    game: pools[version - 1]!.game,
    settings,
    name,
    peerId,
    incarnation: starts
  })

  const registries = new Registries(fail)
  const runner: Program = (machine, { owners } = pools[machine.version - 1]!) =>
    Layer.build(VirtualCluster.runnerLayer(lan, database.layer(machine.peerId), {
      ...identityOf(machine),
      journalSync,
      released: (state, ageMs) => {
        owners.released({ ...state, game: (ownState(state.game) as Sum).sum }, ageMs, time.elapsedMs)
        if (setup.versions !== undefined) lives.released(state, ageMs, time.elapsedMs)
        deliveries.shown(state)
      }
    })).pipe(
      Effect.provideService(EffectHandler, handler),
      Effect.tap((services) => {
        Context.get(services, KnownRegistry).watch((registry) => {
          for (const pool of pools) pool.owners.learned(registry)
          if (!registries.learned(registry, time.elapsedMs)) return
          log(
            `version ${registry.version}: ${
              registry.members.map(({ challenged, name, number }) => `${name}#${number}${challenged ? "?" : ""}`)
            }`
          )
        })
      })
    )
  /** For each gateway, the rooms in which an input was acknowledged. */
  const played = Array.from({ length: setup.gatewayCount }, () => new Set<RoomId>())
  const gateway = (own: Set<RoomId>): Program => (machine) => {
    const playing = play(setup, pools[machine.version - 1]!.owners, own)
    const life = sleeps && machine.starts === 1 ? Effect.zipLeft(playing, visit) : playing
    return Effect.tap(
      Layer.build(VirtualCluster.gatewayLayer(lan, identityOf(machine))),
      (services) => Effect.provide(life, services)
    )
  }
  return { gateway, played, registries, runner }
}

export const worldOf = Effect.fnUntraced(
  function*(setup: Setup, chance: Chance, fail: (what: string) => void, trace: ((line: string) => void) | undefined) {
    const time = yield* VirtualTime.clock
    const scheduler = (yield* FiberRef.get(FiberRef.currentScheduler)) as VirtualScheduler
    const lan = yield* VirtualLan.make({
      backsOff: true,
      chance: () => chance.float(),
      timer: (nanos, fire) => time.at(time.elapsedNanos + nanos, fire)
    })
    const log = (what: string) => trace?.(`${time.elapsedMs.toFixed(0).padStart(7)} ${what}`)
    const { size } = setup
    const games = gamesOf(setup, chance, time, fail)
    const { deliveries, lives, pools } = games
    const storage = { slowMs: 0 }
    const latencyMs = () => 1 + storage.slowMs * chance.float()
    const database = new VirtualDatabase(time, latencyMs)
    const { gateway, played, registries, runner } = programsOf(setup, games, { database, fail, lan, log, time })

    let ranks = 0
    const broke = ({ name }: { readonly name: string }, what: string) => fail(`nothing dies: ${name}: ${what}`)
    const machineOf = (kind: string, program: Program) => {
      const slot = ranks++
      const said = ({ name }: { readonly name: string }, words: string): void => {
        if (/^(?:migration failed|cannot load a stored room|history set aside)/.test(words)) {
          fail(`nothing lost: ${words}`)
        }
        if (words.includes("disputes")) fail(`exactly once: ${words}`)
        else log(`${name}: ${words}`)
      }
      const observer = { noticed: () => {}, played: () => {}, died: broke, broke, said }
      const clock = new MachineClock(time, chance.between(-20_000, 20_000))
      const options = {
        slot,
        peerId: peerIdOf(slot),
        name: `${kind}${slot}`,
        lan,
        clock,
        chance,
        observer,
        verbose: false
      }
      return new Machine(options, program, () => new VirtualProcess(scheduler))
    }
    const runners = Array.from({ length: size }, () => machineOf("runner", runner))
    const gateways = played.map((own) => machineOf("gateway", gateway(own)))
    const newId = () => peerIdOf(ranks++)
    const nextId = (machine: Machine) => runners.includes(machine) && chance.happens(0.7) ? machine.peerId : newId()
    const sizes = { runners: size, gateways: setup.gatewayCount }
    const faulty: Faults.World = {
      lan,
      chance,
      runners,
      gateways,
      sizes,
      database,
      storage,
      cuts: [],
      newId,
      nextId,
      log
    }
    return { ...faulty, setup, deliveries, lives, pools, registries, played, time }
  }
)

export type World = Effect.Effect.Success<ReturnType<typeof worldOf>>
